package io.quorate.simulation.namespaces;

import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceCatalog;
import io.quorate.admin.v1.NamespaceLog;
import io.quorate.admin.v1.NamespaceNode;
import io.quorate.admin.v1.NodeRoom;
import io.quorate.api.Bytes;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.StateMachine;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvCommandCodec;
import io.quorate.kv.KvOperation;
import io.quorate.kv.KvStore;
import io.quorate.kv.program.Programs;
import io.quorate.kv.state.KeptWindow;
import io.quorate.kv.state.KvStateMachine;
import io.quorate.kv.state.VersionedStore;
import io.quorate.server.catalog.CatalogProgram;
import io.quorate.server.users.UsersProgram;
import io.quorate.simulation.server.HostScheduler;
import io.quorate.simulation.server.SimulatedServer;
import io.quorate.testkit.sim.SimHost;
import io.quorate.testkit.sim.SimRandom;
import io.quorate.testkit.sim.SimServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Servers whose first group stores the catalog, and whose namespaces follow it under load, while a
 * {@link NamespaceOperator} is at work. {@link GroupRules} has the rules of safety, and {@link Stage} those of
 * liveness.
 */
final class NamespaceWorld implements SimServer {

    private static final KeptWindow WINDOW = new KeptWindow(10, 1 << 12);
    private static final Programs PROGRAMS = Programs.of(new CatalogProgram(), new UsersProgram());
    private static final List<Mishap.Kind> MISHAPS = List.of(Mishap.Kind.values());
    private static final long SERVING_MILLIS_MAX = 20_000;

    /** What the world waits for. */
    enum Stage {
        /** The end of the faults. */
        FAULTS,
        /** A write in each ready namespace, while the first group has no quorum. */
        SERVING_ALONE,
        /** All replicas are where the catalog wants them, and asleep; nothing else is left. */
        SETTLING,
        /** The end of the {@link Mishap}, after which the world settles again. */
        MISHAP,
        /** A write in each namespace, after which all is at rest again. */
        SERVING
    }

    final NamespaceOperator operator;
    final Mishap mishap;
    final double snapshotChance;
    final boolean favoursSingleReplicas;
    private final SimRandom random;
    private final Path directory;
    private final Map<String, Clients> clients = new TreeMap<>();
    private final Map<NodeId, HostingNode> nodes = new TreeMap<>();
    private final Map<NodeId, NodeFolder> folders = new TreeMap<>();
    private final Map<Integer, GroupRules> rules = new TreeMap<>();
    private final Map<String, Integer> counts = new TreeMap<>();

    /** The groups that have served a write in this stage. */
    private final Set<Integer> written = new TreeSet<>();

    /** The newest catalog that any node has seen. */
    private NamespaceCatalog catalog = NamespaceCatalog.getDefaultInstance();

    private Stage stage = Stage.FAULTS;
    private long stageMillis;
    private int movesAtRest;
    private SimHost lastHost;
    private final boolean hasLeases;

    NamespaceWorld(long seed, Path directory) {
        this.hasLeases = seed % 2 == 0;
        this.directory = directory;
        this.random = new SimRandom(seed).split("namespaces");
        this.operator = new NamespaceOperator(this, random.split("operator"));
        this.mishap = new Mishap(this, operator.commands, MISHAPS.get((int) (seed % MISHAPS.size())));
        this.favoursSingleReplicas = seed % 4 == 3;
        this.movesAtRest = favoursSingleReplicas ? 2 : 1;
        this.snapshotChance = random.chance(0.5) ? 0.02 : 0;
    }

    static VersionedStore versioned(KvStore store) {
        return new VersionedStore(store, WINDOW, PROGRAMS);
    }

    @Override
    public Instance boot(SimHost host) {
        lastHost = host;

        if (stage == Stage.SERVING) {
            enter(Stage.SETTLING);
        }
        try {
            operator.beforeBoot(host);
            HostingNode node = new HostingNode(this, host);
            nodes.put(host.id(), node);
            return node;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Called by each node, at short intervals. */
    void advance(HostingNode at) {
        observe();
        if (!at.host.haveFaultsStopped()) {
            operator.act(at);
        } else if (stage == Stage.FAULTS) {
            enter(Stage.SERVING_ALONE);
            restart(node -> random.chance(0.5));
        } else if (stage == Stage.MISHAP) {
            if (mishap.advance(at)) {
                enter(Stage.SETTLING);
            }
        } else if (stage != Stage.SERVING_ALONE) {
            operator.tidy(at);
        } else if (unwritten().isEmpty()) {
            counts.merge("writes without the catalog", written.size(), Integer::sum);
            enter(Stage.SETTLING);
        } else if (at.host.worldMillis() - stageMillis > SERVING_MILLIS_MAX) {
            at.host.fail("groups " + unwritten() + " do not serve without the first group's quorum: " + unmetGoals());
        }
    }

    void restart(Predicate<NodeId> which) {
        nodes.values().stream()
                .filter(node -> node.isUp() && which.test(node.host.id()))
                .forEach(HostingNode::restart);
    }

    private void enter(Stage next) {
        stage = next;
        stageMillis = lastHost.worldMillis();
        written.clear();
    }

    /** Brings the rules up to date with what the running nodes know. */
    void observe() {
        for (HostingNode node : nodes.values()) {
            node.openReplicas().forEach((group, replica) -> rules(group).observe(replica));
        }
        for (HostingNode node : nodes.values()) {
            if (node.isUp() && node.catalog().known().getRevision() > catalog.getRevision()) {
                adopt(node.catalog().known());
            }
        }
    }

    private void adopt(NamespaceCatalog newer) {
        catalog = newer;
        Stream.concat(
                        newer.getNamespacesList().stream().map(Namespace::getGroup),
                        newer.getDeletedMap().keySet().stream())
                .forEach(this::rules);
        rules.forEach((group, ofGroup) -> ofGroup.onCatalog(entry(newer, group), newer.containsDeleted(group)));
    }

    static Optional<Namespace> entry(NamespaceCatalog catalog, int group) {
        return catalog.getNamespacesList().stream()
                .filter(each -> each.getGroup() == group)
                .findFirst();
    }

    Stage stage() {
        return stage;
    }

    boolean isCatalogCutOff() {
        return stage == Stage.FAULTS ? operator.cutsCatalogOff(lastHost.worldMillis()) : stage == Stage.SERVING_ALONE;
    }

    boolean awaitsWrite(int group) {
        if (stage == Stage.MISHAP) {
            return mishap.involves(group);
        }
        return (stage == Stage.SERVING_ALONE || stage == Stage.SERVING)
                && unwritten().contains(group);
    }

    void onWritten(int group, Stage begun) {
        count("writes");
        if (begun == stage) {
            written.add(group);
        }
    }

    private List<Integer> unwritten() {
        return catalog.getNamespacesList().stream()
                .filter(entry -> entry.getReady() && !entry.getEnding())
                .map(Namespace::getGroup)
                .filter(group -> !written.contains(group) && canServe(group))
                .toList();
    }

    /** A node whose copy of the catalog lags may not open a namespace, or not serve it. */
    private boolean canServe(int group) {
        return !rules(group).mayLackQuorum()
                && nodes.values().stream()
                        .filter(node -> node.isUp() && rules(group).isIntactAt(node.host.id()))
                        .allMatch(node -> node.entry(group).equals(entry(catalog, group)));
    }

    @Override
    public Optional<String> pendingGoal() {
        observe();
        if (stage.compareTo(Stage.SETTLING) < 0) {
            return Optional.of("the end of " + stage);
        }
        if (stage == Stage.MISHAP) {
            return Optional.of(mishap.stepsLeft() + " steps of the mishap: " + unmetGoals());
        }
        List<String> goals = unmetGoals();
        if (!goals.isEmpty()) {
            return Optional.of("the plan is followed: " + String.join("; ", goals));
        }
        if (movesAtRest > 0) {
            movesAtRest--;
            operator.moveAtRest();
            return Optional.of("a move at rest");
        }
        if (mishap.stepsLeft() > 0) {
            enter(Stage.MISHAP);
            return Optional.of("a mishap");
        }
        if (stage == Stage.SETTLING) {
            enter(Stage.SERVING);
        }
        return Optional.of("a write in groups " + unwritten())
                .filter(goal -> !unwritten().isEmpty());
    }

    private List<String> unmetGoals() {
        List<String> goals = new ArrayList<>();
        if (!operator.isTidy()) {
            goals.add("the operator has tidied up");
        }
        catalog.getNamespacesList().stream()
                .filter(entry -> entry.getPhase() != Namespace.Phase.SETTLED || !entry.getReady() || entry.getEnding())
                .forEach(entry -> goals.add("group " + entry.getGroup() + " is settled, not " + entry.getPhase()));
        nodes.forEach((id, node) -> node.unmetGoals().forEach(goal -> goals.add("node " + id + " " + goal)));
        return goals;
    }

    NamespaceCatalog catalog() {
        return catalog;
    }

    /** Empty for a deleted group. */
    List<NodeId> plannedNodes(int group) {
        return entry(catalog, group).stream()
                .flatMap(entry -> entry.getNodesList().stream())
                .map(NodeId::of)
                .sorted()
                .toList();
    }

    List<NodeId> nodes() {
        return lastHost.nodes().stream().map(Member::id).toList();
    }

    /** All groups that have ever been in the catalog. */
    Set<Integer> groups() {
        return rules.keySet();
    }

    GroupRules rules(int group) {
        return rules.computeIfAbsent(group, absent -> new GroupRules(group, lastHost::fail));
    }

    NodeFolder folder(NodeId node) {
        return folders.computeIfAbsent(node, absent -> new NodeFolder(directory.resolve("node-" + node)));
    }

    Clients clients(String name) {
        return clients.computeIfAbsent(name, absent -> new Clients(this, name));
    }

    /** Called when all replicas of a node are destroyed. */
    void onLoss(NodeId node) {
        rules.values().forEach(ofGroup -> ofGroup.onLoss(node));
    }

    /** The nodes as an operator's call sees them. It takes each for up that may return, which is the worst case. */
    List<NamespaceNode> reports() {
        return nodes().stream().map(this::report).toList();
    }

    private NamespaceNode report(NodeId id) {
        NamespaceLog log = Optional.ofNullable(nodes.get(id))
                .filter(HostingNode::isUp)
                .map(node -> node.server.log())
                .orElse(NamespaceLog.getDefaultInstance());
        return NamespaceNode.newBuilder()
                .setNode(id.value())
                .setUp(!folder(id).isGivenUp() && !mishap.keepsDown(id))
                .setRoom(NodeRoom.newBuilder()
                        .setZone("zone-" + id.value() % 3)
                        .setHeapBytes(1 << 30)
                        .addEngines("raft")
                        .addEngines("paxos")
                        .setLog(log))
                .build();
    }

    /** How often something has happened, by its name. */
    Map<String, Integer> counts() {
        return counts;
    }

    boolean hasLeases() {
        return hasLeases;
    }

    void count(String what) {
        counts.merge(what, 1, Integer::sum);
    }

    @Override
    public StateMachine newMachine() {
        return new KvStateMachine(versioned(SimulatedServer.emptyStore()));
    }

    @Override
    public Bytes command(SimRandom draws, long nowMillis) {
        return put(nowMillis);
    }

    /** A command for the first group. */
    static Bytes put(long nowMillis) {
        KvOperation put = new KvOperation.Put("default", Bytes.utf8("key"), Bytes.utf8("at " + nowMillis));
        return KvCommandCodec.encode(
                new KvCommand(new KvCommand.Write(put), Optional.empty(), HostScheduler.START_MILLIS + nowMillis));
    }

    @Override
    public Optional<String> decided(Bytes command, Bytes result) {
        return Optional.empty();
    }
}
