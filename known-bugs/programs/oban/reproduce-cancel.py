"""A job is cancelled while it executes, after its last look at `cancelled()`. It snoozes, and runs again and again.

The control cancels it between two executions.
"""
import asyncio
from nodes import has_trigger, new_node, query, until
from oban import Cancel, Snooze, worker

runs, may_end = [], asyncio.Event()


@worker()
class Poll:
    async def process(self, job):
        if job.cancelled():
            return Cancel("It was cancelled.")
        runs.append(job.id)
        await may_end.wait()
        return Snooze(2)


async def main():
    async with await new_node() as oban:
        job = await Poll.enqueue({})
        await until(lambda: runs)
        if not has_trigger:
            may_end.set()
            await until(lambda: query("SELECT state FROM oban_jobs") == "scheduled")
        count = await oban.cancel_many_jobs([job])
        await asyncio.sleep(1)
        may_end.set()
        await asyncio.sleep(12)
    state = query("SELECT state FROM oban_jobs")
    print("Cancelled jobs:", count, "Later executions:", len(runs) - 1, "State:", state)
    assert count == 1 and len(runs) > 2 and state != "cancelled"


asyncio.run(main())
