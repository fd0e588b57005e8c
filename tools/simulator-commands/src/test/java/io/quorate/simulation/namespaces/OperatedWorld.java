package io.quorate.simulation.namespaces;

import io.quorate.admin.v1.CreateNamespaceRequest;
import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceCatalog;
import io.quorate.admin.v1.NamespaceNode;
import io.quorate.admin.v1.NodeRoom;
import io.quorate.api.Bytes;
import io.quorate.api.EngineStatus;
import io.quorate.api.NodeId;
import io.quorate.api.StateMachine;
import io.quorate.api.internal.DurableFiles;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.program.KvProgram;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.program.Programs;
import io.quorate.kv.state.KeptWindow;
import io.quorate.kv.state.KvStateMachine;
import io.quorate.kv.state.VersionedStore;
import io.quorate.paxos.PaxosSimulation;
import io.quorate.raft.RaftSimulation;
import io.quorate.runtime.generation.EngineChange;
import io.quorate.runtime.group.Operations;
import io.quorate.server.catalog.CatalogProgram;
import io.quorate.server.group.KvGroup;
import io.quorate.server.placement.NamespaceEdits;
import io.quorate.server.replica.KvReplica;
import io.quorate.server.users.UsersProgram;
import io.quorate.simulation.server.SimulatedServer;
import io.quorate.testkit.sim.LastingCondition;
import io.quorate.testkit.sim.OperatedGroup;
import io.quorate.testkit.sim.SimHost;
import io.quorate.testkit.sim.SimOptions;
import io.quorate.testkit.sim.SimRandom;
import io.quorate.testkit.sim.SimServer;
import io.quorate.testkit.sim.Simulation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Five servers with one namespace, on which an operator runs a {@link NamespaceOperation} under a
 * {@link LastingCondition}. The namespace's writes call a program.
 */
public final class OperatedWorld implements SimServer, OperatedGroup {

    private static final int GROUP = 1;
    private static final String PROGRAM = "fill";
    private static final KeptWindow WINDOW = new KeptWindow(10, 1 << 12);
    private static final Programs LAST_RELEASE = Programs.of(new CatalogProgram(), new UsersProgram(), new Fill(1));
    private static final Programs THIS_RELEASE =
            Programs.of(new CatalogProgram(), new UsersProgram(), new Fill(1), new Fill(2));

    /** Stores its argument. */
    private record Fill(int version) implements KvProgram {
        @Override
        public String name() {
            return PROGRAM;
        }

        @Override
        public Bytes run(ProgramContext context, List<Bytes> arguments) {
            context.plainTable("values").put(Bytes.utf8("last"), arguments.get(0));
            return Bytes.EMPTY;
        }
    }

    /**
     * One world.
     *
     * @param isUpgrading whether the nodes without a replica still have the last release's features
     */
    public record Plan(String engine, NamespaceOperation operation, LastingCondition condition, boolean isUpgrading) {}

    private final Plan plan;
    private final Path directory;
    private final Map<NodeId, OperatedNode> nodes = new TreeMap<>();

    /** Where the catalog should have the namespace. */
    private List<Integer> planned = List.of(1, 2, 3);

    /** The node that the operator asks. */
    private NodeId asked = NodeId.of(1);

    private CompletableFuture<?> changing = CompletableFuture.allOf();

    /** Starts an operation that the catalog does not know of; null if there is none to start. */
    private @Nullable Function<Operations, CompletionStage<?>> due;

    private OperatedWorld(Plan plan, Path directory) {
        this.plan = plan;
        this.directory = directory;
    }

    /** Runs a world, and returns the rule that it breaks. */
    public static Optional<String> brokenRule(Plan plan, long seed) throws IOException {
        SimOptions options = SimOptions.DEFAULT
                .withFaults(Set.of())
                .withTurmoil(Duration.ofMillis(500))
                .withOperationsPerSecond(1)
                .withSegmentBytes(1 << 20);
        Simulation<?> first = plan.engine.equals("raft")
                ? RaftSimulation.withDefaults(options)
                : PaxosSimulation.withDefaults(options);
        Path directory = Files.createTempDirectory("operated");
        try {
            OperatedWorld world = new OperatedWorld(plan, directory);
            return first.running(() -> world)
                    .operating(world, plan.condition)
                    .run(seed)
                    .failure()
                    .map(rule -> rule + "; the namespace: " + world.describe());
        } finally {
            DurableFiles.deleteTree(directory);
        }
    }

    @Override
    public Instance boot(SimHost host) {
        Programs programs = plan.isUpgrading && host.id().value() > 3 ? LAST_RELEASE : THIS_RELEASE;
        try {
            Path folder = Files.createDirectories(directory.resolve("node-" + host.id()));
            OperatedNode node =
                    new OperatedNode(this, host, folder, store -> new VersionedStore(store, WINDOW, programs));
            nodes.put(host.id(), node);
            return node;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Called by each node, at short intervals. */
    void advance(OperatedNode at) {
        if (!at.host.id().equals(asked) || !at.host.haveFaultsStopped() || !changing.isDone()) {
            return;
        }
        if (due != null) {
            changing = due.apply(replica(asked)
                            .orElseThrow()
                            .consensus()
                            .group()
                            .orElseThrow()
                            .operations())
                    .toCompletableFuture();
            changing.exceptionally(failure -> {
                at.host.fail(plan.operation + " fails: " + failure);
                return null;
            });
            due = null;
        } else if (entry().filter(entry -> entry.getNodesList().equals(planned)).isEmpty()) {
            changing = at.server.catalog().change(this::edit).toCompletableFuture();
        }
    }

    private void edit(NamespaceCatalog.Builder catalog) {
        if (catalog.getNamespacesCount() == 0) {
            CreateNamespaceRequest.Builder request = CreateNamespaceRequest.newBuilder();
            request.getNamespaceBuilder().setName("operated").setId(1).setEngine(plan.engine);
            new NamespaceEdits(reports()).create(catalog, request.build(), 0);
            catalog.getNamespacesBuilder(0).clearNodes().addAllNodes(planned).setFounder(1);
        } else if (!catalog.getNamespaces(0).getNodesList().equals(planned)) {
            NamespaceEdits.replan(catalog.getNamespacesBuilder(0), planned);
        }
    }

    @Override
    public void begin(NodeId afflicted) {
        List<NodeId> healthy =
                voters().stream().filter(node -> !node.equals(afflicted)).toList();
        asked = healthy.get(0);
        switch (plan.operation) {
            case MOVE -> planned = replacing(healthy.get(1));
            case DRAIN -> planned = replacing(afflicted);
            case GROW -> planned = List.of(1, 2, 3, 4, 5);
            case HAND_OVER -> due = operations -> operations.transferLeadership(Optional.empty());
            case CHANGE_ENGINE ->
                due = operations ->
                        operations.changeEngine(EngineChange.to(plan.engine.equals("raft") ? "paxos" : "raft"));
            case SNAPSHOT ->
                due = operations -> replica(asked).orElseThrow().engine().snapshot();
        }
    }

    private List<Integer> replacing(NodeId leaving) {
        return Stream.concat(planned.stream().filter(node -> node != leaving.value()), Stream.of(4))
                .toList();
    }

    @Override
    public Optional<String> pendingGoal() {
        if (due != null || !changing.isDone()) {
            return Optional.of("an answer to the operator");
        }
        boolean isSettled = entry().filter(entry -> entry.getNodesList().equals(planned)
                        && entry.getReady()
                        && entry.getPhase() == Namespace.Phase.SETTLED)
                .isPresent();
        return isSettled ? Optional.empty() : Optional.of("the namespace is on " + planned);
    }

    private String describe() {
        return nodes.values().stream()
                .filter(OperatedNode::isUp)
                .map(node -> node.host.id()
                        + " "
                        + replica(node.host.id())
                                .map(replica -> replica.engine().explain())
                                .orElse("has no replica")
                        + Optional.ofNullable(node.server.states().get(GROUP))
                                .map(state -> " " + state.getProblem())
                                .orElse(""))
                .collect(Collectors.joining("; "));
    }

    /** The namespace, as the node knows it that the operator asks. */
    private Optional<Namespace> entry() {
        return up(asked)
                .flatMap(node -> NamespaceWorld.entry(node.server.catalog().known(), GROUP));
    }

    private Optional<OperatedNode> up(NodeId id) {
        return Optional.ofNullable(nodes.get(id)).filter(OperatedNode::isUp);
    }

    private Optional<KvReplica> replica(NodeId id) {
        return up(id).flatMap(node -> node.server.replica(GROUP));
    }

    @Override
    public Optional<NodeId> leader() {
        return nodes.keySet().stream()
                .flatMap(id -> replica(id).stream())
                .map(replica -> replica.engine().status())
                .filter(EngineStatus::leading)
                .max(Comparator.comparingLong(EngineStatus::epoch))
                .map(EngineStatus::node);
    }

    @Override
    public List<NodeId> voters() {
        return planned.stream().map(NodeId::of).toList();
    }

    @Override
    public CompletionStage<?> write(NodeId leader, int bytes) {
        KvGroup group = replica(leader).orElseThrow().group();
        return group.programCommands()
                .of(new ProgramCall(PROGRAM, List.of(Bytes.wrap(new byte[bytes]))))
                .thenCompose(call -> group.database().execute(call, Optional.empty()));
    }

    /** The nodes as an operator's call sees them. */
    List<NamespaceNode> reports() {
        NodeRoom room = NodeRoom.newBuilder()
                .setHeapBytes(1 << 30)
                .addEngines("raft")
                .addEngines("paxos")
                .build();
        return nodes.keySet().stream()
                .map(id -> NamespaceNode.newBuilder()
                        .setNode(id.value())
                        .setUp(true)
                        .setRoom(room)
                        .build())
                .toList();
    }

    @Override
    public StateMachine newMachine() {
        return new KvStateMachine(new VersionedStore(SimulatedServer.emptyStore(), WINDOW, THIS_RELEASE));
    }

    @Override
    public Bytes command(SimRandom draws, long nowMillis) {
        return NamespaceWorld.put(nowMillis);
    }

    @Override
    public Optional<String> decided(Bytes command, Bytes result) {
        return Optional.empty();
    }
}
