"""A broker repairs a DETS file after a kill, and does not sync it. After a power failure on XFS, it never starts again."""
import os, re
from broker import start_broker
from linux import Disk, kill, sh, wait_until


def boot_until(line):
    """Kills the broker when it has logged this line or has failed. Returns its log."""
    broker = start_broker("disk/mnesia")
    wait_until(lambda: re.search(f"{line}|Kernel pid terminated", open("log").read()), 120)
    kill(broker)
    log = open("log").read()
    os.remove("log")
    return log


disk = Disk("mkfs.xfs")
# A file needs a repair until DETS saves it, five seconds after its last change.
boot_until("Starting RabbitMQ 3")
sh("sync -f disk")
assert re.search('meta.dets" not properly closed, repairing', boot_until("Server startup complete"))
disk.commit_journal()
disk.cut_power()
print(sh("find disk -name meta.dets -printf '%p has %s bytes\\n'"))
for start in range(2):
    assert "not_a_dets_file" in boot_until("Server startup complete")
