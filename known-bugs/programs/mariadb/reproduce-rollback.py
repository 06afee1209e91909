"""The server is killed while it swaps the files of a rebuilt table, and a rename of its recovery fails. Needs root."""
import subprocess
from linux import inject, kill, sh, wait_until
from server import ask, serve, shut_down

renames = "rename,renameat,renameat2"
server = serve()
ask("CREATE TABLE test.items (id int PRIMARY KEY); INSERT INTO test.items SELECT seq FROM test.seq_1_to_10").check_returncode()
shut_down(server)

# The second rename gives the table's name to the new file. The delay keeps the server there.
server = serve(prefix=f"strace -f --quiet=all -o /dev/null -e inject={renames}:delay_exit=60s:when=2")
client = subprocess.Popen(["mariadb", "--no-defaults", "--socket=socket", "-e", "OPTIMIZE TABLE test.items"])
wait_until(lambda: "#sql-ib" in (files := sh("ls disk/data/test")) and "items.ibd" in files)
kill(server)
client.wait()

server = serve(prefix=inject("./test/items.ibd", f"{renames}:error=ENOSPC:when=1"))
ask("INSERT INTO test.items VALUES (11)").check_returncode()
kill(server)

server = serve()
print(sh("ls disk/data/test; mariadbd --version; grep ERROR log"))
assert server.poll() is not None and "was not found at ./test/items.ibd" in open("log").read()
