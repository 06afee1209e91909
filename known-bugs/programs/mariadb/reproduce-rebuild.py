"""The power fails during the second rebuild of a table, when its renames are in the log but not on the disk. Needs root."""
from linux import kill, sh
from server import ask, disk, serve, shut_down

server = serve()
ask("CREATE TABLE test.items (id int PRIMARY KEY); INSERT INTO test.items VALUES (1)").check_returncode()
shut_down(server)

# Each rebuild renames the old file, the new file and the definition. strace counts the calls of each thread, so one connection runs both.
server = serve(prefix="strace -f --quiet=all -o /dev/null -e inject=rename,renameat,renameat2:signal=KILL:when=5")
ask("OPTIMIZE TABLE test.items; SYSTEM sync -f disk; OPTIMIZE TABLE test.items")
kill(server)
disk.cut_power()

server = serve()
print(sh("ls disk/data/test; mariadbd --version; grep ERROR log"))
assert server.poll() is not None and "Missing FILE_CREATE" in open("log").read()
