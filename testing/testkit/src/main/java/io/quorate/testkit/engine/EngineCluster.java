package io.quorate.testkit.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Capability;
import io.quorate.api.ClusterId;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineLimits;
import io.quorate.api.EngineProvider;
import io.quorate.api.EngineStatus;
import io.quorate.api.Handshake;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.ProposalResult;
import io.quorate.api.Settings;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import io.quorate.api.StorageProvider;
import io.quorate.api.Transport;
import io.quorate.api.TransportContext;
import io.quorate.api.TransportLimits;
import io.quorate.api.TransportProvider;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Replicas of one group in this process, on real threads, each with its own storage, transport and state machine. Nodes
 * come and go by {@link #start} and {@link #kill}.
 */
public final class EngineCluster implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final long POLL_NANOS = 200_000;
    private static final int ATTEMPTS_MAX = 3;
    private static final AtomicInteger NUMBER = new AtomicInteger();

    private final EngineWorld world;
    private final ClusterId cluster;
    private final Path directory;
    private final List<NodeId> ids = new ArrayList<>();
    private final TreeMap<NodeId, Node> running = new TreeMap<>();
    private final Map<String, String> engineSettings;
    private final Map<String, String> transportSettings;
    private EngineLimits limits = EngineLimits.DEFAULT;

    /**
     * A replica with its parts.
     *
     * @param engine the engine under test
     * @param transport the transport of the engine
     * @param storage the storage that it writes to
     * @param commands its state machine
     */
    public record Node(ConsensusEngine engine, Transport transport, Storage storage, CommandList commands) {}

    /**
     * @param directory the directory for the storage of all nodes
     * @param nodes the number of voters
     */
    public EngineCluster(EngineWorld world, Path directory, int nodes) {
        this.world = world;
        this.cluster = new ClusterId("tck-" + NUMBER.incrementAndGet());
        this.directory = directory.resolve(cluster.name());
        this.engineSettings = new HashMap<>(world.engineSettings());
        this.transportSettings = new HashMap<>(world.transportSettings());
        for (int i = 1; i <= nodes; i++) {
            ids.add(NodeId.of(i));
        }
    }

    /** Changes a setting of the engines that start from now on. */
    public EngineCluster engine(String key, String value) {
        engineSettings.put(key, value);
        return this;
    }

    /** Changes a setting of the transports that start from now on. */
    public EngineCluster transport(String key, String value) {
        transportSettings.put(key, value);
        return this;
    }

    /** Changes the limits of the engines that start from now on. */
    public EngineCluster limits(EngineLimits newLimits) {
        limits = newLimits;
        return this;
    }

    public List<NodeId> ids() {
        return ids;
    }

    public EngineCluster startAll() {
        ids.forEach(this::start);
        return this;
    }

    public void start(NodeId id) {
        start(id, create(id));
    }

    void start(NodeId id, Node node) {
        running.put(id, node);
        node.engine().start();
        node.transport().start();
    }

    /** Creates a node with all its parts, without starting it or adding it to the cluster. */
    public Node create(NodeId id) {
        return create(id, ids.stream().map(this::voter).toList(), world.engines()::create);
    }

    Member voter(NodeId id) {
        return Member.voter(id, world.address(cluster, id));
    }

    Node create(NodeId id, List<Member> members, Function<EngineContext, ConsensusEngine> factory) {
        EngineProvider engines = world.engines();
        Storage storage = openStorage(id, engines.name());
        Transport transport = createTransport(id, storage, members);
        CommandList commands = new CommandList();
        ConsensusEngine engine = factory.apply(new EngineContext(
                cluster,
                0,
                0,
                id,
                Membership.initial(members),
                transport,
                storage,
                commands,
                limits,
                Settings.of(engines, engineSettings),
                id.value()));
        return new Node(engine, transport, storage, commands);
    }

    private Storage openStorage(NodeId id, String engine) {
        StorageProvider storages = world.storages();
        return storages.open(new StorageContext(
                cluster, id, engine, directory.resolve("node-" + id), Settings.of(storages, world.storageSettings())));
    }

    private Transport createTransport(NodeId id, Storage storage, List<Member> members) {
        TransportProvider transports = world.transports();
        EngineProvider engines = world.engines();
        return transports.create(new TransportContext(
                new Handshake(
                        cluster,
                        id,
                        storage.incarnation(),
                        engines.name(),
                        engines.protocolVersion(),
                        TransportLimits.DEFAULT.payloadBytesMax()),
                world.address(cluster, id),
                members,
                TransportLimits.DEFAULT,
                Settings.of(transports, transportSettings)));
    }

    /** The capabilities of the engine with its settings. Nothing is started. */
    Set<Capability> capabilities() {
        Node node = create(ids.get(0));
        try {
            return node.engine().capabilities();
        } finally {
            end(node);
        }
    }

    /** Kills a node. Its transport closes first, so that it cannot notify the others. */
    public void kill(NodeId id) {
        end(node(id));
        running.remove(id);
    }

    /** Closes all parts of a node. */
    public void end(Node node) {
        node.transport().close();
        node.engine().close();
        node.storage().close();
    }

    /** Cuts a node off from all others. */
    public void isolate(NodeId id) {
        List<NodeId> others = new ArrayList<>(ids);
        others.remove(id);
        world.isolate(cluster, id, others);
    }

    /** Undoes every isolation. */
    public void heal() {
        world.heal(cluster);
    }

    /** The running node with this id. */
    public Node node(NodeId id) {
        Node node = running.get(id);
        if (node == null) {
            throw new IllegalArgumentException("node " + id + " does not run");
        }
        return node;
    }

    /** All running nodes, in the order of their ids. */
    public List<Node> nodes() {
        return List.copyOf(running.values());
    }

    public NodeId awaitLeader() {
        List<NodeId> found = new ArrayList<>();
        await("a leader", () -> leader().map(found::add).isPresent());
        return found.get(0);
    }

    /** Waits until one of {@code nodes} has the wanted status, and returns that status. */
    EngineStatus awaitStatus(List<Node> nodes, Predicate<EngineStatus> wanted) {
        List<EngineStatus> found = new ArrayList<>();
        await(
                "a node to have the wanted status",
                () -> found.addAll(nodes.stream()
                        .map(node -> node.engine().status())
                        .filter(wanted)
                        .toList()));
        return found.get(0);
    }

    /** The leader of the newest epoch. */
    public Optional<NodeId> leader() {
        long newest = -1;
        Optional<NodeId> leader = Optional.empty();
        for (Map.Entry<NodeId, Node> entry : running.entrySet()) {
            var status = entry.getValue().engine().status();
            if (status.leading() && status.epoch() > newest) {
                newest = status.epoch();
                leader = Optional.of(entry.getKey());
            }
        }
        return leader;
    }

    /** Proposes to one node, and waits for the outcome. */
    public ProposalResult propose(NodeId id, String command) {
        try {
            return node(id).engine()
                    .propose(Bytes.utf8(command))
                    .toCompletableFuture()
                    .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        } catch (ExecutionException | TimeoutException e) {
            throw new AssertionError("no outcome for " + command, e);
        }
    }

    /**
     * Proposes a command to the present leader until it is decided, exactly once. A refused proposal is retried at
     * once. If the outcome is unknown, as can happen on an overloaded machine, this finds out first whether the command
     * was decided.
     */
    public void proposeUntilDecided(String command) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (System.nanoTime() < deadline) {
            ProposalResult result = propose(awaitLeader(), command);
            if (result instanceof ProposalResult.Decided
                    || (result instanceof ProposalResult.Unknown && wasDecided(command))) {
                return;
            }
        }
        throw new AssertionError(command + " was never decided; " + explain());
    }

    /** Makes a call that must return while a node's state machine is in the middle of a command. */
    <T> T whileApplying(Node node, Supplier<T> call) {
        Executor threads = task -> new Thread(task).start();
        CompletableFuture<Void> applying = new CompletableFuture<>();
        CompletableFuture<Void> mayFinish = new CompletableFuture<>();
        node.commands().beforeApply(() -> {
            applying.complete(null);
            mayFinish.join();
        });
        CompletableFuture<Void> decided = CompletableFuture.runAsync(() -> proposeUntilDecided("slow"), threads);
        try {
            await("the command to be applied", applying::isDone);
            return CompletableFuture.supplyAsync(call, threads)
                    .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                    .join();
        } finally {
            mayFinish.complete(null);
            decided.join();
        }
    }

    /**
     * Finds out whether a command of unknown outcome was decided. It proposes a barrier command: once the barrier is
     * decided, no earlier proposal can be decided later. So the command was decided exactly if it is in the leader's
     * list of applied commands.
     */
    private boolean wasDecided(String command) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (System.nanoTime() < deadline) {
            NodeId leader = awaitLeader();
            if (propose(leader, CommandList.MARK) instanceof ProposalResult.Decided) {
                return node(leader).commands().all().contains(command);
            }
        }
        throw new AssertionError("nobody knows whether " + command + " was decided; " + explain());
    }

    /** Waits until every node has applied exactly these commands. */
    public void awaitSameCommands(List<String> expected) {
        for (Node node : running.values()) {
            await(
                    "node " + node.engine.status().node() + " to apply " + expected.size(),
                    () -> node.commands().all().size() >= expected.size());
            assertThat(node.commands().all()).isEqualTo(expected);
        }
    }

    /** Waits for a condition, and fails with the status of all nodes on a timeout. */
    public void await(String what, BooleanSupplier condition) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > deadline) {
                throw new AssertionError("timed out waiting for " + what + "; " + explain());
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    /**
     * Asserts that a request succeeds, allowing for failures that an unplanned election causes. After a failure, it
     * waits until a leader has decided another command, and then retries. It retries only twice, so that an engine that
     * rarely succeeds does not pass.
     *
     * @param succeeds makes the request, given the number of the attempt
     */
    void requireDespiteElections(String what, IntPredicate succeeds) {
        for (int attempt = 1; !succeeds.test(attempt); attempt++) {
            if (attempt == ATTEMPTS_MAX) {
                throw new AssertionError("expected " + what + " within " + attempt + " attempts; " + explain());
            }
            proposeUntilDecided(CommandList.MARK);
        }
    }

    /** The status of all nodes. */
    public String explain() {
        StringBuilder text = new StringBuilder();
        running.values().forEach(node -> text.append(node.engine().explain()).append("; "));
        return text.toString();
    }

    @Override
    public void close() {
        heal();
        List.copyOf(running.keySet()).forEach(this::kill);
        StorageProvider storages = world.storages();
        for (NodeId id : ids) {
            storages.destroy(new StorageContext(
                    cluster,
                    id,
                    world.engines().name(),
                    directory.resolve("node-" + id),
                    Settings.of(storages, world.storageSettings())));
        }
    }
}
