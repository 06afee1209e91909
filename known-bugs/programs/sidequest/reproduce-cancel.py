"""One query for the state of a running job fails. A later cancellation is acknowledged, but the job runs to its end.

With the argument `control`, no query fails.
"""
import os, sys, time
from database import start_postgresql, start_proxy
from linux import sh, wait_until
from workers import start_worker

port, query = start_postgresql()
faults = [] if "control" in sys.argv else ["reset"]
proxy = start_proxy(port, lambda request: b'select * from "sidequest_jobs" where "id" =' in request and faults and faults.pop())
start_worker(proxy, """
    const { id } = await work().enqueue({ name: 'job', firstMs: 15000 });
    await until('cancel');
    await Sidequest.job.cancel(id);""")
wait_until(lambda: os.path.exists("job.began") and not faults)
time.sleep(2)
sh("touch cancel")
wait_until(lambda: query("SELECT state FROM sidequest_jobs") == "canceled", 5)
time.sleep(17)
print("The canceled job has run to its end:", os.path.exists("job.ended"))
assert os.path.exists("job.ended") and "Cancellation watcher for job 1 failed" in open("log").read()
