"""Two workers start on a new database, and each inserts the row of the migration lock. No worker can ever migrate that database.

`Sidequest.start` succeeds all the same. The cause is in Knex: https://github.com/knex/knex/issues/3538
A proxy delays the first insertion until the second. With the argument `control`, it does not.
"""
import sys, time
from database import start_postgresql, start_proxy
from linux import kill, wait_until
from workers import start_worker


def delay_insertion(request):
    if b'insert into "sidequest_migrations_lock"' in request:
        insertions.append(request)
        wait_until(lambda: len(insertions) == 2 or "control" in sys.argv)
    if b'update "sidequest_migrations_lock"' in request:
        time.sleep(0.5)  # Both insertions commit before a worker takes the lock.


port, query = start_postgresql()
insertions = []
proxy = start_proxy(port, delay_insertion)
count = lambda text: open("log").read().count(text)
workers = [start_worker(proxy, "console.log('has started');")]
wait_until(lambda: insertions)
workers.append(start_worker(proxy, "console.log('has started');"))
wait_until(lambda: count("has started") == 2)
for worker in workers:
    kill(worker)
start_worker(port, "console.log('has started');")
wait_until(lambda: count("has started") == 3)
locks, table = query("SELECT count(*) FROM sidequest_migrations_lock"), query("SELECT to_regclass('sidequest_jobs')")
failures = count("Migration failed: Migration table is already locked")
print("Rows of the lock:", locks, "Failed migrations:", failures, "Table of jobs:", table or "none")
assert locks == "2" and failures == 3 and not table
