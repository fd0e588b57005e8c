package io.quorate.simulation.groups;

import io.quorate.api.ConsensusError;
import io.quorate.api.Envelope;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeId;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.runtime.generation.EngineChange;
import io.quorate.runtime.group.Group;
import io.quorate.runtime.group.OpenGroup;
import io.quorate.simulation.groups.LinkedCluster.Setup;
import io.quorate.support.ReservedGroups;
import java.time.Duration;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/**
 * What must hold although idle replicas skip their ticks. Each rule has a script, which runs in a
 * {@link LinkedCluster}: a heartbeat is due every 100 ms, and an election after 500 to 1,000 ms.
 */
public enum SkippingRule {
    THIN_LOAD_IS_CALM((engine, seed) -> thinLoad(Setup.of(engine, 4), seed, 12)),
    THIN_LOAD_IS_CALM_ON_LONG_LINKS(
            (engine, seed) -> thinLoad(Setup.of(engine, 4).withDelays(200, 1), seed, 27)),
    THIN_LOAD_IS_CALM_ON_SLOW_DISKS(
            (engine, seed) -> thinLoad(Setup.of(engine, 4).withDelays(2, 100), seed, 19)),
    THIN_LOAD_IS_CALM_WITH_BOTH((engine, seed) -> thinLoad(Setup.of(engine, 4).withDelays(200, 100), seed, 33)),
    SILENCE_OF_A_DEAD_PEER_GROWS(SkippingRule::deadPeer),
    SILENCE_OF_A_CLOSED_REPLICA_GROWS(SkippingRule::closedFollower),
    NEEDED_VOTER_IS_NOT_REMOVED(SkippingRule::removalBesideSilentPeer),
    SILENT_CRASH_IS_NOTICED(failOver(cluster -> cluster.lose(from(1).or(to(1))))),
    FOLLOWER_COUNTS_THE_SILENCE((engine, seed) -> releaseAfterSilence(seed)),
    MUTE_LEADER_IS_REPLACED(failOver(cluster -> cluster.lose(from(1)))),
    DEAF_LEADER_IS_REPLACED(failOver(cluster -> cluster.lose(to(1)), SkippingRule.DEAF_SLACK_MILLIS)),
    CLOSED_LEADER_IS_REPLACED(failOver(cluster -> atNode1(cluster, OpenGroup::close))),
    FAILED_LEADER_IS_REPLACED(failOver(cluster -> atNode1(cluster, SkippingRule::fail))),
    LEADER_OF_A_NEW_ENGINE_IS_REPLACED(SkippingRule::changeOfEngine),
    LOST_COMMIT_NOTICE_IS_MADE_UP_FOR(SkippingRule::lostCommitNotice),
    LAGGING_FOLLOWER_CATCHES_UP(SkippingRule::laggingFollower),
    REOPENED_FOLLOWER_FINDS_ITS_LEADER(returningFollower(SkippingRule::reopen)),
    RESTARTED_FOLLOWER_FINDS_ITS_LEADER(
            returningFollower(cluster -> cluster.node(3).start())),
    RECONNECTED_FOLLOWER_FINDS_ITS_LEADER(returningFollower(SkippingRule::cutOffForAWhile)),
    STALE_READS_KEEP_THEIR_BOUND(SkippingRule::staleReads),
    LEASES_ARE_SAFE(SkippingRule::leaseReads),
    LEASES_ARE_RENEWED(SkippingRule::renewedLeases),
    RETURNING_LEADER_STAYS(SkippingRule::returningLeader);

    private static final long ELECTION_MILLIS = 500;

    /** How much longer than without skipping a fail-over may take, on average. */
    private static final long FAIL_OVER_SLACK_MILLIS = 200;

    /** A leader counts toward its check of the quorum only once it misses the nodes' heartbeats. */
    private static final long DEAF_SLACK_MILLIS = 500;

    private static final long STALE_MILLIS = 300;

    /** What a stale read's bound does not cover: the way of a message, and a tick. */
    private static final long STALE_SLACK_MILLIS = 50;

    private interface Script {
        void run(String engine, long seed);
    }

    // Scripts have no state.
    @SuppressWarnings("ImmutableEnumChecker")
    private final Script script;

    SkippingRule(Script script) {
        this.script = script;
    }

    /** Runs a rule's script with each engine, and returns how the rule is broken. */
    public static Optional<String> brokenRule(String name, long seed) {
        try {
            GroupWorld.ENGINES.forEach(engine -> valueOf(name).script.run(engine, seed));
            return Optional.empty();
        } catch (LinkedCluster.BrokenRule broken) {
            return Optional.of(broken.getMessage());
        }
    }

    // ---- calm ----

    /** Without skipping, the heartbeats alone take over 30 messages for each write. */
    private static void thinLoad(Setup setup, long seed, int messagesPerWriteMax) {
        LinkedCluster cluster = new LinkedCluster(setup, seed).start();
        writeThinly(cluster);
        cluster.run(2_000);
        long messagesBefore = cluster.engineMessages();
        long writesBefore = cluster.writes();
        requireCalm(cluster, 12_000);
        long perWrite = (cluster.engineMessages() - messagesBefore) / (cluster.writes() - writesBefore);
        cluster.require(perWrite <= messagesPerWriteMax, "a write takes " + perWrite + " messages");
    }

    /** Operations take a contact that does not age for a sign of life. */
    private static void deadPeer(String engine, long seed) {
        LinkedCluster cluster = new LinkedCluster(Setup.of(engine, 1), seed).start();
        keepLeaderAwake(cluster);
        cluster.run(cluster.random().between(500, 1_500));
        cluster.lose(from(3).or(to(3)));
        cluster.run(6_000);
        long age = cluster.node(1).status(0).peers().get(1).sinceContactMillis();
        cluster.require(age >= 5_500, "a peer that died 6 s ago was last heard " + age + " ms ago");
    }

    private static void closedFollower(String engine, long seed) {
        LinkedCluster cluster = new LinkedCluster(Setup.of(engine, 1), seed).start();
        cluster.run(cluster.random().between(500, 1_500));
        cluster.node(3).group(0).close();
        cluster.repeat(90, 110, group -> cluster.node(1).group(group).sessions().read(ReadMode.LINEARIZABLE));
        cluster.run(900);
        long age = cluster.node(1).status(0).peers().get(1).sinceContactMillis();
        cluster.require(age >= 700, "a replica closed 900 ms ago was last heard " + age + " ms ago");
    }

    /**
     * Node 3 dies, or only its replica is closed, while the leader skips ticks or sleeps. The change comes at once or
     * much later.
     */
    private static void removalBesideSilentPeer(String engine, long seed) {
        List<Consumer<LinkedCluster>> faults = List.of(
                cluster -> cluster.lose(from(3).or(to(3))),
                cluster -> cluster.node(3).group(0).close());
        for (Consumer<LinkedCluster> fault : faults) {
            for (long pauseMillis : List.of(0L, 3_000L)) {
                LinkedCluster cluster = new LinkedCluster(Setup.of(engine, 1), seed).start();
                cluster.run(seed % 2 == 0 ? 5_000 : 500);
                fault.accept(cluster);
                cluster.run(pauseMillis);
                cluster.require(
                        remove(cluster, 2).contains("do not answer: [3]"), "a voter that the group needs is removed");
                cluster.require(remove(cluster, 3).equals("[1, 2]"), "a silent voter stays");
            }
        }
    }

    /** Returns the voters after a removal, or why it has failed. */
    private static String remove(LinkedCluster cluster, int node) {
        Membership now = cluster.node(1).status(0).membership();
        List<Member> left = now.members().stream()
                .filter(member -> member.id().value() != node)
                .toList();
        CompletableFuture<String> outcome = cluster.node(1)
                .group(0)
                .engine()
                .changeMembership(new MembershipChange(now.version(), left))
                .handle((after, failure) -> String.valueOf(failure == null ? after.voters() : failure))
                .toCompletableFuture();
        cluster.run(3 * ELECTION_MILLIS);
        return outcome.getNow("no answer");
    }

    /** Sends node 1 requests that take no message. */
    private static void keepLeaderAwake(LinkedCluster cluster) {
        ReadMode mode = new ReadMode.Stale(Duration.ofMinutes(1));
        cluster.repeat(
                100, 150, group -> cluster.node(1).group(group).sessions().read(mode));
    }

    /** The notices that node 1 has stopped leading are still being repeated when it leads again. */
    private static void returningLeader(String engine, long seed) {
        LinkedCluster cluster =
                new LinkedCluster(Setup.of(engine, 4).withDelays(seed % 2 == 0 ? 200 : 2, 1), seed).start();
        cluster.moveLeadersTo(cluster.node(2));
        cluster.writeToAll(cluster.node(2));
        cluster.run(cluster.random().between(0, 300));
        cluster.moveLeadersTo(cluster.node(1));
        cluster.await("all follow node 1", group -> isCalm(cluster, group));
        cluster.repeat(1_400, 1_500, group -> cluster.write(cluster.node(1), group));
        requireCalm(cluster, 4_000);
    }

    /** Lets time pass, in which every replica must stay awake, and follow node 1 in one epoch. */
    private static void requireCalm(LinkedCluster cluster, long millis) {
        List<Long> epochs = cluster.groups().stream()
                .map(group -> cluster.node(1).status(group).epoch())
                .toList();
        long end = cluster.millis() + millis;
        cluster.await("the end", group -> {
            if (!isCalm(cluster, group) || cluster.node(1).status(group).epoch() != epochs.get(group)) {
                cluster.fail("a replica sleeps or elects, in " + cluster.setup() + cluster.explain(group));
            }
            return cluster.millis() >= end;
        });
        cluster.run(1);
    }

    private static boolean isCalm(LinkedCluster cluster, int group) {
        return cluster.nodes().stream().allMatch(node -> !node.group(group).isAsleep() && followsNode1(node, group));
    }

    private static boolean followsNode1(LinkedNode node, int group) {
        return node.status(group).leader().equals(Optional.of(NodeId.of(1)));
    }

    /** Node 1 gets no request, since scripts close its replicas. */
    private static void writeThinly(LinkedCluster cluster) {
        // Without skipping, only short pauses keep a group awake.
        cluster.repeat(
                100,
                cluster.setup().skipsTicks() ? 1_500 : 200,
                group -> cluster.write(cluster.node(2 + cluster.random().below(2)), group));
    }

    // ---- fail-over ----

    private static Script failOver(Consumer<LinkedCluster> fault) {
        return failOver(fault, FAIL_OVER_SLACK_MILLIS);
    }

    private static Script failOver(Consumer<LinkedCluster> fault, long slackMillis) {
        return (engine, seed) -> compare(engine, seed, slackMillis, cluster -> millisToFailOver(cluster, fault));
    }

    private static void compare(String engine, long seed, long slackMillis, ToDoubleFunction<LinkedCluster> millis) {
        Setup setup = Setup.of(engine, 16);
        LinkedCluster skipping = new LinkedCluster(setup, seed).start();
        double with = millis.applyAsDouble(skipping);
        double without = millis.applyAsDouble(new LinkedCluster(setup.withoutSkipping(), seed).start());
        skipping.require(
                with <= without + slackMillis,
                "a fail-over takes %.0f ms, and %.0f ms without skipping".formatted(with, without));
    }

    private static double millisToFailOver(LinkedCluster cluster, Consumer<LinkedCluster> fault) {
        writeThinly(cluster);
        cluster.run(cluster.random().between(1_000, 1_500));
        fault.accept(cluster);
        return cluster.await(
                        "another node leads",
                        group -> cluster.node(2).status(group).leading()
                                || cluster.node(3).status(group).leading())
                .getAverage();
    }

    /** Only Raft's timeouts can be made alike, so that no draw hides a delay. */
    private static void releaseAfterSilence(long seed) {
        Setup setup = Setup.of("raft", 2).withLongTimeouts().with("election_timeout_max", "2100ms");
        LinkedCluster cluster = new LinkedCluster(setup, seed).start();
        cluster.run(cluster.random().between(2_500, 3_500));
        atNode1(cluster, OpenGroup::close);
        long took = cluster.await("node 3 gives up", group -> !followsNode1(cluster.node(3), group))
                .getMax();
        cluster.require(took <= 1_000, "a follower gives up its leader after " + took + " ms");
    }

    /** The end of the old engine must neither disturb the new one, nor hide its leader's end. */
    private static void changeOfEngine(String engine, long seed) {
        String next = GroupWorld.ENGINES.get(1 - GroupWorld.ENGINES.indexOf(engine));
        compare(engine, seed, FAIL_OVER_SLACK_MILLIS, cluster -> {
            cluster.run(300);
            LongSummaryStatistics change = cluster.awaitAll(
                    "a change of engine",
                    group -> Group.of(cluster.node(1).group(group))
                            .switchable()
                            .changeEngine(EngineChange.to(next))
                            .thenCompose(done -> cluster.write(cluster.node(2), group)));
            cluster.moveLeadersTo(cluster.node(1));
            cluster.await(
                    "all follow node 1", group -> cluster.nodes().stream().allMatch(node -> followsNode1(node, group)));
            return change.getAverage()
                    + millisToFailOver(cluster, calm -> {
                        if (calm.setup().skipsTicks()) {
                            requireCalm(calm, 4_000);
                        }
                        atNode1(calm, OpenGroup::close);
                    });
        });
    }

    private static void atNode1(LinkedCluster cluster, Consumer<OpenGroup> action) {
        cluster.groups().forEach(group -> action.accept(cluster.node(1).group(group)));
    }

    private static void fail(OpenGroup replica) {
        Group.of(replica).stopFor(new ConsensusError.ApplyFailed(1, "on purpose"));
    }

    // ---- followers that miss something ----

    /** A leader that goes to sleep would send a heartbeat anyway. */
    private static void lostCommitNotice(String engine, long seed) {
        LinkedCluster cluster = new LinkedCluster(Setup.of(engine, 1).withDelays(40, 1), seed).start();
        keepLeaderAwake(cluster);
        cluster.run(cluster.random().between(500, 1_500));
        cluster.write(cluster.node(1), 0);
        cluster.after(30, () -> cluster.lose(ofGroups().and(to(3))));
        cluster.run(300);
        cluster.lose(envelope -> false);
        requireCatchUp(cluster, 5 * ELECTION_MILLIS);
        requireCalm(cluster, 6_000);
    }

    private static void laggingFollower(String engine, long seed) {
        LinkedCluster cluster = new LinkedCluster(Setup.of(engine, 4), seed).start();
        cluster.run(cluster.random().between(300, 600));
        cluster.lose(ofGroups().and(to(3)));
        cluster.writeToAll(cluster.node(1));
        cluster.run(40);
        cluster.lose(envelope -> false);
        requireCatchUp(cluster, ELECTION_MILLIS);
    }

    private static void requireCatchUp(LinkedCluster cluster, long millisMax) {
        long took = cluster.await(
                        "node 3 catches up",
                        group -> cluster.node(3).state(group).count()
                                == cluster.ledger(group).size())
                .getMax();
        cluster.require(took <= millisMax, "a follower catches up after " + took + " ms");
    }

    private static Script returningFollower(Consumer<LinkedCluster> comeBack) {
        return (engine, seed) -> {
            LinkedCluster cluster = new LinkedCluster(Setup.of(engine, 4), seed).start();
            cluster.run(cluster.random().between(300, 600));
            comeBack.accept(cluster);
            long took = cluster.awaitAll("a write", group -> cluster.write(cluster.node(3), group))
                    .getMax();
            cluster.require(
                    took <= 3 * ELECTION_MILLIS / 2, "a follower that is back serves a write after " + took + " ms");
        };
    }

    private static void cutOffForAWhile(LinkedCluster cluster) {
        cluster.lose(from(3).or(to(3)));
        cluster.run(1_400);
        cluster.writeToAll(cluster.node(1));
        cluster.run(cluster.random().between(100, 400));
        cluster.lose(envelope -> false);
    }

    private static void reopen(LinkedCluster cluster) {
        for (int group : cluster.groups()) {
            cluster.node(3).group(group).close();
            cluster.node(3).open(group);
        }
    }

    // ---- reads ----

    private static void staleReads(String engine, long seed) {
        readWhileCutOff(
                Setup.of(engine, 4),
                seed,
                new ReadMode.Stale(Duration.ofMillis(STALE_MILLIS)),
                STALE_MILLIS + STALE_SLACK_MILLIS);
    }

    private static void renewedLeases(String engine, long seed) {
        LinkedCluster cluster = new LinkedCluster(
                        Setup.of(engine, 2).with("lease_reads", "true").withDelays(60, 1), seed)
                .start();
        keepLeaderAwake(cluster);
        cluster.run(cluster.random().between(1_000, 1_500));
        long took = cluster.awaitAll(
                        "a read",
                        group -> cluster.node(1).group(group).sessions().read(ReadMode.LEASE))
                .getMax();
        cluster.require(took < 60, "a read under a lease takes a round trip");
    }

    private static void leaseReads(String engine, long seed) {
        readWhileCutOff(Setup.of(engine, 4).withLongTimeouts().with("lease_reads", "true"), seed, ReadMode.LEASE, 0);
    }

    /** First a follower and then the leader is cut off, but still hears the other nodes' heartbeats. */
    private static void readWhileCutOff(Setup setup, long seed, ReadMode mode, long ageMillisMax) {
        for (int id : List.of(3, 1)) {
            LinkedCluster cluster = new LinkedCluster(setup, seed).start();
            cluster.run(cluster.random().between(0, 300));
            cluster.lose(from(id).or(ofGroups().and(to(id))));
            cluster.repeat(100, 200, group -> cluster.write(cluster.node(2), group));
            cluster.repeat(100, 900, group -> {
                int floor = cluster.ledger(group).observed();
                cluster.after(ageMillisMax, () -> read(cluster, cluster.node(id), group, mode, floor));
            });
            List<Integer> before = cluster.groups().stream()
                    .map(group -> cluster.ledger(group).size())
                    .toList();
            cluster.await("others write", group -> cluster.ledger(group).observed() > before.get(group) + 5);
            cluster.run(2_000);
        }
    }

    private static void read(LinkedCluster cluster, LinkedNode node, int group, ReadMode mode, int floor) {
        node.group(group).sessions().read(mode).thenAccept(result -> {
            if (result instanceof ReadResult.Ready ready && ready.stillValid().getAsBoolean()) {
                cluster.ledger(group).onRead(node.id(), floor, node.state(group).count());
            }
        });
    }

    // ---- messages ----

    private static Predicate<Envelope> from(int node) {
        return envelope -> envelope.from().value() == node;
    }

    private static Predicate<Envelope> to(int node) {
        return envelope -> envelope.to().value() == node;
    }

    private static Predicate<Envelope> ofGroups() {
        return envelope -> envelope.group() != ReservedGroups.HOSTED_NODES;
    }
}
