"""A follower does not start after a power failure: it has deleted its log for a snapshot from the leader, which it never syncs.

`ratis-store` must be on the PATH. With the argument `control`, the script syncs the snapshot: the follower starts, and the script fails.
"""
import glob, os, sys, urllib.request
from linux import Disk, folder, free_port, kill, sh, start, wait_until

ports = {name: free_port() for name in "abc"}


class Member:
    def __init__(self, name):
        self.port = free_port()
        with open(f"{name}.properties", "w") as file:
            file.write(f"""raft.grpc.server.port={ports[name]}
                raft.server.storage.dir={folder}/{"disk/" * (name == "c")}{name}
                raft.server.rpc.timeout.min=1s
                raft.server.rpc.timeout.max=2s
                raft.server.log.segment.size.max=1KB
                raft.server.log.purge.gap=1
                raft.server.log.purge.upto.snapshot.index=true
                raft.server.snapshot.creation.gap=1""")
        peers = " ".join(f"{peer}=127.0.0.1:{port}" for peer, port in ports.items())
        self.process = start(f"ratis-store {name}.properties {name} {self.port} {peers}")

    def ask(self, path):
        return urllib.request.urlopen(f"http://127.0.0.1:{self.port}/{path}", timeout=10).read().decode()


def write(key):
    wait_until(lambda: a.ask(f"write/{key}/1"))


disk = Disk()
a, b, c = map(Member, "abc")
write("first")
wait_until(lambda: "first=1" in c.ask("local"))
kill(c.process)
for key in range(40):
    write(key)
for member in a, b:
    member.ask("snapshot")

c = Member("c")
write("last")
wait_until(lambda: "last=1" in c.ask("local"))
(snapshot,) = glob.glob("disk/c/*/sm/snapshot.*[0-9]_*[0-9][0-9]")
size = os.path.getsize(snapshot)
kill(c.process)
if sys.argv[1:] == ["control"]:
    sh(f"sync {snapshot}")
disk.cut_power()
print(f"The snapshot had {size} bytes, and now has {os.path.getsize(snapshot)}. The log has", sh("cd disk/c/*/current; echo log_*"))

c = Member("c")
wait_until(lambda: c.process.poll() is not None or c.ask("role"))
error = sh("grep 'did not match stored MD5' log | tail -1")
print(error or "The follower starts.")
assert os.path.getsize(snapshot) == 0 and c.process.poll() == 1 and error
