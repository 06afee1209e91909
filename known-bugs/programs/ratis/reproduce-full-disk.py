"""A node never starts again after one write has failed with ENOSPC: an empty file has replaced its `raft-meta.conf`.

`ratis-store` must be on the PATH. With the argument `control`, no write fails: the node starts, and the script fails.
"""
import os, sys, urllib.request
from linux import folder, free_port, inject, kill, sh, start, wait_until

port, raft_port = free_port(), free_port()
with open("settings", "w") as file:
    file.write(f"raft.grpc.server.port={raft_port}\nraft.server.storage.dir={folder}/data")
configuration = "data/00000000-0000-0000-0000-000000000001/current/raft-meta.conf"


def run(prefix=""):
    """Starts the node, and kills it after a write. Returns whether that has succeeded."""
    process = start(f"{prefix} ratis-store settings a {port} a=127.0.0.1:{raft_port}")
    wait_until(lambda: process.poll() is not None or urllib.request.urlopen(f"http://127.0.0.1:{port}/write/k/1", timeout=10))
    has_served = process.poll() is None
    kill(process)
    print("The node", "serves." if has_served else "exits.", "Its configuration has", os.path.getsize(configuration), "bytes.")
    return has_served


assert run()
run("" if sys.argv[1:] == ["control"] else inject(f"{configuration}.tmp", "write:error=ENOSPC:when=1"))
assert not run() and not run() and os.path.getsize(configuration) == 0
print(sh("grep -B3 -m1 RaftStorageImpl.readRaftConfiguration log"))
