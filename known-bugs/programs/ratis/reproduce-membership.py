"""A leader that was elected during the removal of a member cannot add it again, and then refuses every change of the members.

`ratis-store` must be on the PATH, for its libraries. With the argument `control`, the removal is not interrupted, and the script fails.
"""
import os, shutil, sys
from linux import free_port, sh

with open("Membership.java", "w") as file:
    file.write("""
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.*;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage.StartupOption;
import org.apache.ratis.statemachine.impl.BaseStateMachine;

RaftGroup group;
Map<RaftPeer, RaftServer.Division> members = new HashMap<>();

void start(RaftPeer peer) throws Exception {
    var settings = new RaftProperties();
    settings.set("raft.grpc.server.port", peer.getId().toString());
    settings.set("raft.server.storage.dir", Path.of(peer.getId().toString()).toAbsolutePath().toString());
    settings.set("raft.server.rpc.timeout.min", "1s");
    settings.set("raft.server.rpc.timeout.max", "2s");
    settings.set("raft.server.leaderelection.leader.step-down.wait-time", "1s");
    var server = RaftServer.newBuilder().setServerId(peer.getId()).setGroup(group).setProperties(settings).setStateMachine(new BaseStateMachine()).setOption(StartupOption.RECOVER).build();
    server.start();
    members.put(peer, server.getDivision(group.getGroupId()));
}

RaftPeer leader() throws Exception {
    for (; ; Thread.sleep(100)) for (var peer : members.keySet()) if (members.get(peer).getInfo().isLeaderReady()) return peer;
}

void change(String name, List<RaftPeer> peers) throws Exception {
    var client = RaftClient.newBuilder().setRaftGroup(group).setLeaderId(leader().getId()).setProperties(new RaftProperties()).setRetryPolicy(RetryPolicies.noRetry()).build();
    try {
        IO.println(name + ": " + client.admin().setConfiguration(peers).isSuccess());
    } catch (Exception error) {
        Throwable cause = error;
        while (cause.getCause() != null) cause = cause.getCause();
        IO.println(name + ": " + cause);
    }
}

void main(String[] arguments) throws Exception {
    var peers = Stream.of(arguments).skip(1).map(port -> RaftPeer.newBuilder().setId(port).setAddress("127.0.0.1:" + port).build()).toList();
    group = RaftGroup.valueOf(RaftGroupId.randomId(), peers);
    for (var peer : peers) start(peer);
    var first = leader();
    var followers = peers.stream().filter(peer -> !peer.equals(first)).toList();
    var kept = followers.getFirst();
    var interrupts = arguments[0].equals("interrupt");
    if (interrupts) members.remove(kept).getRaftServer().close();
    change("Remove", List.of(first, kept));
    if (interrupts) {
        while (members.get(first).getInfo().isLeader()) Thread.sleep(100);
        start(kept);
    }
    members.remove(followers.getLast()).getRaftServer().close();
    leader();
    start(followers.getLast());
    change("Add", peers);
    Thread.sleep(3000);
    change("Add again", peers);
    change("Other change", List.of(leader()));
    Runtime.getRuntime().halt(0);
}
""")

libraries = os.path.dirname(shutil.which("ratis-store")) + "/../lib/*"
mode = "control" if sys.argv[1:] == ["control"] else "interrupt"
output = sh(f"timeout 60 java -XX:TieredStopAtLevel=1 -cp '{libraries}' Membership.java {mode} {free_port()} {free_port()} {free_port()} 2>log")
print(output)
assert "Found duplicated element" in output and output.count("IllegalStateException") == 3
