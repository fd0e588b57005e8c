package io.quorate.simulation.failures;

import io.quorate.api.EngineProvider;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Provider;
import io.quorate.testkit.people.PeopleSimulation.Engine;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.Fleet;
import io.quorate.testkit.sim.SimOptions;
import io.quorate.testkit.sim.SimRandom;
import io.quorate.testkit.sim.SimReport;
import io.quorate.testkit.sim.SimulatedEngine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * A world in which commands and timers fail: at all members of a group, at some, or at one. Three nodes found the
 * group, and two more may join it. {@link History} has the rules of safety. After the faults, the group must answer all
 * callers, and its members must end equal.
 */
public final class FailureWorld {

    /** The kinds of state machine. */
    enum Kind {
        WITHOUT_VERSION,
        WITH_TIMERS,
        ON_DISK
    }

    static final int FOUNDERS = 3;

    private static final int NODES = 5;
    private static final Duration TURMOIL = Duration.ofSeconds(8);
    private static final Duration LIMIT = Duration.ofSeconds(90);

    /** Peers cannot tell what a member has applied once it has lost its folder. */
    private static final SimOptions OPTIONS = SimOptions.DEFAULT
            .withNodes(NODES, NODES)
            .withFaults(
                    EnumSet.complementOf(EnumSet.of(Fault.BIT_ROT, Fault.AMNESIA, Fault.DISGUISE, Fault.SLOW_DISK)));

    /** How many positions a log may have beyond those that are known to be decided. */
    private static final int UNDECIDED_MAX = 64;

    final Fleet fleet;
    final Kind kind;
    final History history;
    final Operator operator;

    /** The engine that the group begins with, and the other one. */
    final List<Engine> engines;

    final List<Node> nodes = new ArrayList<>();

    /** The nodes that the operator wants in the group. */
    final List<Node> members = new ArrayList<>();

    final Clients clients;
    private final SimRandom random;
    private final String snapshotInterval;
    private final Set<String> cases = new TreeSet<>();
    private long decided;

    /** @param traceLines how many lines of the trace to keep, the newest ones */
    public FailureWorld(long seed, int traceLines) {
        this.fleet = new Fleet(OPTIONS, seed, traceLines);
        this.random = fleet.random("world");
        this.kind = Kind.values()[Math.floorMod(seed, Kind.values().length)];
        this.engines = List.of(engine(seed), engine(seed + 1));
        this.snapshotInterval = random.chance(0.6) ? "25" : "10000";
        this.history = new History(fleet, this::note);
        this.clients = new Clients(this);
        Operator.Trouble[] troubles = Operator.Trouble.values();
        this.operator = new Operator(this, troubles[random.below(troubles.length)]);
        for (int index = 0; index < NODES; index++) {
            nodes.add(new Node(this, index));
        }
        members.addAll(nodes.subList(0, FOUNDERS));
    }

    /** Runs a world, and returns the rule that it breaks. */
    public static Optional<String> brokenRule(long seed) {
        return new FailureWorld(seed, 0).run().failure();
    }

    private static Engine engine(long seed) {
        String name = seed % 2 == 0 ? "raft" : "paxos";
        return new Engine(load(EngineProvider.class, name), load(SimulatedEngine.class, name));
    }

    /** Loaded like this class, so that it uses the classes with a planted mistake too. */
    private static <P extends Provider> P load(Class<P> kind, String name) {
        return ServiceLoader.load(kind, FailureWorld.class.getClassLoader()).stream()
                .map(ServiceLoader.Provider::get)
                .filter(provider -> provider.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Short timeouts and logs, so that much happens in little time. */
    Map<String, String> settingsOf(String engine) {
        return engine.equals("raft")
                ? Map.of(
                        "heartbeat_interval", "50ms",
                        "election_timeout_min", "250ms",
                        "election_timeout_max", "500ms",
                        "snapshot_entries", snapshotInterval,
                        "kept_entries", "3")
                : Map.of(
                        "heartbeat_interval", "50ms",
                        "election_timeout", "250ms",
                        "snapshot_slots", snapshotInterval,
                        "kept_slots", "3");
    }

    /** Runs the world to its end, or until it breaks a rule. */
    public SimReport run() {
        fleet.start(nodes);
        for (Node node : members) {
            node.listed =
                    members.stream().map(each -> each.as(Member.Role.VOTER)).toList();
            node.start();
        }
        fleet.runUntil(() -> watch() && decided > 0, TURMOIL);
        operator.start();
        actUntil(() -> false, TURMOIL);
        fleet.stopFaults();
        await("all callers and the operator are done", this::isQuiet);
        List<Step> lastWrites = new ArrayList<>();
        for (NodeProcess process : runningMembers()) {
            process.run(() -> lastWrites.add(clients.submitSound(process)));
        }
        await("all members are equal", () -> isQuiet() && haveEqualStatesWith(lastWrites));
        if (!fleet.isBroken()) {
            history.checkEnd(runningMembers().get(0).application.state());
        }
        return fleet.report();
    }

    private void await(String goal, BooleanSupplier isReached) {
        if (!actUntil(isReached, LIMIT) && !fleet.isBroken()) {
            String replicas = running().stream().map(NodeProcess::explain).collect(Collectors.joining("; "));
            fleet.fail("the world waits in vain until " + goal + ": " + replicas);
        }
    }

    private boolean actUntil(BooleanSupplier isReached, Duration limit) {
        return fleet.runUntil(
                () -> {
                    watch();
                    operator.act();
                    anyRunning(random).ifPresent(at -> at.run(() -> clients.act(at)));
                    return isReached.getAsBoolean();
                },
                limit);
    }

    private boolean watch() {
        for (NodeProcess process : running()) {
            decided = Math.max(decided, process.status().decided());
            if (process.group()
                    .generations()
                    .generation()
                    .filter(g -> g.number() > 0)
                    .isPresent()) {
                note("engine changed");
            }
            if (!process.isPaused()) {
                process.run(process::watch);
            }
        }
        return true;
    }

    private boolean isQuiet() {
        return clients.areAnswered()
                && operator.isDone()
                && members.stream()
                        .allMatch(node -> !node.isWanted() || node.running().isPresent())
                && runningMembers().stream()
                        .allMatch(process -> process.failedCommands().pending().isEmpty());
    }

    private boolean haveEqualStatesWith(List<Step> steps) {
        List<History.State> states = runningMembers().stream()
                .map(each -> each.application.state())
                .distinct()
                .toList();
        return states.size() == 1
                && steps.stream().allMatch(states.get(0)::has)
                && History.hasFiredTimers(states.get(0));
    }

    Node node(NodeId id) {
        return nodes.get(id.value() - 1);
    }

    List<Node> nodesInUse() {
        return nodes.stream()
                .filter(node -> node.isWanted() || members.contains(node))
                .toList();
    }

    List<NodeProcess> running() {
        return nodes.stream().flatMap(node -> node.running().stream()).toList();
    }

    private List<NodeProcess> runningMembers() {
        return members.stream().flatMap(node -> node.running().stream()).toList();
    }

    /** The process of a member that may be called now. */
    Optional<NodeProcess> anyRunning(SimRandom drawn) {
        return members.get(drawn.below(members.size())).running().filter(each -> !each.isPaused());
    }

    /** No log has a position beyond this one. */
    long loggedAtMost() {
        return decided + UNDECIDED_MAX;
    }

    void note(String what) {
        cases.add(what);
    }

    /** The names of the cases that have occurred. */
    public Set<String> cases() {
        return cases;
    }
}
