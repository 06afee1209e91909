"""A second node starts five seconds after the first. Both lead, and both insert the periodic job of a minute.

In the control, the nodes start together.
"""
import asyncio
from nodes import has_trigger, new_node, query, until
from oban import worker


@worker(cron="* * * * *")
class Tick:
    async def process(self, job):
        pass


async def main():
    first, second = await new_node(node="first"), await new_node(node="second")
    async with first:
        print("Lease:", query("SELECT expires_at - elected_at FROM oban_leaders"))
        await asyncio.sleep(5 if has_trigger else 0)
        async with second:
            last_id = query("SELECT coalesce(max(id), 0) FROM oban_jobs")
            minutes = lambda: query(f"SELECT meta->>'cron_at' FROM oban_jobs WHERE id > {last_id}").split()
            await until(minutes)
            await asyncio.sleep(2)
            print("Leaders:", first.is_leader, second.is_leader, "Jobs:", minutes())
    assert len(minutes()) == 2 and len(set(minutes())) == 1


asyncio.run(main())
