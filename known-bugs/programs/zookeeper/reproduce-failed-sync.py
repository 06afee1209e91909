"""A sync of the log fails, the server restarts and acknowledges a znode, and after a power failure it never starts again. Needs root."""
import contextlib, os, shutil, socket, struct
from linux import Disk, free_port, kill, sh, start, wait_until

disk, port = Disk(), free_port()
libraries = os.path.dirname(shutil.which("zkServer.sh")) + "/../lib/*"
server_command = f"java -Dzookeeper.admin.enableServer=false -cp '{libraries}' org.apache.zookeeper.server.ZooKeeperServerMain {port} disk/data"
framed = lambda content: struct.pack(">i", len(content)) + content


class Session:
    def __init__(self):
        self.connection = socket.create_connection(("127.0.0.1", port), 10)
        self.stream = self.connection.makefile("rb")
        self.ask(struct.pack(">iqiq", 0, 0, 30_000, 0) + framed(bytes(16)))

    def ask(self, request):
        self.connection.sendall(framed(request))
        if not (answer := self.stream.read(int.from_bytes(self.stream.read(4), "big"))):
            raise ConnectionError
        return answer

    def create(self, path, value=b""):
        open_acl = struct.pack(">ii", 1, 31) + framed(b"world") + framed(b"anyone")
        return self.ask(struct.pack(">ii", 1, 1) + framed(path) + framed(value) + open_acl + bytes(4)).endswith(path)


server = start(server_command)
session = wait_until(Session)
assert session.create(b"/before")
os.sync()
with disk.failing_new_blocks(), contextlib.suppress(OSError):
    session.create(b"/failed", b"x" * 20_000)
server.wait(30)

server = start(server_command)
assert wait_until(Session).create(b"/failed/later")
kill(server)
disk.cut_power()

assert start(server_command).wait(60) != 0
print(sh("grep -A4 'Exception' log | tail -n 5"))
