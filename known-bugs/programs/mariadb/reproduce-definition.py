"""The rename of the `.frm` file fails during an instant `ALTER TABLE`, and the table cannot be read, also after a restart. Needs root."""
from linux import sh
from server import ask, serve, shut_down

server = serve()
ask("CREATE TABLE test.items (id int PRIMARY KEY); INSERT INTO test.items VALUES (1)").check_returncode()
shut_down(server)

# strace counts the calls of each thread, and this is the first rename of the statement.
server = serve(prefix="strace -f --quiet=all -o renames -e trace=rename -e inject=rename:error=EIO:when=1")
assert ask("ALTER TABLE test.items ADD COLUMN added int").returncode != 0
shut_down(server)

serve()
error = ask("SELECT * FROM test.items").stderr
print(error, sh("grep frm renames; ls disk/data/test; mariadbd --version"))
assert "marked as crashed" in error and "2 user defined columns in InnoDB, but 1" in open("log").read()
