"""A sync of the log fails, SQLite is opened again and acknowledges a row, and a power failure loses that row. Needs root."""
from linux import Disk, Store, ask_store, here

command = f"python3 {here}/store.py"
disk = Disk()
store = Store(command)
assert store.ask("put before 1") == "ok"
with disk.failing_new_blocks():
    assert store.ask("put failed " + "x" * 10_000) != "ok"
store.kill()

store = Store(command)
assert store.ask("put later 2") == "ok"
store.kill()
disk.cut_power()
assert ask_store(command, "get before", "get later", cwd="disk").split() == ["ok", "1", "ok", "None"]
