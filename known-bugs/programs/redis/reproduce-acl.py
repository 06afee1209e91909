"""`ACL SAVE` succeeds, and a power failure loses the saved user. Needs root."""
from linux import Disk, connect, free_port, kill, sh, start

disk, port = Disk(), free_port()
sh("touch disk/users.acl; sync -f disk")
command = f"redis-server --bind 127.0.0.1 --port {port} --dir disk --aclfile users.acl --save ''"
server, ask = start(command), connect(port)
assert ask("ACL SETUSER alice") == ask("ACL SAVE") == "+OK"
kill(server)
disk.cut_power()
start(command)
answer = connect(port)("ACL GETUSER alice")
print(answer)
assert answer == "$-1"
