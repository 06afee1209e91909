"""The server gives up its start after a failed sync of `multi-master.info`, and frees a hash table that it has not initialized.

Needs root. It crashes only if that memory is not zero, so `MALLOC_PERTURB_` fills it.
"""
from linux import inject
from server import serve

failed_sync = inject("disk/data/multi-master.info", "fsync,fdatasync:error=EIO")
serve(prefix=f"{failed_sync} env MALLOC_PERTURB_=165").wait(60)
_, signal, stack = open("log").read().partition("mariadbd got signal 11")
print(signal, *(line for line in stack.splitlines() if line.startswith("mariadbd(")), sep="\n")
assert "Master_info_index" in stack
