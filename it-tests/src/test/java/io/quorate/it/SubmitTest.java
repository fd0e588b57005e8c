package io.quorate.it;

import static io.quorate.it.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.CommandFailedException;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.NodeId;
import io.quorate.api.Positioned;
import io.quorate.api.ReadMode;
import io.quorate.api.ReplicaBuilder;
import io.quorate.api.SubmitLimits;
import io.quorate.api.TypedReplica;
import io.quorate.it.ReplicaGroup.Journal;
import io.quorate.runtime.generation.EngineChange;
import io.quorate.runtime.generation.SwitchableEngine;
import io.quorate.runtime.generation.SwitchableEngineFactory;
import io.quorate.support.Burst;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@link Replica#submit} with real engines, transports and files. */
@Tag("slow")
class SubmitTest {

    @TempDir
    Path folder;

    private ReplicaGroup group;

    @AfterEach
    void close() {
        group.close();
    }

    private void create(UnaryOperator<ReplicaBuilder> options) throws IOException {
        group = new ReplicaGroup(folder, "raft", "inmemory", options);
    }

    private static <T> T join(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    private static ConsensusException failureOf(CompletionStage<?> stage) {
        Throwable failure = join(stage.handle((result, thrown) -> thrown));
        assertThat(failure).as("the failure").isNotNull();
        return (ConsensusException) (failure instanceof CompletionException ? failure.getCause() : failure);
    }

    /** Returns the leader. A follower may name it before its own status does, and until then it refuses proposals. */
    private int proposeAtLeader(String command) {
        AtomicInteger leader = new AtomicInteger();
        await("a leader that knows it", () -> {
            leader.set(group.replica(1)
                    .engine()
                    .status()
                    .leader()
                    .map(NodeId::value)
                    .orElse(1));
            return group.replica(leader.get()).engine().status().leading();
        });
        join(group.replica(leader.get()).propose(Bytes.utf8(command))).orElseThrow();
        return leader.get();
    }

    private List<CompletionStage<String>> submitMany(int id, String prefix) {
        return IntStream.range(0, 200)
                .mapToObj(i -> group.at(id).submit(prefix + id + "-" + i))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"raft,grpc", "raft,thrift", "paxos,grpc", "paxos,thrift", "paxos,inmemory", "mock,inmemory", "mock,grpc"
    })
    void everyReplicaAcceptsCommandsFromItsStart(String engine, String transport) throws IOException {
        group = new ReplicaGroup(folder, engine, transport, builder -> builder);
        List<CompletionStage<String>> results = new ArrayList<>();
        for (int id = 1; id <= 3; id++) {
            group.start(id);
            results.addAll(submitMany(id, ""));
        }

        assertThat(results.stream().map(SubmitTest::join).map(Integer::valueOf).sorted())
                .containsExactlyElementsOf(IntStream.rangeClosed(1, 600).boxed().toList());
    }

    /** The follower takes a position from its own outcome, but the result from the leader's. */
    @Test
    void aFollowerWithoutRoomForItsOwnResultsStillTellsTheirPositions() throws IOException {
        create(builder -> builder);
        ReplicaGroup.Journal wordy = new ReplicaGroup.Journal() {
            @Override
            protected String execute(String command) {
                return super.execute(command) + " ".repeat(9 << 20);
            }
        };
        group.start(1, 2);
        group.start(3, wordy);
        NodeCluster.lead(group.replica(1), 1);
        TypedReplica<String, String> follower = group.replica(3).typed(wordy);

        List<CompletionStage<Positioned<String>>> calls = IntStream.range(0, 12)
                .mapToObj(i -> follower.submitWithPosition("c" + i))
                .toList();

        List<Positioned<String>> results = calls.stream().map(SubmitTest::join).toList();
        assertThat(results.stream().map(result -> Integer.valueOf(result.value().strip())))
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.rangeClosed(1, 12).boxed().toList());
        assertThat(results.stream().map(Positioned::position)).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @CsvSource({"raft,grpc", "paxos,thrift"})
    void theCommandsOfAThreadKeepTheirOrderAcrossACrashOfTheLeader(String engine, String transport) throws Exception {
        group = new ReplicaGroup(folder, engine, transport, builder -> builder);
        group.start(1, 2, 3);
        int leader = group.leader();
        int follower = leader % 3 + 1;
        join(group.at(follower).submit("0"));

        List<CompletionStage<String>> results = new ArrayList<>();
        for (int i = 1; i < 20_000; i++) {
            results.add(group.at(follower).submit(Integer.toString(i)));
            if (i > 2_000) {
                join(results.get(i - 2_000));
            }
            if (i == 10_000) {
                group.replica(leader).engine().close();
            }
        }
        results.forEach(SubmitTest::join);

        assertThat(group.commandsAt(follower).stream().map(Integer::valueOf).toList())
                .hasSize(20_000)
                .isSorted();
    }

    @Test
    void commandsAndReadsSurviveANewLeaderAndANewEngine() throws Exception {
        create(builder -> builder.engineFactory(new SwitchableEngineFactory()));
        group.start(1, 2, 3);
        int first = group.leader();
        int follower = first % 3 + 1;
        join(group.at(follower).submit("first"));

        List<CompletionStage<String>> results = new ArrayList<>(submitMany(follower, "a"));
        CompletionStage<?> change =
                ((SwitchableEngine) group.replica(first).engine()).changeEngine(EngineChange.to("paxos"));
        results.addAll(submitMany(follower, "b"));
        join(change);
        results.forEach(SubmitTest::join);
        int second = group.leader();
        int other = second % 3 + 1;
        results.addAll(submitMany(other, "c"));
        // Closing the engine alone is a crash for the others: there is no transfer of leadership.
        group.replica(second).engine().close();

        assertThat(group.commandsAt(other)).contains("first");
        results.forEach(SubmitTest::join);
        assertThat(group.commandsAt(other)).hasSize(601).doesNotHaveDuplicates();
    }

    @Test
    void eachCommandOfABurstGetsItsOwnResultThoughTheyNeedManyEnvelopes() throws Exception {
        create(builder -> builder);
        group.start(1, 2, 3);
        int follower = group.leader() % 3 + 1;
        List<String> commands = IntStream.range(0, 300)
                .mapToObj(i -> i + "x".repeat(i % 50 == 0 ? 300_000 : 3_000))
                .toList();
        List<CompletionStage<String>> results = new ArrayList<>();

        Burst.run(() -> commands.forEach(each -> results.add(group.at(follower).submit(each))));

        results.forEach(SubmitTest::join);
        List<String> applied = group.commandsAt(follower);
        assertThat(applied.size()).isEqualTo(commands.size());
        assertThat(IntStream.range(0, commands.size()))
                .allMatch(i ->
                        applied.get(Integer.parseInt(join(results.get(i))) - 1).equals(commands.get(i)));
    }

    @Test
    void aCallerThatBlocksWithinABurstGetsItsResult() throws IOException {
        create(builder -> builder);
        group.start(1, 2, 3);

        Burst.run(() -> assertThat(group.at(1).submit("a"))
                .succeedsWithin(Duration.ofSeconds(60))
                .isEqualTo("1"));
    }

    @Test
    void aCallerThatBlocksAfterALongBurstGetsItsResultsAtEveryReplica() throws IOException {
        create(builder -> builder);
        group.start(1, 2, 3);
        for (int id = 1; id <= 3; id++) {
            var replica = group.at(id);
            join(replica.submit("opens the session"));

            Burst.run(() -> assertThat(IntStream.range(0, 200)
                            .mapToObj(i -> replica.submit("a"))
                            .toList())
                    .allSatisfy(result -> assertThat(result).succeedsWithin(Duration.ofSeconds(60))));
        }
    }

    @Test
    void aKeyKeepsItsResultAtEveryReplicaAndOverRestarts() throws IOException {
        create(builder -> builder);
        group.start(1, 2, 3);
        assertThat(join(group.at(1).submit("k", "pay"))).isEqualTo("1");
        assertThat(join(group.at(2).submit("k", "pay"))).isEqualTo("1");
        assertThat(failureOf(group.at(3).submit("k", "other")).error()).isInstanceOf(ConsensusError.Invalid.class);
        for (int id = 1; id <= 3; id++) {
            group.commandsAt(id);
            join(group.replica(id).engine().snapshot());
        }
        IntStream.rangeClosed(1, 3).forEach(group::stop);

        group.start(2, 3);

        assertThat(join(group.at(3).submit("k", "pay"))).isEqualTo("1");
        assertThat(group.commandsAt(2)).containsExactly("pay");
    }

    @Test
    void badInputIsRefusedAndStopsNothing() throws Exception {
        create(builder -> builder.limits(
                SubmitLimits.DEFAULT.withTimeout(Duration.ofSeconds(60)).withKeys(Duration.ofHours(1), 1)));
        group.start(1, 2, 3);
        int follower = group.leader() % 3 + 1;
        TypedReplica<String, String> replica = group.at(follower);

        assertThat(failureOf(replica.submit("", "a"))).hasMessageContaining("1 to 255 bytes, not 0");
        assertThat(failureOf(replica.submit("k".repeat(256), "a"))).hasMessageContaining("not 256");
        assertThat(failureOf(replica.submit("x".repeat(4 << 20))).error()).isInstanceOf(ConsensusError.TooLarge.class);
        assertThatThrownBy(() -> join(replica.submit("reject")))
                .cause()
                .isInstanceOf(CommandFailedException.class)
                .hasMessage("rejected on purpose");
        assertThat(join(replica.submit("é".repeat(127), "a"))).isEqualTo("1");
        assertThat(failureOf(replica.submit("second key", "b")).error()).isInstanceOf(ConsensusError.Overloaded.class);
        assertThat(join(replica.submit("large")).length())
                .as("a result larger than an envelope")
                .isEqualTo(9 << 20);
        assertThat(group.commandsAt(follower)).containsExactly("a", "large");
    }

    @Test
    void withoutAMajorityRequestsTimeOutAndClosingEndsThem() throws IOException {
        create(builder -> builder.limits(SubmitLimits.DEFAULT.withTimeout(Duration.ofMillis(200))));
        group.start(1);
        TypedReplica<String, String> replica = group.at(1);

        assertThat(failureOf(replica.submit("a")).error()).isInstanceOf(ConsensusError.Timeout.class);
        assertThat(failureOf(replica.read(() -> 0)).error()).isInstanceOf(ConsensusError.NotLeader.class);
        CompletionStage<String> pending = replica.submit("b");
        replica.close();
        assertThat(pending.toCompletableFuture()).isCompletedExceptionally();
        assertThat(failureOf(replica.submit("c")).error()).isInstanceOf(ConsensusError.Closed.class);
    }

    @ParameterizedTest
    @CsvSource({"raft", "paxos"})
    void aCommandThatIsCancelledWithoutALeaderIsNeverApplied(String engine) throws IOException {
        group = new ReplicaGroup(folder, engine, "inmemory", builder -> builder);
        group.start(1);
        CompletionStage<String> cancelled = group.at(1).submit("cancelled");
        CompletionStage<String> awaited = group.at(1).submit("awaited");

        cancelled.toCompletableFuture().cancel(false);
        group.start(2, 3);

        join(awaited);
        assertThat(group.commandsAt(1)).containsExactly("awaited");
    }

    @Test
    void aGroupThatBeganWithAMajorityTakesCommands() throws IOException {
        create(builder -> builder);
        group.start(1, 2);
        group.replica(1).found();

        assertThat(join(group.at(1).submit("a"))).isEqualTo("1");
    }

    @Test
    void theFirstSubmitOfAnOlderGroupWaitsForEveryMember() throws Exception {
        create(builder -> builder.limits(SubmitLimits.DEFAULT.withTimeout(Duration.ofSeconds(1))));
        group.start(1, 2);
        group.replica(1).found();
        int leader = proposeAtLeader("old");
        assertThat(group.replica(leader).writeProblem()).as("before any submit").isEmpty();

        // Every attempt must fail. On a slow machine, one may time out before it learns why.
        await(
                "the refusal",
                () -> String.valueOf(failureOf(group.at(leader).submit("a")).getCause())
                        .contains("node 3 does not answer"));
        assertThat(group.replica(leader).writeProblem()).get().asString().contains("node 3");

        group.start(3);
        await(
                "the first submit",
                () -> join(group.at(leader).submit("k", "b").handle((result, failure) -> failure == null)));
        assertThat(group.journal(leader).commands).containsExactly("old", "b");
        assertThat(group.replica(leader).writeProblem()).isEmpty();
    }

    @Test
    void aStateThatSurvivesWithoutItsSessionsIsRefused() throws IOException {
        create(builder -> builder);
        group.start(1, 2, 3);
        join(group.at(1).submit("a"));
        group.commandsAt(1);
        group.stop(1);

        assertThatThrownBy(() -> group.start(1, group.journal(1))).hasMessageContaining("DurableStateMachine");

        group.start(1);
        assertThat(group.commandsAt(1)).containsExactly("a");
    }

    @Test
    void aPeerWhoseStateWouldLoseItsSessionsPreventsTheFirstSubmit() throws Exception {
        create(builder -> builder.limits(SubmitLimits.DEFAULT.withTimeout(Duration.ofSeconds(1))));
        group.start(1, 2, 3);
        proposeAtLeader("old");
        await("node 1 to apply", () -> group.journal(1).lastApplied() > 0);
        group.stop(1);
        group.start(1, group.journal(1));

        assertThat(failureOf(group.at(1).submit("a")).error()).isInstanceOf(ConsensusError.Invalid.class);
        await(
                "the refusal",
                () -> String.valueOf(failureOf(group.at(2).submit("b")).getCause())
                        .contains("the state of node 1"));
    }

    @Test
    void bytesThatATypedStateCannotDecodeNeverReachTheLog() throws IOException {
        create(builder -> builder);
        group.start(1, new Journal(Codec.text(text -> "" + Long.parseLong(text))));

        assertThat(failureOf(group.replica(1).submit(Bytes.utf8("add 1"))).error())
                .isInstanceOf(ConsensusError.Invalid.class);
        assertThat(join(group.replica(1).propose(Bytes.utf8("add 1"))))
                .asString()
                .contains("cannot decode");
    }

    @Test
    void aStaleReadIsRefusedAtOnce() throws IOException {
        create(builder -> builder.limits(SubmitLimits.DEFAULT.withTimeout(Duration.ofHours(1))));
        group.start(1);

        assertThat(failureOf(group.replica(1).read(new ReadMode.Stale(Duration.ofMillis(100)), () -> 0))
                        .error())
                .isInstanceOf(ConsensusError.NotLeader.class);
    }

    @Test
    void aDamagedLogIsRepairedFromPeersAtTheStart() throws IOException {
        create(builder -> builder);
        group.start(1, 2, 3);
        join(group.at(1).submit("precious command"));
        submitMany(1, "").forEach(SubmitTest::join);
        List<String> commands = group.commandsAt(3);
        group.stop(3);
        assertThat(FileDamage.overwrite(group.folder(3), "precious command")).isPositive();

        group.start(3);

        assertThat(group.commandsAt(3)).isEqualTo(commands);
    }
}
