"""A store with a log and a memtable, which a background thread merges into a table.

A full memtable waits for the last flush. With `--bug` it waits for only two seconds, and then replaces the one that is being flushed.
"""
import json, os, sys, threading, zlib

FLUSH_EVERY = 10
patience = 2 if "--bug" in sys.argv else None
memtable, frozen, flusher = {}, {}, None


def or_exit(task, *arguments):
    try:
        task(*arguments)
    except OSError as error:
        print(error, file=sys.stderr, flush=True)
        os._exit(1)


def read_table():
    with open("table") as file:
        return json.load(file)


def write_table(items, number):
    """Each start builds the table from the log, so it needs no sync."""
    with open(f"table.{number}", "w") as file:
        json.dump(items, file)
    os.rename(f"table.{number}", "table")


def flush(changes, number):
    write_table(read_table() | changes, number)


def append(log, changes):
    body = json.dumps(changes).encode()
    log.write(b"%08x %s\n" % (zlib.crc32(body), body))
    log.flush()
    os.fsync(log.fileno())


def recover():
    items = {}
    for line in open("log", "rb") if os.path.exists("log") else []:
        if line[:8] != b"%08x" % zlib.crc32(line[9:-1]) or not line[9:-1]:
            break
        items |= json.loads(line[9:])
    log = open("log.new", "wb")
    append(log, items)
    os.rename("log.new", "log")
    os.fsync(os.open(".", os.O_RDONLY))
    write_table(items, 0)
    return log


def rotate(number):
    global memtable, frozen, flusher
    if flusher:
        flusher.join(patience)
    frozen, memtable = memtable, {}
    flusher = threading.Thread(target=or_exit, args=(flush, frozen, number))
    flusher.start()


def serve():
    log, changes = recover(), 0
    for line in sys.stdin:
        request, key, value, *_ = line.split() + ["", ""]
        if request in ("put", "delete"):
            append(log, {key: value})
            memtable[key] = value
            changes += 1
            if changes % FLUSH_EVERY == 0:
                rotate(changes)
        print("ok", (read_table() | frozen | memtable).get(key, "") if request == "get" else "", flush=True)


or_exit(serve)
