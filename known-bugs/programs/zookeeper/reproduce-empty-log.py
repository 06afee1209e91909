"""A kill between the creation of a log and the write of its header. Debian's ZooKeeper never starts again."""
import socket, struct
from linux import free_port, inject, sh, start, wait_until

port = free_port()
classes = "/usr/share/java/slf4j-simple.jar:/usr/share/java/zookeeper.jar"
server = f"java -Dzookeeper.admin.enableServer=false -cp {classes} org.apache.zookeeper.server.ZooKeeperServerMain {port} data"


def open_session():
    """A new session is the first transaction."""
    request = struct.pack(">iqiqi", 0, 0, 30_000, 0, 16) + bytes(16)
    with socket.create_connection(("127.0.0.1", port), 10) as connection:
        connection.sendall(struct.pack(">i", len(request)) + request)
        connection.recv(1)


first = start(f"{inject('data/version-2/log.1', 'write:error=EIO:signal=KILL')} {server}")
wait_until(lambda: first.poll() or open_session())
print(sh("ls -l data/version-2"))
assert start(server).wait(60) != 0
print(sh("grep -A6 EOFException log | grep FileHeader.deserialize"))
