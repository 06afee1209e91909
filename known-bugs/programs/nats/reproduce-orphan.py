"""A member of a cluster is killed after the update of a stream. Half a minute after its restart, it deletes its replica."""
from jetstream import serve
from linux import free_port, kill, sh, wait_until

ports = {node: free_port() for node in ("a", "b", "c")}
routes = ", ".join(f"nats://127.0.0.1:{port}" for port in ports.values())
member = lambda node: serve(
    node, settings=f"server_name: {node}\ncluster {{ name: main, listen: 127.0.0.1:{ports[node]}, routes: [{routes}] }}"
)
(_, request), _, (server, _) = [member(node) for node in ports]
wait_until(lambda: "metadata leader" in open("log").read())

stream = {"name": "s", "subjects": ["s.*"], "num_replicas": 3}
wait_until(lambda: "error" not in request("$JS.API.STREAM.CREATE.s", stream))
# The second update tells the member's log that the first one is committed.
for change in ({"description": "first"}, {"compression": "s2"}):
    assert "error" not in request("$JS.API.STREAM.UPDATE.s", {**stream, **change})
assert "error" not in request("s.a", "1")
wait_until(lambda: "s2" in sh("cat c/jetstream/?G/streams/s/meta.inf"))
kill(server)

member("c")
wait_until(lambda: "Detected orphaned stream '$G > s'" in open("log").read(), 45)
print(sh("grep orphaned log"))
