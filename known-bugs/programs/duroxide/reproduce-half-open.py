"""A runtime never runs an orchestration again after two of its connections became half-open. See runtimes.py for what this needs.

Each of its two dispatchers waits for the answer to a poll, and the pool has neither keepalive nor a timeout for statements.
"""
import time
from database import start_proxy
from linux import wait_until
from runtimes import client, port, start_family, start_runtime, status

faults = []
lock_timeout = (8).to_bytes(4) + (5000).to_bytes(8)  # Only the poll for orchestrations has this parameter.
start_runtime(start_proxy(port, lambda request: lock_timeout in request and faults and faults.pop()))


def finish_after(number, fault):
    start_family(number)
    faults.extend([fault, fault])
    wait_until(lambda: not faults)
    client.enqueue_event(f"child-{number}", "go", "done")


finish_after(1, "reset")  # For comparison.
wait_until(lambda: status("parent-1") == 'Completed "done"')
finish_after(2, "half-open")
time.sleep(45)  # The pool waits 30 seconds for a connection.
print("The child is", status("child-2"))
assert status("child-2") == "Running"
start_runtime(port)
wait_until(lambda: status("parent-2") == 'Completed "done"')
print("A new runtime has completed it.")
