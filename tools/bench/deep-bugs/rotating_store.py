"""A store with an append-only log, which it rotates after every 2,000th change.

With `--bug` it keeps the old file open after a rotation, so the next start misses all later changes.
"""
import os, sys, zlib

ROTATE_EVERY = 2000
has_bug = "--bug" in sys.argv
items, sequence = {}, 0


def record(key, value):
    body = f"{sequence} {key} {value}".encode()
    return b"%08x %s\n" % (zlib.crc32(body), body)


def apply(key, value):
    if value:
        items[key] = value
    else:
        items.pop(key, None)


def load():
    global sequence
    if not os.path.exists("store.log"):
        return
    with open("store.log", "rb") as file:
        for line in file:
            checksum, body = line[:8], line[9:-1]
            if checksum != b"%08x" % zlib.crc32(body) or not body:
                break
            number, key, value = body.decode().split(" ")
            sequence = int(number)
            apply(key, value)


def write(file, data):
    file.write(data)
    file.flush()
    os.fsync(file.fileno())


def rotate():
    """Replaces the log by one with only the current values, and returns that."""
    file = open("store.new", "wb")
    write(file, record("-", "") + b"".join(record(key, value) for key, value in items.items()))
    os.rename("store.new", "store.log")
    folder = os.open(".", os.O_RDONLY)
    os.fsync(folder)
    os.close(folder)
    return file


def serve():
    global sequence
    load()
    # The old log may have a torn end.
    log = rotate()
    for line in sys.stdin:
        request, key, value, *_ = line.split() + ["", ""]
        if request in ("put", "delete"):
            sequence += 1
            write(log, record(key, value))
            apply(key, value)
            if sequence % ROTATE_EVERY == 0:
                rotated = rotate()
                if not has_bug:
                    log = rotated
        print("ok", items.get(key, "") if request == "get" else "", flush=True)


try:
    serve()
except OSError as error:
    print(error, file=sys.stderr, flush=True)
    os._exit(1)
