"""A page that is written during an `fdatasync` of its file is never synced, and a checkpoint drops its log. Needs root.

strace only slows down the calls on one file, and cannot do that with asynchronous I/O.
A loop device has no volatile cache, so the server uses the page cache instead of O_DIRECT.
"""
from linux import inject, kill, sh, wait_until
from server import ask, disk, serve

slow_disk = inject("disk/data/test/items.ibd", "pwrite64:delay_enter=100ms -e inject=fdatasync:delay_exit=2s --seccomp-bpf -e trace=pwrite64,fdatasync")
server = serve("--innodb-flush-method=fsync --innodb-use-native-aio=0", slow_disk)
ask("CREATE TABLE test.items (id int PRIMARY KEY)").check_returncode()
sh("sync -f disk")
ask("INSERT INTO test.items SELECT seq FROM test.seq_1_to_3000; SET GLOBAL innodb_max_dirty_pages_pct = 0").check_returncode()
wait_until(lambda: int(ask("SHOW STATUS LIKE 'innodb_checkpoint_age'").stdout.split()[1]) < 1000)
kill(server)
disk.cut_power()
serve()
answer = ask("SELECT COUNT(*) FROM test.items")
print(answer.stdout, answer.stderr, sh("mariadbd --version; grep -m3 ERROR log || true"))
assert answer.stdout != "3000\n" and "corrupt" in open("log").read()
