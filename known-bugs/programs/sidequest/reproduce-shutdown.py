"""A worker gets SIGTERM while it claims a job. It reports a clean shutdown, but leaves the job `claimed`.

Another worker does not run it until stale jobs are released, by default once an hour. With the argument `control`, the signal comes
when the job has begun.
"""
import os, sys, time
from database import start_postgresql, start_proxy
from linux import wait_until
from workers import start_worker


def stop_at_claim(request):
    if b'update "sidequest_jobs" set "claimed_by"' in request and "control" not in sys.argv:
        worker.terminate()
        time.sleep(1)


port, query = start_postgresql()
worker = start_worker(start_proxy(port, stop_at_claim), "await work().enqueue({ name: 'job', firstMs: 2000 });")
if "control" in sys.argv:
    wait_until(lambda: os.path.exists("job.began"))
    worker.terminate()
code = worker.wait(60)
start_worker(port, "await work().enqueue({ name: 'later' });")
wait_until(lambda: os.path.exists("later.ended"))
time.sleep(2)
jobs = query("SELECT args->0->>'name', state FROM sidequest_jobs ORDER BY id").split()
print("Exit code", code, jobs)
assert code == 0 and jobs == ["job|claimed", "later|completed"]
