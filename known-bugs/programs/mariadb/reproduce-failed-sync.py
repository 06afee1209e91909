"""A sync of the log fails, the server restarts and commits a row, and a power failure loses that row. Needs root.

The log goes through the page cache, as it does where InnoDB cannot find the block size of the device.
"""
import re
from linux import kill, sh
from server import ask, disk, serve

buffered = "--innodb-log-file-buffering=ON"
server = serve(buffered)
ask("CREATE TABLE test.items (id int PRIMARY KEY, text text)").check_returncode()
sh("sync -f disk")
# The blocks of the log that follow its current end become holes.
for logical, physical, count in re.findall(r"^\s*\d+:\s*(\d+)\.\.\s*\d+:\s*(\d+)\.\.\s*\d+:\s*(\d+)", sh("filefrag -v disk/data/ib_logfile0"), re.M):
    used = max(0, int(ask("SHOW STATUS LIKE 'innodb_lsn_current'").stdout.split()[1]) // 4096 + 1 - int(logical))
    if used < int(count):
        sh(f"fallocate --punch-hole -o {(int(physical) + used) * 4096} -l {(int(count) - used) * 4096} memory/image")
with disk.failing_holes():
    assert ask("INSERT INTO test.items VALUES (1, REPEAT('x', 30000))").returncode != 0
    server.wait(60)

server = serve(buffered)
ask("INSERT INTO test.items VALUES (2, '')").check_returncode()
kill(server)
disk.cut_power()
serve(buffered)
answer = ask("SELECT id FROM test.items")
print(answer.stdout, answer.stderr, sh("mariadbd --version; grep -m3 ERROR log"))
assert "2" not in answer.stdout.split()
