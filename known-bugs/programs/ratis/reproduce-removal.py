"""A leader that is removed from its group never finishes its shutdown if a write arrives in the meantime.

`ratis-store` must be on the PATH, for its libraries. With the argument `control`, nobody writes: the leader shuts down, and the script fails.
"""
import os, shutil, sys
from linux import free_port, sh

with open("Removal.java", "w") as file:
    file.write("""
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.*;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.statemachine.impl.BaseStateMachine;

void main(String[] arguments) throws Exception {
    var peers = Stream.of(arguments).skip(1).map(port -> RaftPeer.newBuilder().setId(port).setAddress("127.0.0.1:" + port).build()).toList();
    var group = RaftGroup.valueOf(RaftGroupId.randomId(), peers);
    var members = new HashMap<RaftPeerId, RaftServer.Division>();
    for (var peer : peers) {
        var settings = new RaftProperties();
        settings.set("raft.grpc.server.port", peer.getId().toString());
        settings.set("raft.server.storage.dir", peer.getId().toString());
        settings.set("raft.server.rpc.timeout.min", "2s");
        settings.set("raft.server.rpc.timeout.max", "4s");
        var server = RaftServer.newBuilder().setServerId(peer.getId()).setGroup(group).setProperties(settings).setStateMachine(new BaseStateMachine()).build();
        server.start();
        members.put(peer.getId(), server.getDivision(group.getGroupId()));
    }
    var client = RaftClient.newBuilder().setRaftGroup(group).setProperties(new RaftProperties()).build();
    var leader = client.io().send(Message.valueOf("first")).getServerId();
    IO.println("Removed: " + client.admin().setConfiguration(peers.stream().filter(peer -> !peer.getId().equals(leader)).toList()).isSuccess());
    if (arguments[0].equals("write")) client.async().send(Message.valueOf("second"));
    Thread.sleep(20_000);
    IO.println("After 20 s, the former leader is " + members.get(leader).getInfo().getLifeCycleState());
    for (var thread : java.lang.management.ManagementFactory.getThreadMXBean().dumpAllThreads(false, false))
        if (thread.getThreadState() == Thread.State.BLOCKED) IO.println(thread.getStackTrace()[0] + " waits for " + thread.getLockOwnerName());
    Runtime.getRuntime().halt(0);
}
""")

libraries = os.path.dirname(shutil.which("ratis-store")) + "/../lib/*"
mode = "control" if sys.argv[1:] == ["control"] else "write"
output = sh(f"java -XX:TieredStopAtLevel=1 -cp '{libraries}' Removal.java {mode} {free_port()} {free_port()} {free_port()} 2>log")
print(output)
assert "Removed: true" in output and "is CLOSING" in output and "-LeaderStateImpl" in output
