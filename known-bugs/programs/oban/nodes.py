"""What the scripts share. With the argument `control`, a script leaves out its trigger, and must fail."""
import asyncio, sys
from database import start_postgresql, start_proxy
from oban import Oban
from oban.schema import install_sql

has_trigger = "control" not in sys.argv
port, query = start_postgresql()
query(install_sql())


async def new_node(fault=lambda request: None, **options):
    """Returns a node with the queue `default`, which has not started yet. `fault` is that of `start_proxy`."""
    pool = await Oban.create_pool(f"postgresql://postgres@127.0.0.1:{start_proxy(port, fault)}/postgres")
    return Oban(pool=pool, **{"queues": {"default": 1}, **options})


def reset_once(text):
    """A fault that resets the connection of the first request with this text."""
    faults = ["reset"] if has_trigger else []
    return lambda request: text in request and faults and faults.pop()


async def until(condition):
    async with asyncio.timeout(90):
        while not condition():
            await asyncio.sleep(0.1)
