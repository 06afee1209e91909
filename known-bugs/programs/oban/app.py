import asyncio, contextlib, logging, signal, threading
from datetime import UTC, datetime, timedelta
from endpoints import serve
from oban import Cancel, Oban, Record, Snooze, worker
from oban.schema import install
from oban.telemetry import logger

# Both ends give up a dead connection, so that it keeps no lock and blocks no query.
DSN = "postgresql://postgres@db/postgres?connect_timeout=5&keepalives_idle=5&keepalives_interval=1&tcp_user_timeout=10000"
DSN += "&options=-cidle_in_transaction_session_timeout%3D10s"
QUEUES = {"orders": 3, "default": 5}


async def record(conn, step, key, run=""):
    """Returns whether this step is new for the key."""
    return (await conn.execute("INSERT INTO steps VALUES (%s, %s, %s) ON CONFLICT DO NOTHING", [step, key, run])).rowcount


class Base:
    backoff = lambda self, job: 1
    timeout = lambda self, job: 2


@worker(queue="orders", max_attempts=1000)
class Order(Base):
    async def process(self, job):
        id = job.args["id"]
        await asyncio.sleep(3 if id % 10 == 0 and not job.errors else 0.1)
        assert id % 4 or job.errors, "The first attempt of this job fails."
        async with pool.connection() as conn, conn.transaction():
            if await record(conn, "order", str(id)):
                await oban.enqueue(Ship.new(job.args, scheduled_at=datetime.now(UTC) + timedelta(seconds=id % 2)), conn=conn)


@worker(max_attempts=1000)
class Ship(Base):
    async def process(self, job):
        async with pool.connection() as conn:
            if not await record(conn, "ship", str(job.args["id"]), f"job {job.id}, attempt {job.attempt}"):
                await record(conn, "repeated attempt", str(job.id))
        # The cancellation of a running job is cooperative, so it is repeated until it shows.
        while (id := job.args["reminder"]) and (reminder := await oban.get_job(id)) and reminder.state != "cancelled":
            await oban.cancel_job(id)
            await asyncio.sleep(0.2)
        return Record("shipped")


@worker(max_attempts=1000)
class Reminder(Base):
    async def process(self, job):
        await asyncio.sleep(0.1)
        return Cancel("The order is shipped.") if job.cancelled() else Snooze(1)


@worker(cron="* * * * *")
class Tick(Base):
    async def process(self, job):
        async with pool.connection() as conn:
            await record(conn, "tick", job.meta.get("cron_at") or f"{job.inserted_at:%F %R}", f"job {job.id}")


async def submit(id):
    async with pool.connection() as conn, conn.transaction():
        await record(conn, "accept", str(id))
        reminder = id % 3 == 0 and (await oban.enqueue(Reminder.new({"id": id}), conn=conn)).id
        await oban.enqueue(Order.new({"id": id, "reminder": reminder}, priority=id % 2), conn=conn)


async def idle_queues(_=None):
    return [queue for queue in QUEUES if not (info := oban.check_queue(queue)) or info.paused]


async def restore_queues():
    """A node may miss a signal. So it undoes what the operator has done for as long as that shows."""
    while await asyncio.sleep(2, True):
        for queue in await idle_queues():
            with contextlib.suppress(Exception):
                await (oban.resume_queue(queue) if oban.check_queue(queue) else oban.start_queue(queue=queue, limit=3))


async def main():
    global pool, oban
    pool = await Oban.create_pool(DSN)
    async with pool.connection() as conn, conn.transaction():
        await conn.execute("SELECT pg_advisory_xact_lock(1)")
        if not (await (await conn.execute("SELECT to_regclass('oban_jobs')")).fetchone())[0]:
            await install(pool)
        await conn.execute("CREATE TABLE IF NOT EXISTS steps (step text, key text, run text, UNIQUE (step, key, run))")
    oban = Oban(pool=pool, queues=QUEUES, lifeline={"interval": 1, "rescue_after": 4}, pruner={"interval": 2, "max_age": 5})
    loop, stopping = asyncio.get_running_loop(), asyncio.Event()
    loop.add_signal_handler(signal.SIGTERM, stopping.set)
    blocking = lambda function: lambda value: asyncio.run_coroutine_threadsafe(function(value), loop).result()
    operations = {"submit": submit, "idle": idle_queues, "pause": lambda _: oban.pause_queue("default")}
    operations["stop"] = lambda _: oban.stop_queue("orders")
    operations["scale"] = lambda limit: oban.scale_queue(queue="orders", limit=limit)
    async with oban:
        threading.Thread(target=serve, kwargs={name: blocking(f) for name, f in operations.items()}, daemon=True).start()
        restorer = asyncio.create_task(restore_queues())
        await stopping.wait()
        restorer.cancel()
    await pool.close()


logging.basicConfig(level=logging.INFO)
logger.attach()
asyncio.run(main())
