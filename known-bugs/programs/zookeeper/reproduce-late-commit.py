"""A follower loses its leader while a slow thread is about to apply a commit. The follower then keeps an old value for good.

It is for Debian's ZooKeeper, and needs `jdb`, which only delays that thread.
"""
import socket, struct, subprocess
from linux import free_port, kill, sh, start, wait_until

classes = "/usr/share/java/slf4j-simple.jar:/usr/share/java/zookeeper.jar"
ports = {node: free_port() for node in (1, 2, 3)}
debug_ports = {node: free_port() for node in ports}
members = "".join(f"server.{node}=127.0.0.1:{free_port()}:{free_port()}\n" for node in ports)
framed = lambda content: struct.pack(">i", len(content)) + content


def start_server(node):
    sh(f"mkdir -p data{node}; echo {node} >data{node}/myid")
    with open(f"zoo{node}.cfg", "w") as file:
        file.write(f"initLimit=20\nsyncLimit=20\ndataDir=data{node}\nclientPort={ports[node]}\n{members}")
    options = f"-Dzookeeper.admin.enableServer=false -agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:{debug_ports[node]}"
    return start(f"java {options} -cp {classes} org.apache.zookeeper.server.quorum.QuorumPeerMain zoo{node}.cfg")


def status(node):
    with socket.create_connection(("127.0.0.1", ports[node]), 5) as connection:
        connection.sendall(b"srvr")
        return connection.makefile().read()


def open_session(node):
    """Returns a function that sends a request, and returns its answer."""
    stream = socket.create_connection(("127.0.0.1", ports[node]), 30).makefile("rwb")

    def ask(request):
        stream.write(framed(request))
        stream.flush()
        return stream.read(int.from_bytes(stream.read(4), "big"))

    ask(struct.pack(">iqiq", 0, 0, 60_000, 0) + framed(bytes(16)))
    return ask


def read_root(node):
    return open_session(node)(struct.pack(">ii", 1, 4) + framed(b"/") + bytes(1))[20:23]


def debug(command, expected):
    print(command, file=debugger.stdin, flush=True)
    next(line for line in debugger.stdout if expected in line)


servers = {node: start_server(node) for node in ports}
wait_until(lambda: all("Mode: " in status(node) for node in ports))
(leader,) = [node for node in ports if "Mode: leader" in status(node)]
victim, other = set(ports) - {leader}
ask = open_session(leader)
read_root(victim)

debugger = subprocess.Popen(["jdb", "-attach", f"127.0.0.1:{debug_ports[victim]}"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
debug("stop thread in org.apache.zookeeper.server.FinalRequestProcessor.processRequest", "Set breakpoint")
for value in (b"old", b"new"):
    ask(struct.pack(">ii", 1, 5) + framed(b"/") + framed(value) + struct.pack(">i", -1))
debug("", "Breakpoint hit")
kill(servers[leader])
wait_until(lambda: " 2 txns loaded" in open("log").read())
debugger.communicate("exit\n")

wait_until(lambda: all("Mode: " in status(node) for node in (victim, other)))
print("The values of the two servers:", read_root(victim), read_root(other))
print(sh("grep 'First digest mismatch' log"))
assert (read_root(victim), read_root(other)) == (b"old", b"new")
