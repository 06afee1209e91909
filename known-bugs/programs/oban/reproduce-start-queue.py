"""One connection breaks in `start_queue`. A second call succeeds, and the queue seems to run, but it never fetches a job."""
import asyncio, contextlib, psycopg
from nodes import new_node, query, reset_once
from oban import worker


@worker(queue="later")
class Later:
    async def process(self, job):
        pass


async def main():
    async with await new_node(reset_once(b"later")) as oban:
        for _ in range(2):
            with contextlib.suppress(psycopg.OperationalError):
                await oban.start_queue(queue="later", limit=1)
        await Later.enqueue({})
        await asyncio.sleep(20)
        info, state = oban.check_queue("later"), query("SELECT state FROM oban_jobs")
    print(info, "State:", state)
    assert not info.paused and state == "available"


asyncio.run(main())
