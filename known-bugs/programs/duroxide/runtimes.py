"""PostgreSQL, and runtimes with default options. Needs root, and the `bin` of the release and of PostgreSQL on the PATH."""
import sys
from database import start_postgresql
from duroxide import Client, PostgresProvider
from linux import start, wait_until

port, query = start_postgresql()
client = Client(PostgresProvider.connect(f"postgresql://postgres@127.0.0.1:{port}/postgres"))
status = lambda instance: query(f"SELECT concat_ws(' ', status, output) FROM executions WHERE instance_id = '{instance}'")

with open("runtime.py", "w") as file:
    file.write("""
import sys, time
from duroxide import PostgresProvider, Runtime
runtime = Runtime(PostgresProvider.connect(f"postgresql://postgres@127.0.0.1:{sys.argv[1]}/postgres"))
runtime.register_orchestration("parent", lambda ctx, child: (yield ctx.schedule_sub_orchestration_with_id("child", child)))
runtime.register_orchestration("child", lambda ctx, _: (yield ctx.dequeue_event("go")))
runtime.start()
time.sleep(3600)""")


def start_runtime(port):
    return start(f"{sys.executable} runtime.py {port}")


def start_family(number):
    """Returns when `parent-NUMBER` waits for `child-NUMBER`, which waits for a message in its queue `go`."""
    client.start_orchestration(f"parent-{number}", "parent", f"child-{number}")
    wait_until(lambda: status(f"child-{number}") == "Running")
