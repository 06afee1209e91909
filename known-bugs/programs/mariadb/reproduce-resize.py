"""The power fails soon after the log was resized. The old log comes back, and a committed row is lost. Needs root."""
from linux import kill, sh
from server import ask, disk, serve

server = serve("--innodb-log-file-size=16M")
ask("CREATE TABLE test.items (id int PRIMARY KEY); INSERT INTO test.items VALUES (1)").check_returncode()
sh("sync -f disk")
ask("SET GLOBAL innodb_log_file_size = 33554432; INSERT INTO test.items VALUES (2)").check_returncode()
kill(server)
disk.cut_power()
print(sh("ls -l disk/data/ib_logfile*"))
serve("--innodb-log-file-size=16M")
answer = ask("SELECT COUNT(*) FROM test.items")
print(answer.stdout, answer.stderr, sh("mariadbd --version; grep -m3 ERROR log || true"))
assert answer.stdout != "2\n"
