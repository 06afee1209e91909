"""A power failure after an instant `ALTER TABLE` brings back the old definition, and the table cannot be read. Needs root."""
from linux import kill, sh
from server import ask, disk, serve

server = serve()
ask("CREATE TABLE test.items (id int PRIMARY KEY); INSERT INTO test.items VALUES (1)").check_returncode()
sh("sync -f disk")
ask("ALTER TABLE test.items ADD COLUMN added int").check_returncode()
kill(server)
disk.cut_power()
serve()
error = ask("SELECT * FROM test.items").stderr
print(error, sh("mariadbd --version; grep 'user defined columns' log || true"))
assert "marked as crashed" in error and "2 user defined columns in InnoDB, but 1" in open("log").read()
