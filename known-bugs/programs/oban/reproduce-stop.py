"""One connection breaks while the leader resigns. `stop` raises at once, so the program ends without waiting for its running job."""
import asyncio, contextlib, psycopg
from nodes import new_node, query, reset_once, until
from oban import worker

steps = []


@worker()
class Slow:
    async def process(self, job):
        steps.append("began")
        await asyncio.sleep(5)
        steps.append("ended")


async def main():
    async with await new_node(reset_once(b"name = $1 AND node = $2")):
        await Slow.enqueue({})
        await until(lambda: steps)


with contextlib.suppress(psycopg.OperationalError):
    asyncio.run(main())
state = query("SELECT state FROM oban_jobs")
print("Steps:", steps, "State:", state)
assert steps == ["began"] and state == "executing"
