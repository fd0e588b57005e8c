package io.quorate.simulation.groups;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.quorate.api.Bytes;
import io.quorate.api.Envelope;
import io.quorate.api.Member;
import io.quorate.testkit.sim.Fleet;
import io.quorate.testkit.sim.SimOptions;
import io.quorate.testkit.sim.SimRandom;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Three nodes with the usual timeouts, on ordered links, for a script that brings its own faults. Node 1 leads all
 * groups at first. A method that lets time pass throws {@link BrokenRule} once the world has broken a rule.
 */
final class LinkedCluster {
    private static final int NODES = 3;
    private static final long BYTES_PER_SECOND = 125_000_000;
    private static final long TASK_NANOS = 20_000;
    private static final long PATIENCE_MILLIS = 20_000;

    record Setup(
            String engine,
            Map<String, String> settings,
            int groups,
            long roundTripMillis,
            long syncMillis,
            boolean skipsTicks) {

        static Setup of(String engine, int groups) {
            return new Setup(engine, Map.of(), groups, 2, 1, true);
        }

        Setup withDelays(long roundTrip, long sync) {
            return new Setup(engine, settings, groups, roundTrip, sync, skipsTicks);
        }

        Setup with(String setting, String value) {
            Map<String, String> all = new TreeMap<>(settings);
            all.put(setting, value);
            return new Setup(engine, all, groups, roundTripMillis, syncMillis, skipsTicks);
        }

        /** Elections are due after two to four seconds. */
        Setup withLongTimeouts() {
            return engine.equals("raft")
                    ? with("election_timeout_min", "2s").with("election_timeout_max", "4s")
                    : with("election_timeout", "2s");
        }

        Setup withoutSkipping() {
            return new Setup(engine, settings, groups, roundTripMillis, syncMillis, false);
        }
    }

    /** Ends a script. */
    static final class BrokenRule extends RuntimeException {
        private static final long serialVersionUID = 1;

        BrokenRule(String rule) {
            super(rule);
        }
    }

    private final Setup setup;
    private final Fleet fleet;
    private final SimRandom random;
    private final List<LinkedNode> nodes;
    private final List<Ledger> ledgers;
    private Predicate<Envelope> isLost = envelope -> false;
    private long engineMessages;
    private long writes;
    private long syncMillis = 1;
    private NodeTransport.Version version = NodeTransport.Version.CURRENT;

    LinkedCluster(Setup setup, long seed) {
        this.setup = setup;
        this.fleet = new Fleet(SimOptions.DEFAULT.withNodes(NODES, NODES).withFaults(Set.of()), seed, 0);
        this.random = fleet.random("script");
        this.nodes = IntStream.range(0, NODES)
                .mapToObj(index -> new LinkedNode(this, fleet, index))
                .toList();
        this.ledgers = groups().stream()
                .map(group -> new Ledger("group " + group, fleet::fail))
                .toList();
    }

    /** Starts the nodes, and waits until each has written to each group, and node 1 leads all. */
    LinkedCluster start() {
        List<Long> roundTrips = Collections.nCopies(NODES, MILLISECONDS.toNanos(setup.roundTripMillis));
        fleet.startOnLinks(nodes, Collections.nCopies(NODES, roundTrips), BYTES_PER_SECOND, TASK_NANOS);
        for (LinkedNode node : nodes) {
            node.start();
            run(random.between(1, 100));
        }
        nodes.forEach(this::writeToAll);
        moveLeadersTo(node(1));
        writeToAll(node(1));
        syncMillis = setup.syncMillis;
        if (!setup.skipsTicks) {
            version = NodeTransport.Version.UNKNOWN;
        }
        return this;
    }

    /** The nodes' version. They hide it only after the start, since a new group waits for it. */
    NodeTransport.Version version() {
        return version;
    }

    Setup setup() {
        return setup;
    }

    /** How long a sync takes. Disks become slow only after the start. */
    long syncMillis() {
        return syncMillis;
    }

    SimRandom random() {
        return random;
    }

    List<Member> members() {
        return nodes.stream()
                .map(node -> Member.voter(node.id(), "sim:" + node.id()))
                .toList();
    }

    List<LinkedNode> nodes() {
        return nodes;
    }

    LinkedNode node(int id) {
        return nodes.get(id - 1);
    }

    List<Integer> groups() {
        return IntStream.range(0, setup.groups).boxed().toList();
    }

    Ledger ledger(int group) {
        return ledgers.get(group);
    }

    List<String> explain(int group) {
        return nodes.stream().map(node -> node.group(group).engine().explain()).toList();
    }

    // ---- the network ----

    /** From now on, loses these messages and no others. No transport notices that. */
    void lose(Predicate<Envelope> which) {
        isLost = which;
    }

    boolean delivers(Envelope envelope) {
        engineMessages += NodeTransport.engineGroups(envelope).size();
        return !isLost.test(envelope);
    }

    long engineMessages() {
        return engineMessages;
    }

    // ---- requests ----

    /** The number of writes that have succeeded. */
    long writes() {
        return writes;
    }

    CompletableFuture<?> write(LinkedNode node, int group) {
        Bytes command = ledger(group).newCommand(0);
        return node.group(group)
                .sessions()
                .submit(null, command)
                .thenAccept(result -> {
                    writes++;
                    ledger(group).onResult(command, node.state(group).decodeResult(result));
                })
                .toCompletableFuture();
    }

    void writeToAll(LinkedNode node) {
        awaitAll("a write at node " + node.id(), group -> write(node, group));
    }

    void moveLeadersTo(LinkedNode target) {
        awaitAll(
                "a transfer to node " + target.id(),
                group -> leader(group)
                        .orElseThrow(() -> broken("group " + group + " has no leader"))
                        .group(group)
                        .engine()
                        .transferLeadership(target.id()));
        await("node " + target.id() + " leads", group -> target.status(group).leading());
    }

    /** The node that leads in the latest epoch. */
    Optional<LinkedNode> leader(int group) {
        return nodes.stream()
                .filter(node -> node.status(group).leading())
                .max(Comparator.comparingLong(node -> node.status(group).epoch()));
    }

    // ---- time ----

    long millis() {
        return NANOSECONDS.toMillis(fleet.now());
    }

    /** Repeats an action for each group, after pauses within these bounds, until the script ends. */
    void repeat(long millisMin, long millisMax, IntConsumer action) {
        groups().forEach(group ->
                repeat(millisMin, millisMax, () -> action.accept(group), random.between(0, millisMin)));
    }

    private void repeat(long millisMin, long millisMax, Runnable action, long firstMillis) {
        after(firstMillis, () -> {
            action.run();
            repeat(millisMin, millisMax, action, random.between(millisMin, millisMax));
        });
    }

    void after(long millis, Runnable action) {
        fleet.after(MILLISECONDS.toNanos(millis), action);
    }

    void run(long millis) {
        runUntil(() -> false, millis);
    }

    private boolean runUntil(BooleanSupplier goal, long millisMax) {
        boolean isReached = fleet.runUntil(goal, Duration.ofMillis(millisMax));
        if (fleet.isBroken()) {
            throw new BrokenRule(fleet.report().failure().orElseThrow());
        }
        return isReached;
    }

    /** Waits until each group has reached a goal, and returns the milliseconds that each took. */
    LongSummaryStatistics await(String goal, IntPredicate isReached) {
        long begun = millis();
        Set<Integer> left = new TreeSet<>(groups());
        LongSummaryStatistics took = new LongSummaryStatistics();
        BooleanSupplier isDone = () -> {
            for (int group : List.copyOf(left)) {
                if (isReached.test(group)) {
                    left.remove(group);
                    took.accept(millis() - begun);
                }
            }
            return left.isEmpty();
        };
        if (!runUntil(isDone, PATIENCE_MILLIS)) {
            throw broken("groups "
                    + left
                    + " never reach: "
                    + goal
                    + "; "
                    + explain(left.iterator().next()));
        }
        return took;
    }

    /** As {@link #await}, for a request to each group, which must succeed. */
    LongSummaryStatistics awaitAll(String what, IntFunction<CompletionStage<?>> request) {
        List<? extends CompletableFuture<?>> results = groups().stream()
                .map(group -> request.apply(group).toCompletableFuture())
                .toList();
        results.forEach(result -> result.exceptionally(failure -> {
            fail(what + " fails: " + failure);
            return null;
        }));
        return await(what, group -> results.get(group).isDone());
    }

    // ---- rules ----

    void require(boolean holds, String otherwise) {
        if (!holds) {
            throw broken(otherwise);
        }
    }

    /** As {@link #require}, in a callback of the product, which would swallow an exception. */
    void fail(String rule) {
        fleet.fail(rule);
    }

    private BrokenRule broken(String rule) {
        return new BrokenRule(rule + " (at " + millis() + " ms; " + setup + ")");
    }
}
