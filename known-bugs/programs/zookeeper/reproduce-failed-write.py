"""A write to the log of a follower is cut short. After its next start, the follower lacks acknowledged znodes for good.

It is for Debian's ZooKeeper. `txnLogSizeLimitInKb` begins a new log without a snapshot, as a snapshot during a synchronization also does.
"""
import re, resource, socket, struct
from linux import free_port, kill, sh, start, wait_until

classes = "/usr/share/java/slf4j-simple.jar:/usr/share/java/zookeeper.jar"
ports = {node: free_port() for node in (1, 2, 3)}
members = "".join(f"server.{node}=127.0.0.1:{free_port()}:{free_port()}\n" for node in ports)
framed = lambda content: struct.pack(">i", len(content)) + content


def start_server(node):
    sh(f"mkdir -p data{node}; echo {node} >data{node}/myid")
    with open(f"zoo{node}.cfg", "w") as file:
        file.write(f"initLimit=20\nsyncLimit=20\npreAllocSize=64\ntxnLogSizeLimitInKb=1000\ndataDir=data{node}\nclientPort={ports[node]}\n{members}")
    return start(f"java -Dzookeeper.admin.enableServer=false -cp {classes} org.apache.zookeeper.server.quorum.QuorumPeerMain zoo{node}.cfg")


def status(node):
    with socket.create_connection(("127.0.0.1", ports[node]), 5) as connection:
        connection.sendall(b"srvr")
        return connection.makefile().read()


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


servers = {node: start_server(node) for node in ports}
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
start_server(victim)
wait_until(lambda: "Mode: follower" in status(victim))
print("Znodes of the follower and the leader:", node_count(victim), node_count(leader))
assert node_count(victim) != node_count(leader)
