"""The member crashes after a defragmentation has failed on a full disk."""
import contextlib
from linux import Disk, sh, wait_until
from member import post, serve

Disk()
server = serve("disk/data")
wait_until(lambda: post("put", key="a", value="x" * 1_000_000))
for _ in range(2):
    sh("cat /dev/zero >>disk/filler 2>/dev/null || sync -f disk")
with contextlib.suppress(OSError):
    post("defragment", "maintenance")
    raise AssertionError("The defragmentation has succeeded.")
sh("rm disk/filler")
with contextlib.suppress(OSError):
    post("range", key="a")
assert server.wait(10) == 2 and "nil pointer dereference" in open("log").read()
print("The member has crashed.")
