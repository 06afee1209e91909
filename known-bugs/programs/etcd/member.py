import base64, json, urllib.request
from linux import free_port, start

client, peer = (f"http://127.0.0.1:{free_port()}" for _ in range(2))


def serve(data, prefix=""):
    return start(f"{prefix} etcd --data-dir={data} --listen-client-urls={client} --advertise-client-urls={client} --listen-peer-urls={peer}")


def post(path, service="kv", **fields):
    body = json.dumps({name: base64.b64encode(text.encode()).decode() for name, text in fields.items()})
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    return json.load(opener.open(f"{client}/v3/{service}/{path}", body.encode(), 5))
