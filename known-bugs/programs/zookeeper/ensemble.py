"""Three servers of Debian's ZooKeeper."""
import socket, struct
from linux import free_port, sh, start

classes = "/usr/share/java/slf4j-simple.jar:/usr/share/java/zookeeper.jar"
ports = {node: free_port() for node in (1, 2, 3)}
members = "".join(f"server.{node}=127.0.0.1:{free_port()}:{free_port()}\n" for node in ports)
framed = lambda content: struct.pack(">i", len(content)) + content


def start_server(node, settings="", options=""):
    """`settings` are further lines of its configuration, and `options` are for Java."""
    sh(f"mkdir -p data{node}; echo {node} >data{node}/myid")
    with open(f"zoo{node}.cfg", "w") as file:
        file.write(f"initLimit=20\nsyncLimit=20\n{settings}dataDir=data{node}\nclientPort={ports[node]}\n{members}")
    return start(f"java {options} -Dzookeeper.admin.enableServer=false -cp {classes} org.apache.zookeeper.server.quorum.QuorumPeerMain zoo{node}.cfg")


def status(node):
    with socket.create_connection(("127.0.0.1", ports[node]), 5) as connection:
        connection.sendall(b"srvr")
        return connection.makefile().read()
