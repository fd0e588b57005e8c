package io.quorate.testgroup;

import static io.quorate.testgroup.Stages.errorOf;
import static io.quorate.testgroup.Stages.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.FeedEvent;
import io.quorate.api.FeedFollower;
import io.quorate.api.FeedPlace;
import io.quorate.api.NodeId;
import io.quorate.api.PlaceGoneException;
import io.quorate.api.Position;
import io.quorate.api.ReadMode;
import io.quorate.api.TypedGroup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class FaultsTest {

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos", "mock"})
    void commandsAreAppliedOnceAndInOrderThroughFaults(String engine) {
        try (var group = Journal.group().engine(engine)) {
            List<String> commands = new ArrayList<>();
            List<CompletionStage<Long>> results = new ArrayList<>();
            List<Consumer<NodeId>> faults = List.of(group::isolate, _ -> group.heal(), group::restart, group::stop);
            for (Consumer<NodeId> fault : faults) {
                NodeId leader = group.leader();
                for (int i = 0; i < 25; i++) {
                    commands.add("c" + commands.size());
                    results.add(group.client().submit(commands.getLast()));
                }
                fault.accept(leader);
            }

            assertThat(results.stream().map(Stages::join))
                    .containsExactlyElementsOf(
                            LongStream.rangeClosed(1, 100).boxed().toList());
            assertThat(group.read(Journal::copy)).isEqualTo(commands);
            assertThat(join(group.client().query(Journal.COUNT))).isEqualTo(100);
        }
    }

    @Test
    void aCommandWhoseResultIsLostIsNotAppliedAgain() throws InterruptedException {
        CountDownLatch isCommitted = new CountDownLatch(1);
        CompletableFuture<Void> mayAnswer = new CompletableFuture<>();
        AtomicReference<Journal> slow = new AtomicReference<>();
        Callable<Journal> states = () -> new Journal(1) {
            @Override
            protected Long execute(String command) {
                if (equals(slow.get())) {
                    isCommitted.countDown();
                    mayAnswer.join();
                }
                return super.execute(command);
            }
        };
        try (var group = Journal.groupOf(states)) {
            NodeId leader = group.leader();
            slow.set(group.read(leader, state -> state));
            try {
                CompletionStage<Long> result = group.client().submit("pay");
                isCommitted.await();
                group.isolate(leader);

                assertThat(join(result)).isEqualTo(1);
                assertThat(group.read(Journal::copy)).containsExactly("pay");
            } finally {
                mayAnswer.complete(null);
            }
        }
    }

    /** With these timeouts, no election happens by itself before the group's patience is over. */
    private static TestGroup<String, Long, Journal> withoutTimeouts(String engine) {
        Map<String, String> timeouts = engine.equals("raft")
                ? Map.of(
                        "heartbeat_interval",
                        "50ms",
                        "election_timeout_min",
                        "40s",
                        "election_timeout_max",
                        "41s",
                        "disk_stall_timeout",
                        "100s")
                : Map.of("heartbeat_interval", "50ms", "election_timeout", "40s");
        return Journal.group().engine(engine, timeouts);
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void onlyAFaultOfTheLeaderChangesIt(String engine) {
        try (var group = withoutTimeouts(engine)) {
            NodeId deposed = group.leader();
            group.isolate(deposed);
            NodeId leader = group.leader();
            group.heal();
            assertThat(group.followers()).hasSize(2).contains(deposed);
            NodeId follower = group.followers().getFirst();
            join(group.client().submit("a"));

            group.isolate(follower);
            join(group.client().submit("b"));
            assertThat(group.read(follower, Journal::copy)).containsExactly("a");
            group.heal();
            assertThat(group.read(follower, Journal::copy)).containsExactly("a", "b");
            group.restart(follower);
            assertThat(group.leader()).isEqualTo(leader);
        }
    }

    @Test
    void aCallWaitsForAMajority() {
        try (var group = Journal.group().outageTimeout(Duration.ofDays(1))) {
            join(group.client().submit("a"));
            group.nodes().forEach(group::stop);
            CompletionStage<Long> pending = group.client().submit("b");
            assertThatThrownBy(group::leader).hasMessageContainingAll("too few replicas", "node 3: stopped");

            group.nodes().forEach(group::restart);

            assertThat(join(pending)).isEqualTo(2);
        }
    }

    @Test
    void withoutAMajorityOnlyLocalQueriesAreServed() {
        try (var group = withoutTimeouts("raft").size(2).outageTimeout(Duration.ZERO)) {
            TypedGroup<String, Long> client = group.client();
            Position written = join(client.submitWithPosition("a")).position();
            group.isolate(group.followers().getFirst());

            assertThat(errorOf(client.submit("lost"))).isInstanceOf(ConsensusError.Timeout.class);
            assertThat(errorOf(client.query(Journal.COUNT))).isInstanceOf(ConsensusError.Timeout.class);
            assertThat(join(client.queryAt(written, Journal.COUNT)).value()).isEqualTo(1);
            ReadMode stale = new ReadMode.Stale(Duration.ofDays(1));
            assertThat(join(client.queryWithPosition(stale, Journal.COUNT)).value())
                    .isEqualTo(1);

            group.heal();
            assertThat(join(client.submit("b"))).isEqualTo(2);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void removedMembersDoNotCountTowardTheMajority(String engine) {
        try (var group = Journal.group().engine(engine).outageTimeout(Duration.ZERO)) {
            NodeId last = group.leader();
            for (NodeId node : group.followers()) {
                join(group.replica(last).replica().admin().remove(node));
                assertThat(group.followers()).doesNotContain(node);
                group.stop(node);
            }
            join(group.client().submit("once hold 1"));

            group.restart(last);
            group.advance(Duration.ofSeconds(1));

            assertThat(group.leader()).isEqualTo(last);
            assertThat(group.read(Journal::copy)).containsExactly("hold@PT1S");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void learnersDoNotCountTowardTheMajority(String engine) {
        try (var group = Journal.group().engine(engine).outageTimeout(Duration.ZERO)) {
            List<NodeId> followers = group.followers();
            join(group.replica(group.leader()).replica().admin().demote(followers.getFirst()));

            group.stop(followers.getLast());

            assertThatThrownBy(group::leader).hasMessageContaining("too few replicas");
            assertThat(errorOf(group.client().submit("lost"))).isInstanceOf(ConsensusError.Timeout.class);
            group.restart(followers.getLast());
            assertThat(join(group.client().submit("a"))).isEqualTo(1);
        }
    }

    @Test
    void aRestartLoadsTheSnapshotIntoANewStateMachine() {
        final class Forgetful extends Journal {
            int executed;

            Forgetful() {
                super(1);
            }

            @Override
            protected Long execute(String command) {
                executed++;
                return super.execute(command);
            }
        }
        try (var group = TestGroup.of(Forgetful::new).engine("raft").size(1)) {
            NodeId node = group.leader();
            join(group.client().submit("a"));

            group.restart(node);
            assertThat(group.<Integer>read(state -> state.executed)).isEqualTo(1);

            group.snapshot(node);
            group.restart(node);
            assertThat(group.read(Journal::copy)).containsExactly("a");
            assertThat(group.<Integer>read(state -> state.executed)).isZero();
        }
    }

    @Test
    void anUpgradeAllowsNewCommandsOnceItIsComplete() {
        try (var group = Journal.group()) {
            for (NodeId node : group.nodes()) {
                assertThat(group.replica(node).replica().versions().allHave(2)).isFalse();
                if (node.value() > 1) {
                    assertThat(errorOf(group.client().submit("new"))).isInstanceOf(ConsensusError.VersionLacking.class);
                }
                group.restart(node, () -> new Journal(2));
                join(group.client().submit("old"));
            }

            assertThat(group.replica(NodeId.of(1)).replica().versions().allHave(2))
                    .isTrue();
            assertThat(join(group.client().submit("new"))).isEqualTo(4);
        }
    }

    @Test
    void theFeedGoesOnWithoutGapsOrRepetitions() throws InterruptedException {
        BlockingQueue<Object> seen = new LinkedBlockingQueue<>();
        try (var group = Journal.group()) {
            group.client().feed(FeedPlace.START).subscribe(new Reader(seen));
            for (NodeId node : group.nodes()) {
                join(group.client().submit("c" + node));
                group.restart(node);
            }
            join(group.client().submit("once hold 1"));
            group.isolate(group.leader());
            group.advance(Duration.ofSeconds(1));

            for (String expected : List.of("c1", "c2", "c3", "once hold 1", "timer")) {
                assertThat(seen.take()).isEqualTo(expected);
            }
        }
        assertThat(seen).singleElement().isInstanceOf(ConsensusException.class);
    }

    @Test
    void aFollowerThatBeginsNowGetsOnlyLaterCommands() throws InterruptedException {
        BlockingQueue<String> seen = new LinkedBlockingQueue<>();
        try (var group = Journal.group()) {
            join(group.client().submit("before"));
            FeedFollower follower = group.client().follow(FeedPlace.NOW, event -> {
                if (event instanceof FeedEvent.Command<String, Long> applied) {
                    seen.add(applied.command());
                }
            });
            join(follower.started());

            for (NodeId node : group.nodes()) {
                join(group.client().submit("c" + node));
                assertThat(seen.take()).isEqualTo("c" + node);
                group.restart(node);
            }
        }
    }

    @Test
    void theFeedEndsWhenNoReplicaHoldsItsPlace() throws InterruptedException {
        BlockingQueue<Object> seen = new LinkedBlockingQueue<>();
        try (var group = Journal.group()) {
            join(group.client().submit("a"));
            for (NodeId node : group.nodes()) {
                group.snapshot(node);
                group.restart(node);
            }

            group.client().feed(FeedPlace.START).subscribe(new Reader(seen));

            assertThat(seen.take()).isInstanceOf(PlaceGoneException.class);
        }
    }

    private record Reader(BlockingQueue<Object> seen) implements Flow.Subscriber<FeedEvent<String, Long>> {
        @Override
        public void onSubscribe(Flow.Subscription subscription) {
            subscription.request(Long.MAX_VALUE);
        }

        @Override
        public void onNext(FeedEvent<String, Long> event) {
            if (event instanceof FeedEvent.Command<String, Long> applied) {
                seen.add(applied.command());
            } else if (event instanceof FeedEvent.Timer) {
                seen.add("timer");
            }
        }

        @Override
        public void onError(Throwable failure) {
            seen.add(failure);
        }

        @Override
        public void onComplete() {
            seen.add("complete");
        }
    }
}
