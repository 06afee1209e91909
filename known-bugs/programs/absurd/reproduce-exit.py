"""A worker with a connection string exits when PostgreSQL closes an idle connection. Its `onError` is not called.

A worker whose own pool has a listener for errors keeps running.
"""
import time
from linux import wait_until
from workers import query, start_worker

start = "await new Absurd({ db: %s }).startWorker({ pollInterval: 5, onError: () => console.log('onError is called') });"
plain = start_worker(start % "url")
careful = start_worker(start % "new pg.Pool({ connectionString: url }).on('error', () => {})")
idle = "FROM pg_stat_activity WHERE state = 'idle' AND query LIKE '%claim_task%'"
wait_until(lambda: query(f"SELECT count(*) {idle}") == "2")
assert plain.poll() is None
wait_until(lambda: query(f"SELECT count(pg_terminate_backend(pid)) {idle}") == "2")
code = plain.wait(30)
time.sleep(2)
log = open("log").read()
print("With a connection string, the exit code is", code, "and with its own pool", careful.poll())
assert code == 1 and careful.poll() is None and "Unhandled 'error' event" in log and "onError is called" not in log
