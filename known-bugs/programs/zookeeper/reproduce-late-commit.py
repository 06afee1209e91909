"""A follower loses its leader while a slow thread is about to apply a commit. The follower then keeps an old value for good.

It is for Debian's ZooKeeper, and needs `jdb`, which only delays that thread.
"""
import socket, struct, subprocess
from ensemble import framed, ports, start_server, status
from linux import free_port, kill, sh, wait_until

debug_ports = {node: free_port() for node in ports}
agent = "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1"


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


servers = {node: start_server(node, options=f"{agent}:{debug_ports[node]}") for node in ports}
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
