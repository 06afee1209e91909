"""A server that cannot create a file in a stream's folder at its start serves without that stream, also when it could again. Needs root."""
import time
from jetstream import serve
from linux import Disk, kill, sh

Disk()
server, request = serve("disk")
request("$JS.API.STREAM.CREATE.s", {"name": "s", "subjects": ["s.*"]})
assert "error" not in request("s.a", "1")
kill(server)

sh("chattr +i disk/jetstream/?G/streams/s")
server, request = serve("disk")
sh("chattr -i disk/jetstream/?G/streams/s")
time.sleep(5)
answer = request("$JS.API.STREAM.INFO.s", "")
print(answer)
assert answer["error"]["description"] == "stream not found"
