"""After a kill during the update of a stream, the stream and its acknowledged messages are missing."""
from jetstream import serve
from linux import inject

config = {"name": "s", "subjects": ["s.*"]}
server, request = serve("data")
assert "error" not in request("$JS.API.STREAM.CREATE.s", config)
assert request("s.key", "value")["seq"] == 1
server.terminate()
server.wait()

server, request = serve("data", inject("'data/jetstream/$G/streams/s/meta.sum.tmp'", "openat:signal=KILL"))
assert request("$JS.API.STREAM.INFO.s", "")["state"]["messages"] == 1
try:
    request("$JS.API.STREAM.UPDATE.s", {**config, "description": "new"})
    raise AssertionError("The server was not killed.")
except (ConnectionError, ValueError):
    server.wait()

server, request = serve("data")
assert request("$JS.API.STREAM.INFO.s", "")["error"]["description"] == "stream not found"
assert "checksums do not match" in open("log").read()
print("The stream is gone after the restart.")
