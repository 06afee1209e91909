"""A set in a file. BUG is `race` (no lock), `unsynced` (no fsync) or `in-place` (no rename)."""
import contextlib, http.server, json, os, threading
bug, lock = os.environ.get("BUG"), threading.Lock()
load = lambda: json.load(open("set.json")) if os.path.exists("set.json") else []
class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        with lock: self.send_response(200); self.end_headers(); self.wfile.write(json.dumps(load()).encode())
    def do_POST(self):
        with contextlib.nullcontext() if bug == "race" else lock:
            items, name = load() + [int(self.path[1:])], "set.json" if bug == "in-place" else self.path[1:]
            with open(name, "w") as file: json.dump(items, file); file.flush(); os.fsync(file.fileno())
            os.rename(name, "set.json"); bug == "unsynced" or os.fsync(folder)
        self.send_response(200); self.end_headers()
folder, _ = os.open(".", os.O_RDONLY), load()
http.server.ThreadingHTTPServer(("", 8080), Handler).serve_forever()
