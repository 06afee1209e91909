"""The servers restart before a work queue has replicated the deletion of an acknowledged message. Its replicas then differ for good."""
import json, signal, time, urllib.request
from jetstream import serve
from linux import free_port, kill, sh, wait_until

ports = {node: free_port() for node in "abc"}
monitors = {node: free_port() for node in ports}
routes = ", ".join(f"nats://127.0.0.1:{port}" for port in ports.values())
servers, requests = {}, {}


def start_member(node):
    cluster = f"cluster {{ name: main, listen: 127.0.0.1:{ports[node]}, routes: [{routes}] }}"
    servers[node], requests[node] = serve(node, settings=f"server_name: {node}\nhttp: 127.0.0.1:{monitors[node]}\n{cluster}")


def messages():
    return {node: json.load(urllib.request.urlopen(f"http://127.0.0.1:{monitors[node]}/jsz"))["messages"] for node in ports}


def leader():
    return requests["a"]("$JS.API.STREAM.INFO.s", "").get("cluster", {}).get("leader")


def create_queue():
    """Returns the leaders of the stream and of its consumer, which differ."""
    stream = {"name": "s", "subjects": ["s"], "num_replicas": 3, "retention": "workqueue"}
    wait_until(lambda: "error" not in requests["a"]("$JS.API.STREAM.CREATE.s", stream))
    consumer = {"stream_name": "s", "config": {"durable_name": "c", "ack_policy": "explicit"}}
    of_consumer = requests["a"]("$JS.API.CONSUMER.CREATE.s.c", consumer)["cluster"]["leader"]
    if leader() == of_consumer:
        requests["a"]("$JS.API.STREAM.LEADER.STEPDOWN.s", "")
        time.sleep(2)
    return leader(), of_consumer


def restart_after_acknowledgement():
    for node in ports:
        start_member(node)
    wait_until(lambda: "metadata leader" in open("log").read())
    frozen, stopped = create_queue()
    request = requests[stopped]
    assert "error" not in request("s", "1")
    request("$JS.API.CONSUMER.MSG.NEXT.s.c", "1")
    # Only the leader of the stream proposes deletions.
    servers[frozen].send_signal(signal.SIGSTOP)
    request("$JS.ACK.s.c.1.1.1.0.0", "+ACK")
    time.sleep(2)
    # A server that stops takes a snapshot. The others replay their logs.
    for node in set(ports) - {stopped}:
        kill(servers[node])
    servers[stopped].terminate()
    servers[stopped].wait()
    for node in ports:
        start_member(node)
    time.sleep(30)


# The replicas agree again unless the stopped server is elected.
for attempt in range(20):
    restart_after_acknowledgement()
    print(messages())
    if len(set(messages().values())) > 1:
        break
    for server in servers.values():
        kill(server)
    sh("rm -r a b c log")

# A stream looks for acknowledged messages about every two minutes.
time.sleep(360)
print(messages())
assert len(set(messages().values())) > 1
