"""A job that is unique per day fails after midnight, when the job of the new day exists. Its retry cannot be stored.

It stays `running`, and the same error ends each release of stale jobs, so an unrelated job of a killed worker stays `running` too.
`availableAt` stands in for the wait until midnight. With the argument `control`, the new day has no job.
"""
import os, sys, time
from database import start_postgresql
from linux import kill, wait_until
from workers import start_worker

port, query = start_postgresql()
today = "" if "control" in sys.argv else "await daily().enqueue({ name: 'today' }); await until('today.ended');"
worker = start_worker(port, f"""
    const daily = () => work().unique({{ period: 'day' }}).timeout(10000);
    {today}
    await daily().availableAt(new Date(Date.now() - 86400000)).enqueue({{ name: 'yesterday', failsFirst: true }});
    await until('yesterday.began');
    await setTimeout(3000);
    await work().timeout(10000).enqueue({{ name: 'unrelated', firstMs: 60000 }});""")
wait_until(lambda: os.path.exists("unrelated.began"))
kill(worker)
time.sleep(11)  # Both jobs are now stale, and a worker releases stale jobs when it starts.
start_worker(port)
wait_until(lambda: "Stale jobs found" in open("log").read())
time.sleep(10)
jobs = query("SELECT args->0->>'name', state FROM sidequest_jobs ORDER BY id").split()
errors = [line for line in open("log") if "Error on running ReleaseStaleJob" in line]
print(jobs, [error[-100:] for error in errors])
assert jobs == ["today|completed", "yesterday|running", "unrelated|running"] and "unique_digest_active_idx" in errors[0]
