"""A write to the log of a follower is cut short. After its next start, the follower lacks acknowledged znodes for good.

It is for Debian's ZooKeeper. `txnLogSizeLimitInKb` begins a new log without a snapshot, as a snapshot during a synchronization also does.
"""
import re, resource, socket, struct
from ensemble import framed, ports, start_server, status
from linux import kill, wait_until

small_logs = "preAllocSize=64\ntxnLogSizeLimitInKb=1000\n"


def node_count(node):
    return re.findall(r"Node count: (\d+)", status(node))


def create(path, value=b""):
    open_acl = struct.pack(">ii", 1, 31) + framed(b"world") + framed(b"anyone")
    session.sendall(framed(struct.pack(">ii", 1, 1) + framed(path) + framed(value) + open_acl + bytes(4)))


def answer():
    return answers.read(int.from_bytes(answers.read(4), "big"))


def is_logged(text):
    with open("log") as log:
        return text in log.read()


servers = {node: start_server(node, small_logs) for node in ports}
wait_until(lambda: all("Mode: " in status(node) for node in ports))
(leader,) = [node for node in ports if "Mode: leader" in status(node)]
victim = next(node for node in ports if node != leader)
session = socket.create_connection(("127.0.0.1", ports[leader]), 30)
answers = session.makefile("rb")
session.sendall(framed(struct.pack(">iqiq", 0, 0, 60_000, 0) + framed(bytes(16))))
answer()
create(b"/before", b"x" * 500_000)
assert answer().endswith(b"/before")

# The limit on the size of files cuts the next record, as a full disk does.
resource.prlimit(servers[victim].pid, resource.RLIMIT_FSIZE, (510_000, resource.RLIM_INFINITY))
create(b"/torn", b"x" * 20_000)
assert answer().endswith(b"/torn")
wait_until(lambda: is_logged("File too large"))
resource.prlimit(servers[victim].pid, resource.RLIMIT_FSIZE, (resource.RLIM_INFINITY, resource.RLIM_INFINITY))
wait_until(lambda: is_logged("shutdown Follower") and "Mode: follower" in status(victim))
for path in (b"/large", b"/next", b"/last"):
    create(path, b"x" * 600_000)
    assert answer().endswith(path)
wait_until(lambda: node_count(victim) == node_count(leader))

kill(servers[victim])
start_server(victim, small_logs)
wait_until(lambda: "Mode: follower" in status(victim))
print("Znodes of the follower and the leader:", node_count(victim), node_count(leader))
assert node_count(victim) != node_count(leader)
