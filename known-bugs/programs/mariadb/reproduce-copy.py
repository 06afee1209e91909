"""The power fails when `ALTER TABLE` has swapped the files of a table in the log, but not on the disk. Needs root."""
from linux import kill, sh
from server import ask, disk, serve, shut_down

server = serve()
ask("CREATE TABLE test.items (id int PRIMARY KEY); INSERT INTO test.items VALUES (1)").check_returncode()
shut_down(server)
sh("sync -f disk")

# The fourth rename gives the table's name to the new definition.
server = serve(prefix="strace -f --quiet=all -o /dev/null -e inject=rename,renameat,renameat2:signal=KILL:when=4")
ask("ALTER TABLE test.items ADD COLUMN extra int, ALGORITHM = COPY")
kill(server)
disk.cut_power()

# The recovery deletes `items.ibd`, but the server notices that only after a start without a recovery.
shut_down(serve())
serve()
answer = ask("SELECT COUNT(*) FROM test.items")
print(answer.stderr, sh("ls disk/data/test; mariadbd --version"))
assert "Tablespace is missing" in answer.stderr
