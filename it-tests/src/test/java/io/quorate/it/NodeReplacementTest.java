package io.quorate.it;

import static io.quorate.it.NodeCluster.PATIENCE;
import static io.quorate.it.NodeCluster.join;
import static io.quorate.it.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.ConsensusException;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.NodeLimits;
import io.quorate.api.ReplacementStatus;
import io.quorate.api.ReplacementStatus.Reason;
import io.quorate.api.ReplacementStatus.Step;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Node 4 takes the place of node 3, by one call. */
@Tag("slow")
class NodeReplacementTest {
    private static final NodeId LOST = NodeId.of(3);
    private static final NodeId NEW = NodeId.of(4);
    private static final List<String> ENGINES = List.of("raft", "paxos");

    @TempDir
    Path folder;

    private NodeCluster cluster;

    @AfterEach
    void close() {
        cluster.close();
    }

    private void create(int nodes, String transport) throws IOException {
        NodeLimits usual = NodeLimits.DEFAULT;
        NodeLimits limits = new NodeLimits(
                usual.requestBytesMax(), usual.logBytesMax(), usual.applyThreads(), Duration.ofMillis(600));
        cluster = new NodeCluster(folder, nodes, transport, builder -> builder.limits(limits));
    }

    private ReplacementStatus replace(Set<Integer> groups, Consumer<ReplacementStatus> progress) {
        return cluster.node(4).replace(LOST, groups, group -> cluster.newJournal(4, group), PATIENCE, progress);
    }

    private Membership members(int node, int group) {
        return cluster.replica(node, group).engine().status().membership();
    }

    private static Map<Integer, Reason> reasons(ReplacementStatus result) {
        Map<Integer, Reason> reasons = new TreeMap<>();
        result.failed().forEach((group, failure) -> reasons.put(group, failure.reason()));
        return reasons;
    }

    @Test
    void theNewNodeVotesInAllGroupsAfterABoundedNumberAtATime() throws IOException {
        create(4, "inmemory");
        Set<Integer> groups = IntStream.range(0, 40).boxed().collect(Collectors.toSet());
        groups.forEach(group -> cluster.add(group, ENGINES.get(group % 2), 1, 2, 3));
        groups.forEach(group -> join(cluster.submit(3, group, "before")));
        cluster.stop(3);
        List<ReplacementStatus> shown = new ArrayList<>();

        ReplacementStatus result = replace(groups, shown::add);

        assertThat(result.failed()).isEmpty();
        assertThat(result).hasToString("40 of 40 groups done, 0 running, 0 failed");
        assertThat(shown.get(0)).hasToString("0 of 40 groups done, 32 running, 0 failed");
        assertThat(shown).endsWith(result).allMatch(status -> status.total() == 40);
        cluster.stop(1);
        for (int group : groups) {
            assertThat(members(4, group).members()).isEqualTo(cluster.members(1, 2, 4));
            join(cluster.submit(4, group, "after"));
            assertThat(cluster.commandsAt(4, group)).containsExactly("before", "after");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"grpc", "thrift"})
    void atTheOldAddressItKeepsTheRolesAcrossARestartAfterTheLostNodeHasLeft(String transport) throws IOException {
        create(3, transport);
        String address = cluster.members(3).get(0).address();
        List<Member> withLearner = new ArrayList<>(cluster.members(1, 2));
        withLearner.add(new Member(LOST, address, "", Member.Role.LEARNER));
        cluster.add(0, "raft", 1, 2, 3);
        cluster.add(1, "paxos", 1, 2, 3);
        for (int id = 1; id <= 3; id++) {
            cluster.node(id).add(2, withLearner, cluster.newJournal(id, 2));
        }
        Set<Integer> groups = Set.of(0, 1, 2);
        groups.forEach(group -> join(cluster.submit(3, group, "before")));
        cluster.stop(3);
        List<Member> listed = new ArrayList<>(cluster.members(1, 2));
        listed.add(Member.voter(NEW, address));
        cluster.startListing(4, listed);
        assertThatThrownBy(() -> replace(groups, status -> {
                    if (groups.stream().noneMatch(group -> members(1, group).contains(LOST))) {
                        throw new CancellationException();
                    }
                }))
                .isInstanceOf(CancellationException.class);
        cluster.stop(4);
        cluster.startListing(4, listed);

        assertThat(replace(groups, status -> {}).failed()).isEmpty();

        assertThat(members(4, 0).members()).isEqualTo(listed);
        assertThat(members(4, 1).members()).isEqualTo(listed);
        assertThat(members(4, 2).learners()).containsExactly(NEW);
        groups.forEach(group -> assertThat(cluster.commandsAt(4, group)).containsExactly("before"));
        long version = members(4, 0).version();
        assertThat(replace(groups, status -> {}).done()).isEqualTo(3);
        assertThat(members(4, 0).version()).isEqualTo(version);
    }

    @Test
    void eachGroupThatFailsIsNamedWithItsReasonAndTheOthersFinish() throws IOException {
        create(4, "inmemory");
        cluster.add(0, "raft", 1, 2, 3);
        cluster.add(1, "raft", 1, 3);
        cluster.add(2, "raft", 1, 2);
        cluster.add(3, "raft", 1, 3, 4);
        cluster.add(4, "raft", 1, 2, 3);
        cluster.add(5, "raft", 1, 2, 3);
        cluster.stop(3);

        ReplacementStatus result = cluster.node(4)
                .replace(
                        LOST,
                        Set.of(0, 1, 2, 3, 4, 5, 6),
                        group -> {
                            if (group == 4) {
                                throw new IllegalStateException("no database");
                            }
                            return cluster.newJournal(4, group);
                        },
                        group -> Map.of("priority", group == 5 ? "high" : "0"),
                        PATIENCE,
                        status -> {});

        assertThat(reasons(result))
                .isEqualTo(Map.of(
                        1, Reason.NO_QUORUM,
                        2, Reason.NOT_A_MEMBER,
                        3, Reason.REFUSED,
                        4, Reason.REPLICA_FAILED,
                        5, Reason.REFUSED,
                        6, Reason.UNKNOWN_GROUP));
        assertThat(result.failed().get(4).message()).contains("no database");
        assertThat(result.failed().get(5).message()).contains("priority");
        assertThat(members(1, 4).voters()).contains(LOST);
        assertThat(members(4, 0).members()).isEqualTo(cluster.members(1, 2, 4));
        assertThatThrownBy(() -> join(cluster.replica(1, 0).admin().transferLeadership(NEW)))
                .hasMessageContaining("priority 0");
    }

    /** Ends the replacement of node 3 in group 0 by an exception, at a step. */
    private void replaceUntil(Step last) {
        assertThatThrownBy(() -> replace(Set.of(0), status -> {
                    if (status.running().containsValue(last)) {
                        throw new CancellationException();
                    }
                }))
                .isInstanceOf(CancellationException.class);
    }

    private Map<Integer, Reason> failuresOfReplacing(int lost) {
        return reasons(cluster.node(4)
                .replace(
                        NodeId.of(lost),
                        Set.of(0),
                        group -> cluster.newJournal(4, group),
                        ChronoUnit.FOREVER.getDuration(),
                        status -> {}));
    }

    @Test
    void anUnfinishedReplacementCountsForNoOtherNode() throws IOException {
        create(5, "inmemory");
        cluster.add(0, "raft", 1, 2, 3, 5);
        join(cluster.submit(1, 0, "before"));
        cluster.stop(3);
        replaceUntil(Step.JOINING);
        cluster.node(4).join(0, cluster.members(1, 2, 5), cluster.newJournal(4, 0), PATIENCE);

        assertThat(failuresOfReplacing(9)).isEqualTo(Map.of(0, Reason.NOT_A_MEMBER));
        assertThat(members(4, 0).learners()).containsExactly(NEW);

        join(cluster.replica(4, 0).admin().remove(LOST));
        join(cluster.replica(4, 0).admin().promote(NEW));
        cluster.stop(5);

        assertThat(failuresOfReplacing(5)).isEqualTo(Map.of(0, Reason.REFUSED));
        assertThat(members(4, 0).members()).isEqualTo(cluster.members(1, 2, 4, 5));
    }

    @Test
    void aReplicaThatDoesNotOpenHoldsUpNoOtherAndTimesOutAfterTheLastIsDone() throws IOException {
        create(4, "inmemory");
        cluster.add(0, "raft", 1, 2, 3);
        cluster.add(1, "raft", 1, 2, 3);
        join(cluster.submit(1, 0, "before"));
        cluster.node(4).join(0, cluster.members(1, 2, 3), cluster.newJournal(4, 0), PATIENCE);
        join(cluster.replica(4, 0).admin().snapshot());
        cluster.replica(4, 0).close();
        cluster.stop(3);
        CompletableFuture<Void> mayLoad =
                new CompletableFuture<Void>().completeOnTimeout(null, PATIENCE.toSeconds(), TimeUnit.SECONDS);
        ReplicaGroup.Journal stuck = new ReplicaGroup.Journal() {
            @Override
            protected void load(DataInputStream in) throws IOException {
                mayLoad.join();
                super.load(in);
            }
        };
        Duration timeout = Duration.ofSeconds(10);
        AtomicLong noneDoneNanos = new AtomicLong();

        ReplacementStatus result = cluster.node(4)
                .replace(
                        LOST,
                        Set.of(0, 1),
                        group -> group == 0 ? stuck : cluster.newJournal(4, group),
                        timeout,
                        status -> {
                            if (status.done() == 0) {
                                noneDoneNanos.set(System.nanoTime());
                            }
                        });
        Duration waited = Duration.ofNanos(System.nanoTime() - noneDoneNanos.get());
        ReplacementStatus repeated = cluster.node(4)
                .replace(
                        LOST,
                        Set.of(0),
                        group -> {
                            throw new IllegalStateException("the first opening goes on");
                        },
                        PATIENCE,
                        status -> mayLoad.completeOnTimeout(null, 100, TimeUnit.MILLISECONDS));

        assertThat(reasons(result)).isEqualTo(Map.of(0, Reason.TIMEOUT));
        assertThat(waited).isGreaterThanOrEqualTo(timeout);
        assertThat(repeated.failed()).isEmpty();
        assertThat(members(4, 0).members()).isEqualTo(cluster.members(1, 2, 4));
    }

    @Test
    void storedGroupsAreRestoredFewAtATimeAlsoAfterTheyHaveTimedOut() throws IOException {
        create(4, "inmemory");
        Set<Integer> groups = IntStream.range(0, 33).boxed().collect(Collectors.toSet());
        groups.forEach(group -> cluster.add(group, "raft", 4));
        for (int group : groups) {
            join(cluster.submit(4, group, "before"));
            join(cluster.replica(4, group).admin().snapshot());
            cluster.replica(4, group).close();
        }
        CompletableFuture<Void> mayLoad = new CompletableFuture<>();
        AtomicInteger loads = new AtomicInteger();
        IntFunction<ReplicaGroup.Journal> slow = group -> new ReplicaGroup.Journal() {
            @Override
            protected void load(DataInputStream in) throws IOException {
                loads.incrementAndGet();
                mayLoad.join();
                super.load(in);
            }
        };
        List<ReplacementStatus> shown = new ArrayList<>();

        try {
            cluster.node(4).replace(LOST, groups, slow, Duration.ofSeconds(1), shown::add);
            assertThat(loads).hasValueLessThanOrEqualTo(4);
        } finally {
            mayLoad.complete(null);
        }

        assertThat(shown).allMatch(status -> status.running().size() <= 32);
        await("all to open", () -> cluster.node(4).status().open() == groups.size());
        assertThat(loads).hasValue(groups.size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void aNodeThatOnlyTheLeaderReachesIsNotReplaced(String engine) throws IOException {
        create(4, "inmemory");
        for (int id = 1; id <= 3; id++) {
            cluster.node(id)
                    .add(
                            0,
                            cluster.members(1, 2, 3),
                            cluster.newJournal(id, 0),
                            engine,
                            id == 3 ? Map.of("priority", "0") : Map.of());
        }
        join(cluster.submit(3, 0, "before"));
        List<Member> listed = new ArrayList<>(cluster.members(1, 2, 4));
        listed.add(Member.voter(LOST, "stale-" + cluster.members(3).get(0).address()));
        cluster.stop(4);
        cluster.startListing(4, listed);

        assertThat(reasons(replace(Set.of(0), status -> {}))).isEqualTo(Map.of(0, Reason.NODE_ALIVE));

        assertThat(members(4, 0).voters()).contains(LOST).doesNotContain(NEW);
    }

    @Test
    void aNodeThatRunsIsNotReplaced() throws IOException {
        create(4, "inmemory");
        cluster.add(0, "raft", 1, 2, 3);
        join(cluster.submit(3, 0, "before"));

        assertThat(reasons(replace(Set.of(0), status -> {}))).isEqualTo(Map.of(0, Reason.NODE_ALIVE));

        assertThat(members(1, 0).members()).isEqualTo(cluster.members(1, 2, 3));
        assertThatThrownBy(() -> cluster.node(3)
                        .replace(LOST, Set.of(0), group -> cluster.newJournal(3, group), PATIENCE, status -> {}))
                .isInstanceOf(ConsensusException.class)
                .hasMessageContaining("new ID");
    }
}
