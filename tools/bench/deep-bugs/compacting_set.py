"""A replicated set, in Maelstrom's protocol. Each node pulls the logs of the others, and keeps 1,000 to 2,000 entries of its own log.

A node that is further behind needs a snapshot. With `--bug` it gets only the entries that are left.
"""
import json, os, select, sys, time

SEGMENT = 1000
PULL_SECONDS = 0.5
has_bug = "--bug" in sys.argv
elements, log, compacted, positions = set(), [], 0, {}
node, peers = None, []


def apply(entry):
    global log, compacted
    for element in entry["elements"]:
        if element not in elements:
            elements.add(element)
            log.append(element)
    positions.update(entry["positions"])
    while len(log) >= 2 * SEGMENT:
        log, compacted = log[SEGMENT:], compacted + SEGMENT


def recover():
    file = open("set.log", "ab+")
    file.seek(0)
    size = 0
    for line in file:
        if not line.endswith(b"\n"):
            break
        try:
            apply(json.loads(line))
        except ValueError:
            break
        size += len(line)
    file.truncate(size)
    os.fsync(file.fileno())
    os.fsync(os.open(".", os.O_RDONLY))
    return file


def commit(added, moved):
    entry = {"elements": added, "positions": moved}
    file.write(json.dumps(entry).encode() + b"\n")
    file.flush()
    os.fsync(file.fileno())
    apply(entry)


def send(dest, **body):
    print(json.dumps({"src": node, "dest": dest, "body": body}), flush=True)


def handle(src, body):
    global node, peers
    kind, reply = body["type"], {}
    if kind == "pull":
        needs_snapshot = body["position"] < compacted and not has_bug
        entries = sorted(elements) if needs_snapshot else log[max(0, body["position"] - compacted):]
        return send(src, type="entries", elements=entries, position=compacted + len(log))
    if kind == "entries":
        if body["position"] > positions.get(src, 0):
            commit([one for one in body["elements"] if one not in elements], {src: body["position"]})
        return
    if kind == "init":
        node = body["node_id"]
        peers = [other for other in body["node_ids"] if other != node]
    elif kind == "add":
        commit([body["element"]], {})
    elif kind == "read":
        reply = {"value": sorted(elements)}
    send(src, type=kind + "_ok", in_reply_to=body["msg_id"], **reply)


file = recover()
rest, pull_at = b"", 0
while True:
    if time.monotonic() >= pull_at:
        for peer in peers:
            send(peer, type="pull", position=positions.get(peer, 0))
        pull_at = time.monotonic() + PULL_SECONDS
    if select.select([0], [], [], max(0, pull_at - time.monotonic()))[0]:
        data = os.read(0, 1 << 16)
        if not data:
            break
        *lines, rest = (rest + data).split(b"\n")
        for line in lines:
            message = json.loads(line)
            handle(message["src"], message["body"])
