"""An orderly restart of PostgreSQL fails a child for good, and its parent waits forever. See runtimes.py for what this needs.

The provider takes SQLSTATE 57P01 for a permanent error. The runtime then commits a failure in place of the turn, without the
message to the parent.
"""
import os, signal, time
from linux import folder, start, wait_until
from runtimes import client, port, query, start_family, start_runtime, status

session = lambda event: int(wait_until(lambda: query(f"SELECT pid FROM pg_stat_activity WHERE wait_event = '{event}'")))


def hold_last_turn(number):
    """Holds the commit of a child's last turn at a lock. Returns the process id of the lock's session."""
    start_family(number)
    start(f"psql -h {folder} -p {port} -U postgres -c 'LOCK history IN SHARE MODE; SELECT pg_sleep(600)'")
    holder = session("PgSleep")
    client.enqueue_event(f"child-{number}", "go", "done")
    session("relation")
    return holder


start_runtime(port)
os.kill(hold_last_turn(1), signal.SIGTERM)  # For comparison: only the lock ends.
wait_until(lambda: status("parent-1") == 'Completed "done"')

holder = hold_last_turn(2)
os.kill(holder, signal.SIGSTOP)  # The lock outlasts the session that waits for it.
os.kill(int(open("data/postmaster.pid").readline()), signal.SIGINT)  # The default of `pg_ctl restart`.
time.sleep(0.5)
os.kill(holder, signal.SIGCONT)
wait_until(lambda: not os.path.exists("data/postmaster.pid"))
start(f"setpriv --reuid=65534 --regid=65534 --clear-groups postgres -D data -p {port} -k {folder}")
wait_until(lambda: status("child-2").startswith(("Failed", "Completed")))
time.sleep(10)  # A lock lasts 5 seconds.
queued = query("SELECT (SELECT count(*) FROM orchestrator_queue) + (SELECT count(*) FROM worker_queue)")
print("Child:", status("child-2"), "\nParent:", status("parent-2"), "\nQueued messages:", queued)
assert "administrator command" in status("child-2") and status("parent-2") == "Running" and queued == "0"
