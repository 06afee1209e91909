"""The file system commits its journal between two renames of `ALTER TABLE`, and a later power failure loses the table. Needs root."""
import subprocess
from linux import kill, sh, wait_until
from server import ask, disk, serve, shut_down

server = serve()
ask("CREATE TABLE test.items (id int PRIMARY KEY); INSERT INTO test.items VALUES (1)").check_returncode()
shut_down(server)

# The fourth rename gives the table's name to the new definition.
server = serve(prefix="strace -f --quiet=all -o /dev/null -e inject=rename,renameat,renameat2:delay_enter=2s:when=4")
alter = "ALTER TABLE test.items ADD COLUMN extra int, ALGORITHM = COPY"
client = subprocess.Popen(["mariadb", "--no-defaults", "--socket=socket", "-e", alter])
wait_until(lambda: "items.frm" not in (files := sh("ls disk/data/test")) and "items.ibd" in files)
sh("sync -f disk")
assert client.wait() == 0
kill(server)
disk.cut_power()

serve()
errors = ask("SELECT * FROM test.items").stderr, ask("CREATE TABLE test.items (id int)").stderr
print(*errors, sh("ls disk/data/test; mariadbd --version"))
assert "Table 'test.items' doesn't exist" in errors[0]
