package io.quorate.it;

import static io.quorate.it.Polling.await;

import io.quorate.api.Bytes;
import io.quorate.api.ClusterId;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineLimits;
import io.quorate.api.EngineProvider;
import io.quorate.api.Handshake;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.ProposalResult;
import io.quorate.api.Providers;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.api.Settings;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import io.quorate.api.StorageProvider;
import io.quorate.api.Transport;
import io.quorate.api.TransportContext;
import io.quorate.api.TransportLimits;
import io.quorate.api.TransportProvider;
import io.quorate.runtime.generation.EngineChange;
import io.quorate.runtime.generation.Engines;
import io.quorate.runtime.generation.Generation;
import io.quorate.runtime.generation.SwitchableEngine;
import io.quorate.runtime.generation.SwitchableEngineFactory;
import io.quorate.testkit.engine.CommandList;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Three replicas in one process whose engine can be changed, with real threads and files. */
final class ChangingCluster implements AutoCloseable {

    static final String FIRST = "raft";
    static final int NODES = 3;

    private static final AtomicInteger NUMBER = new AtomicInteger();
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final Map<String, Map<String, String>> QUICK = Map.of(
            "raft",
                    Map.of(
                            "heartbeat_interval", "50ms",
                            "election_timeout_min", "300ms",
                            "election_timeout_max", "600ms"),
            "paxos", Map.of("heartbeat_interval", "50ms", "election_timeout", "300ms"));

    /** A replica that runs. */
    record Node(ConsensusEngine engine, Transport transport, Storage storage, CommandList commands) {

        SwitchableEngine switchable() {
            return (SwitchableEngine) engine;
        }

        void close() {
            transport.close();
            engine.close();
            storage.close();
        }
    }

    private final ClusterId name = new ClusterId("changing-" + NUMBER.incrementAndGet());
    private final Path directory;

    /** Writers look for the leader here while a test stops and starts nodes. */
    private final Map<Integer, Node> running = new ConcurrentSkipListMap<>();

    ChangingCluster(Path directory) {
        this.directory = directory;
    }

    ChangingCluster startAll() {
        for (int id = 1; id <= NODES; id++) {
            start(id, Set.of());
        }
        return this;
    }

    Path directory(int id) {
        return directory.resolve("node-" + id);
    }

    /**
     * Starts a replica.
     *
     * @param lacking engines that it does not have
     */
    void start(int id, Set<String> lacking) {
        StorageProvider storages = Providers.storages().named("wal");
        run(
                id,
                new SwitchableEngineFactory().openStorage(storages, storageContext(id)),
                context -> SwitchableEngine.create(context, FIRST, enginesWithout(lacking)));
    }

    /** Starts a replica as builds do that cannot change their engine. */
    void startOld(int id) {
        StorageProvider storages = Providers.storages().named("wal");
        run(
                id,
                storages.open(storageContext(id)),
                context -> Providers.engines().named(FIRST).create(context));
    }

    private interface Maker {
        ConsensusEngine make(EngineContext context);
    }

    private void run(int id, Storage storage, Maker maker) {
        CommandList commands = new CommandList();
        Transport transport = transport(id, storage);
        EngineProvider first = Providers.engines().named(FIRST);
        EngineContext context = new EngineContext(
                name,
                0,
                0,
                NodeId.of(id),
                Membership.initial(members()),
                transport,
                storage,
                commands,
                EngineLimits.DEFAULT,
                Settings.of(first, QUICK.get(FIRST)),
                id);
        Node node = new Node(maker.make(context), transport, storage, commands);
        running.put(id, node);
        node.engine().start();
        transport.start();
    }

    StorageContext storageContext(int id) {
        return new StorageContext(
                name,
                NodeId.of(id),
                FIRST,
                directory(id),
                Settings.of(Providers.storages().named("wal"), ReplicaGroup.SMALL_SEGMENTS));
    }

    private static Engines enginesWithout(Set<String> lacking) {
        return new Engines(
                Providers.engines().all().stream()
                        .filter(engine -> !lacking.contains(engine.name()))
                        .toList(),
                engine -> QUICK.getOrDefault(engine, Map.of()));
    }

    private List<Member> members() {
        List<Member> members = new ArrayList<>();
        for (int id = 1; id <= NODES; id++) {
            members.add(Member.voter(NodeId.of(id), name.name() + "/" + id));
        }
        return members;
    }

    private Transport transport(int id, Storage storage) {
        TransportProvider transports = Providers.transports().named("inmemory");
        EngineProvider first = Providers.engines().named(FIRST);
        return transports.create(new TransportContext(
                new Handshake(
                        name,
                        NodeId.of(id),
                        storage.incarnation(),
                        FIRST,
                        first.protocolVersion(),
                        TransportLimits.DEFAULT.payloadBytesMax()),
                name.name() + "/" + id,
                members(),
                TransportLimits.DEFAULT,
                Settings.defaults(transports)));
    }

    void stop(int id) {
        Node stopped = running.remove(id);
        if (stopped != null) {
            stopped.close();
        }
    }

    Node node(int id) {
        return Objects.requireNonNull(running.get(id));
    }

    List<Node> nodes() {
        return List.copyOf(running.values());
    }

    /** The replica that leads, if there is one at present. */
    synchronized @Nullable Node leader() {
        for (Node node : running.values()) {
            if (node.engine().status().leading()) {
                return node;
            }
        }
        return null;
    }

    /** Changes the engine, and asks again while the group has no leader or is not ready. */
    Generation change(EngineChange change) {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (true) {
            try {
                return tryToChange(change);
            } catch (CompletionException e) {
                boolean isOver = System.nanoTime() > deadline;
                boolean mayHelp = String.valueOf(e.getMessage()).matches("(?s).*(lead|again later|way).*");
                if (isOver || !mayHelp) {
                    throw e;
                }
                pause();
            }
        }
    }

    Generation tryToChange(EngineChange change) {
        await("a leader", () -> leader() != null);
        Node leader = leader();
        return leader == null
                ? tryToChange(change)
                : leader.switchable().changeEngine(change).toCompletableFuture().join();
    }

    /** Writes a command until it is decided; it may be asked for again only if it was refused. */
    boolean write(String command) {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (System.nanoTime() < deadline) {
            Node leader = leader();
            if (leader != null) {
                ProposalResult result = leader.engine()
                        .propose(Bytes.utf8(command))
                        .toCompletableFuture()
                        .join();
                if (!(result instanceof ProposalResult.Refused)) {
                    return result instanceof ProposalResult.Decided;
                }
            }
            pause();
        }
        throw new AssertionError("nobody took " + command);
    }

    /** Writes a command again if a leader that was deposed has lost it. */
    void writeForSure(String command) {
        await("the command " + command, () -> write(command) || isApplied(command));
    }

    private boolean isApplied(String command) {
        Node reader = nodes().getFirst();
        await(
                "a read",
                () -> reader.engine()
                                .read(ReadMode.LINEARIZABLE)
                                .toCompletableFuture()
                                .join()
                        instanceof ReadResult.Ready);
        return reader.commands().all().contains(command);
    }

    private static void pause() {
        try {
            Thread.sleep(2);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    void stopAll() {
        running.values().forEach(Node::close);
        running.clear();
    }

    @Override
    public void close() {
        stopAll();
    }
}
