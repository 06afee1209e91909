"""The pruner begins while `retry_many_jobs` has not yet committed. It then deletes the job, which is available again.

A proxy delays that commit. In the control, the pruner begins after it.
"""
import asyncio, time
from nodes import has_trigger, new_node, query, until

query("INSERT INTO oban_jobs (worker, queue, state, discarded_at) VALUES ('Old', 'other', 'discarded', now() - interval '2 days')")


def delay_commit(request):
    if has_trigger and b"COMMIT" in request:
        time.sleep(6)


async def main():
    client, server = await new_node(delay_commit, queues={}), await new_node(pruner={"interval": 1})
    retry = asyncio.create_task(client.retry_many_jobs([1]))
    await until(lambda: query("SELECT xmax <> 0 OR state = 'available' FROM oban_jobs") == "t")
    async with server:
        count = await retry
        await asyncio.sleep(3)
    states = query("SELECT state FROM oban_jobs").split()
    print("Retried jobs:", count, "Jobs:", states)
    assert count == 1 and not states


asyncio.run(main())
