"""One connection breaks while an idle queue stores the end of a job. It does not try again, and the job that succeeded is rescued and runs again."""
import asyncio
from nodes import new_node, query, reset_once, until
from oban import worker

runs = []


@worker()
class Mail:
    async def process(self, job):
        runs.append(job.attempt)


async def main():
    async with await new_node(reset_once(b"SET state = $1::"), lifeline={"interval": 1, "rescue_after": 30}):
        await Mail.enqueue({})
        await until(lambda: query("SELECT state FROM oban_jobs") == "completed")
    print("Attempts:", runs)
    assert runs == [1, 2]


asyncio.run(main())
