import module java.base;
import com.sun.net.httpserver.HttpServer;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.*;
import org.apache.ratis.protocol.*;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.*;
import org.apache.ratis.statemachine.*;
import org.apache.ratis.statemachine.impl.*;
import org.apache.ratis.util.*;

/** A replicated map. Usage: SETTINGS ID HTTP_PORT ID=HOST:PORT... */
public class Store extends BaseStateMachine {
    final SimpleStateMachineStorage storage = new SimpleStateMachineStorage();
    final Map<String, String> values = new TreeMap<>();
    volatile LifeCycle.State state = LifeCycle.State.NEW;
    static volatile boolean isStopping, isDismissed;

    public StateMachineStorage getStateMachineStorage() { return storage; }
    public LifeCycle.State getLifeCycleState() { return state; }
    public synchronized void pause() { state = LifeCycle.State.PAUSED; }
    public void notifyLogFailed(Throwable error, LogEntryProto entry) { halt(error); }
    public void notifyServerShutdown(RoleInfoProto role, boolean isWholeServer) { isDismissed = true; }

    public void initialize(RaftServer server, RaftGroupId group, RaftStorage files) throws IOException {
        super.initialize(server, group, files);
        storage.init(files);
        reinitialize();
    }

    public synchronized void reinitialize() throws IOException {
        if (storage.loadLatestSnapshot() instanceof SingleFileSnapshotInfo snapshot) {
            var file = snapshot.getFile().getPath();
            if (snapshot.getFile().getFileDigest() != null) MD5FileUtil.verifySavedMD5(file.toFile(), MD5FileUtil.computeMd5ForFile(file.toFile()));
            values.clear();
            for (var line : Files.readAllLines(file)) values.put(line.split("=")[0], line.split("=")[1]);
            setLastAppliedTermIndex(snapshot.getTermIndex());
        }
        state = LifeCycle.State.RUNNING;
    }

    public synchronized long takeSnapshot() throws IOException {
        var last = getLastAppliedTermIndex();
        if (state == LifeCycle.State.PAUSED || last.getIndex() < 0) return -1;
        var file = storage.getSnapshotFile(last.getTerm(), last.getIndex()).toPath();
        var draft = Files.write(file.resolveSibling("draft"), values.entrySet().stream().map(String::valueOf).toList());
        sync(draft);
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        sync(file.getParent());
        var digest = MD5FileUtil.computeAndSaveMd5ForFile(file.toFile());
        sync(file.getParent());
        storage.updateLatestSnapshot(new SingleFileSnapshotInfo(new FileInfo(file, digest), last));
        return last.getIndex();
    }

    public synchronized CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        var entry = transaction.getLogEntry();
        var words = entry.getStateMachineLogEntry().getLogData().toStringUtf8().split("[/,]");
        var applies = !words[0].equals("cas") || words[2].equals(values.get(words[1]));
        if (words[0].equals("add")) values.merge(words[1], words[2], (list, element) -> list + "," + element);
        else if (applies) values.put(words[1], words[words.length - 1]);
        updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
        return CompletableFuture.completedFuture(Message.valueOf(String.valueOf(applies)));
    }

    public synchronized CompletableFuture<Message> query(Message key) {
        return CompletableFuture.completedFuture(Message.valueOf("[" + values.getOrDefault(key.getContent().toStringUtf8(), "") + "]"));
    }

    synchronized String local() { return getLastAppliedTermIndex().getIndex() + "\n" + values; }

    static void sync(Path path) throws IOException {
        try (var channel = FileChannel.open(path)) { channel.force(true); }
    }

    static void halt(Throwable error) {
        error.printStackTrace();
        if (!isStopping) Runtime.getRuntime().halt(1);
    }

    static String textOf(RaftClientReply reply) throws IOException {
        if (!reply.isSuccess()) throw new IOException(reply.getException());
        return reply.getMessage() == null ? "" : reply.getMessage().getContent().toStringUtf8();
    }

    public static void main(String[] arguments) throws Exception {
        Thread.currentThread().setUncaughtExceptionHandler((_, error) -> halt(error));
        var settings = new RaftProperties();
        for (var line : Files.readAllLines(Path.of(arguments[0]))) settings.set(line.split("=")[0].strip(), line.split("=")[1]);
        var id = RaftPeerId.valueOf(arguments[1]);
        var peers = Stream.of(arguments).skip(3).map(peer -> RaftPeer.newBuilder().setId(peer.split("=")[0]).setAddress(peer.split("=")[1]).build()).toList();
        var group = RaftGroup.valueOf(RaftGroupId.valueOf(new UUID(0, 1)), peers);
        var store = new Store();
        var server = RaftServer.newBuilder().setServerId(id).setGroup(group).setProperties(settings).setStateMachine(store).setOption(RaftStorage.StartupOption.RECOVER).build();
        server.start();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            isStopping = true;
            IOUtils.cleanup(LOG, server);
        }));
        var member = server.getDivision(group.getGroupId());
        // The manual promises that a request takes effect once if its retries end before the retry cache expires.
        var retries = RetryPolicies.retryUpToMaximumCountWithFixedSleep(5, TimeDuration.valueOf(200, TimeUnit.MILLISECONDS));
        var client = RaftClient.newBuilder().setRaftGroup(group).setProperties(settings).setRetryPolicy(retries).build();

        var http = HttpServer.create(new InetSocketAddress(Integer.parseInt(arguments[2])), 0);
        http.setExecutor(Executors.newCachedThreadPool());
        http.createContext("/", exchange -> {
            var request = exchange.getRequestURI().getPath().substring(1);
            var words = request.split("/");
            Object result;
            try {
                result = switch (words[0]) {
                    case "role" -> member.getInfo().getCurrentRole().name().toLowerCase();
                    case "local" -> store.local();
                    case "read" -> textOf(client.io().sendReadOnly(Message.valueOf(words[1]), id));
                    case "snapshot" -> textOf(client.getSnapshotManagementApi(id).create(3000));
                    case "lead" -> textOf(client.admin().transferLeadership(id, 3000));
                    case "leave" -> textOf(client.admin().setConfiguration(peers.stream().filter(peer -> !peer.getId().equals(id)).toList()));
                    default -> textOf(client.io().send(Message.valueOf(request)));
                };
            } catch (Exception error) {
                result = error;
            }
            exchange.sendResponseHeaders(result instanceof Exception ? 500 : 200, 0);
            exchange.getResponseBody().write(result.toString().getBytes());
            exchange.close();
        });
        http.start();

        // The leader adds missing members again, and the process ends with its server so that it is restarted.
        for (; !member.getInfo().getLifeCycleState().isClosingOrClosed(); Thread.sleep(1000)) {
            try {
                if (member.getInfo().isLeader() && member.getRaftConf().getCurrentPeers().size() < peers.size()) textOf(client.admin().setConfiguration(peers));
            } catch (IOException error) {
                LOG.warn("A member is still missing: {}", error.toString());
            }
        }
        Thread.sleep(1000);
        System.err.println(isDismissed || member.getRaftConf().getPeer(id) == null ? "Ratis has dismissed this member" : "Ratis has closed the server");
        if (!isStopping) Runtime.getRuntime().halt(1);
    }
}
