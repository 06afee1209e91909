import os
import re
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

journal = open("seats.log", "a+")
journal.seek(0)
sold = max(map(int, re.findall(r"\d+", journal.read())), default=0)  # A power failure may leave zero bytes.


class Shop(BaseHTTPRequestHandler):
    def do_POST(self):
        global sold
        seat = sold + 1
        print(seat, file=journal, flush=True)
        os.fsync(journal.fileno())
        sold = seat
        self.send_response(200)
        self.end_headers()
        self.wfile.write(str(seat).encode())


ThreadingHTTPServer(("", 8080), Shop).serve_forever()
