"""The correct service, and the hooks with which a behaviour breaks it."""
import os
import signal
import time
from _thread import start_new_thread

from core import http
from core.http import log
from core.store import Store, description


class App:
    """A `server` or a `store` has the data. An `api` forwards each request to the node `store`. A `sidecar` serves nothing."""

    def __init__(self, role):
        self.role = role
        self.is_upgraded = os.environ.get("BUILD") == "2"
        self.store = None
        # How often this node has started before.
        self.restarts = 0 if role == "sidecar" else _count_start()
        # The process that listens forks a worker, and replaces it whenever it ends.
        self.has_worker = False
        self.on_stop = lambda: None
        self.on_store_error = lambda error: None
        self.on_disk_error = lambda error: die(1, f"FATAL cannot write the journal: {error}")
        self._middleware, self._threads = [], []

    def use(self, handle):
        """Wraps each request in `handle(request, proceed)`."""
        self._middleware.append(handle)

    def thread(self, work):
        """Runs `work()` in the background of the process that serves."""
        self._threads.append(work)

    def after(self, seconds, work):
        """Runs `work()` when the process has served for this long."""
        self.thread(lambda: (time.sleep(seconds), work()))

    def on_pause(self, work):
        """Runs `work()` when a timer is late, as it is after a pause."""

        def watch():
            while True:
                before = time.monotonic()
                time.sleep(0.5)
                if time.monotonic() - before > 0.75:
                    return work()

        self.thread(watch)

    def fail(self, error, when):
        """Each request for which `when(request)` is true raises this error, and so gets status 500."""

        def handle(request, proceed):
            if when(request):
                raise RuntimeError(error)
            return proceed()

        self.use(handle)

    def run(self):
        signal.signal(signal.SIGTERM, lambda *_: (self.on_stop(), os._exit(0)))
        listener = None if self.role == "sidecar" else http.listen()
        while self.has_worker and os.fork() != 0:
            log(f"A worker has ended with status {os.wait()[1]}")
        if self.role in ("server", "store"):
            self.store = Store(self.on_disk_error)
        for work in self._threads:
            start_new_thread(work, ())
        if listener is None:
            hang()
        http.serve(listener, self._handle)

    def _handle(self, request, index=0):
        if request.path == "/openapi.json":
            return 200, description()
        if index < len(self._middleware):
            return self._middleware[index](request, lambda: self._handle(request, index + 1))
        if self.store is not None:
            return self.store.handle(request)
        try:
            return http.call("store", request, timeout=0.5)
        except OSError as error:
            self.on_store_error(error)
            return 503, {"error": "the store is unavailable"}


class Timer:
    """Measures the time since its first `start`."""

    def __init__(self, is_started=False):
        self._start = time.monotonic() if is_started else None

    def start(self, *_):
        if self._start is None:
            self._start = time.monotonic()

    def elapsed(self):
        """Seconds, or -1 before the start."""
        return -1 if self._start is None else time.monotonic() - self._start

    def within(self, first=0, last=float("inf")):
        """STRETCH makes the period longer by a factor."""
        return first <= self.elapsed() < first + (last - first) * int(os.environ.get("STRETCH", 1))


def die(code, message):
    log(message)
    os._exit(code)


def hang():
    while True:
        time.sleep(3600)


def _count_start():
    with open("starts", "ab", buffering=0) as file:
        file.write(b".")
        return file.tell() - 1
