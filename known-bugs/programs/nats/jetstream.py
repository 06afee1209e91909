import json
from linux import connect, free_port, start


def serve(store, prefix="", settings=""):
    """Starts a server that syncs each message. Returns it, and a function that sends a request."""
    port = free_port()
    with open("conf", "w") as conf:
        conf.write(f"listen: 127.0.0.1:{port}\njetstream {{ store_dir: {store}, sync_interval: always }}\n{settings}")
    server, ask = start(f"{prefix} nats-server -c conf"), connect(port)
    ask(f'CONNECT {{"verbose":false}}\r\nSUB in{port} 1')

    def request(subject, body):
        text = body if isinstance(body, str) else json.dumps(body)
        line = ask(f"PUB {subject} in{port} {len(text)}\r\n{text}")
        while line.startswith("PING"):
            line = ask("PONG")
        return json.loads(ask() or "null")

    return server, request
