"""A serializable transaction reads a row whose commit is not in the log yet, and a kill loses that row. Needs root.

strace only slows down the writes to the log.
"""
import subprocess
from linux import inject, kill, sh, wait_until
from server import ask, serve

count = "SET TRANSACTION ISOLATION LEVEL SERIALIZABLE; BEGIN; SELECT COUNT(*) FROM test.items; COMMIT"
server = serve()
ask("CREATE TABLE test.items (id int PRIMARY KEY); SHUTDOWN").check_returncode()
server.wait(60)

server = serve(prefix=inject("disk/data/ib_logfile0", "pwrite64:delay_enter=3s"))
writer = subprocess.Popen(["mariadb", "--no-defaults", "--socket=socket", "-e", "INSERT INTO test.items VALUES (1)"])
wait_until(lambda: ask(count).stdout == "1\n")
kill(server)
assert writer.wait() != 0

serve()
print("Rows before and after the kill: 1,", ask(count).stdout, sh("mariadbd --version"))
assert ask(count).stdout == "0\n"
