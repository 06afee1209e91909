"""A key that is overwritten during a backup is missing after the restore: the backup has neither its old nor its new value."""
import json, os, socket
from jetstream import serve


class Client:
    """A second connection, for binary messages."""

    def __init__(self):
        port = int(open("conf").readline().split(":")[-1])
        self.stream = socket.create_connection(("127.0.0.1", port)).makefile("rwb")
        self.stream.write(b'CONNECT {"verbose":false}\r\nSUB inbox 1\r\n')

    def publish(self, subject, data=b""):
        self.stream.write(f"PUB {subject} inbox {len(data)}\r\n".encode() + data + b"\r\n")
        self.stream.flush()

    def receive(self):
        """Returns the data of the next message, and its reply subject if it has one."""
        while not (line := self.stream.readline().decode()).startswith("MSG"):
            if line.startswith("PING"):
                self.stream.write(b"PONG\r\n")
        *words, size = line.split()
        return self.stream.read(int(size) + 2)[:-2], words[3:]

    def request(self, subject, data):
        self.publish(subject, data)
        return self.receive()[0]


def receive_chunks():
    while (message := client.receive())[0]:
        yield message[0]
        for reply in message[1]:
            client.publish(reply)


server, request = serve("store")
client = Client()
# This is the stream of a key-value bucket. A rollup has the same effect as the limit.
request("$JS.API.STREAM.CREATE.s", {"name": "s", "subjects": ["s.*"], "max_msgs_per_subject": 1})
for i in range(200):
    client.request(f"s.{i}", os.urandom(100_000))
assert "error" not in request("s.key", "old")

snapshot = request("$JS.API.STREAM.SNAPSHOT.s", {"deliver_subject": "inbox"})
assert "error" not in request("s.key", "new")
chunks = list(receive_chunks())

request("$JS.API.STREAM.DELETE.s", "")
target = request("$JS.API.STREAM.RESTORE.s", {"config": snapshot["config"], "state": snapshot["state"]})["deliver_subject"]
for chunk in chunks:
    client.request(target, chunk)
restored = json.loads(client.request(target, b""))
assert "error" not in restored, restored
answer = request("$JS.API.STREAM.MSG.GET.s", {"last_by_subj": "s.key"})
print(snapshot["state"]["messages"], "messages before,", restored["state"]["messages"], "after the restore:", answer)
assert answer["error"]["code"] == 404
