package io.quorate.it;

import static io.quorate.it.NodeCluster.join;
import static io.quorate.it.Polling.await;
import static io.quorate.it.Polling.awaitEqualStates;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Codec;
import io.quorate.api.Concern;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.StateComparison;
import io.quorate.api.TypedStateMachine;
import io.quorate.it.ReplicaGroup.Journal;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The comparison of an application's replicas, on real engines. */
@Tag("slow")
class DigestsTest {
    @TempDir
    Path folder;

    /** A version that does not know the command {@code new}. */
    private static Journal oldVersion() {
        return new Journal(Codec.of(
                command -> command.getBytes(StandardCharsets.UTF_8),
                bytes -> new String(bytes, StandardCharsets.UTF_8).replace("new", "reject")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void oldVersionThatRejectsANewCommandStopsUntilItIsReplaced(String engine) throws Exception {
        try (ReplicaGroup group = new ReplicaGroup(folder, engine, "inmemory", UnaryOperator.identity())) {
            group.start(1, 2);
            group.replica(1).found();
            join(group.at(1).submit("a"));
            group.start(3, oldVersion());
            join(group.at(1).submit("new"));

            await(
                    "node 3 to stop",
                    () -> group.replica(3).engine().status().failure().isPresent());
            assertThatThrownBy(() -> join(group.replica(3).read(() -> 0))).hasCauseInstanceOf(ConsensusException.class);
            await("a concern", () -> !group.replica(2).concerns().isEmpty());
            assertThat(group.replica(2).concerns())
                    .extracting(Concern::command)
                    .containsExactly("quorate cluster replace 3");
            assertThat(join(group.at(2).submit("b"))).isEqualTo("3");

            group.stop(3);
            assertThatThrownBy(() -> group.start(3))
                    .isInstanceOfSatisfying(
                            ConsensusException.class,
                            e -> assertThat(e.error()).isInstanceOf(ConsensusError.Diverged.class));

            Files.move(group.folder(3), folder.resolve("diverged"));
            CompletionStage<Membership> replaced = group.replica(1).admin().replace(NodeId.of(3));
            await(
                    "a learner",
                    () -> !group.replica(1)
                            .engine()
                            .status()
                            .membership()
                            .learners()
                            .isEmpty());
            group.start(3);
            join(replaced);
            assertThat(group.commandsAt(3)).containsExactly("a", "new", "b");
            await("equal states", () -> join(group.replica(3).admin().digest()).isEqual());
            await("no concern", () -> group.replica(2).concerns().isEmpty());
        }
    }

    @Test
    void plantedDifferenceIsFoundWhileCommandsAreApplied() throws Exception {
        try (ReplicaGroup group = new ReplicaGroup(folder, "raft", "inmemory", UnaryOperator.identity())) {
            group.start(1, 2, 3);
            join(group.at(1).submit("a"));
            join(group.at(3).read(() -> group.journal(3).commands.set(0, "b")));

            await("the digests of all members", () -> {
                CompletableFuture<StateComparison> result =
                        group.replica(2).admin().digest().toCompletableFuture();
                while (!result.isDone()) {
                    join(group.at(1).submit("c"));
                }
                StateComparison states = result.join();
                // A member that answers late is left out, and has no digest.
                if (states.members().stream().anyMatch(member -> member.digest().isEmpty())) {
                    return false;
                }
                assertThat(states.differing()).containsExactly(NodeId.of(3));
                return true;
            });
            assertThat(group.replica(3).failure()).isEmpty();
        }
    }

    /** Calls a hook in each command and each save. */
    private static final class Hooked extends TypedStateMachine<String, String> {
        volatile Runnable hook;

        Hooked(Runnable hook) {
            super(Codec.STRING, Codec.STRING);
            this.hook = hook;
        }

        @Override
        protected String execute(String command) {
            hook.run();
            return command;
        }

        @Override
        protected void save(DataOutputStream out) {
            hook.run();
        }

        @Override
        protected void load(DataInputStream in) {}
    }

    private ReplicaGroup comparedOnRequest() throws IOException {
        return new ReplicaGroup(folder, "raft", "inmemory", builder -> builder.digestInterval(Duration.ZERO));
    }

    @Test
    void idleStateIsSavedOnTheThreadThatAppliesCommands() throws Exception {
        List<Thread> callers = new CopyOnWriteArrayList<>();
        Hooked state = new Hooked(() -> callers.add(Thread.currentThread()));
        try (ReplicaGroup group = comparedOnRequest()) {
            group.start(1, state);
            group.start(2, new Hooked(() -> {}));
            group.replica(1).found();
            join(group.replica(1).typed(state).submit("a"));
            join(group.replica(1).admin().digest());

            assertThat(callers).hasSizeGreaterThan(1).containsOnly(callers.get(0));
        }
    }

    @Test
    void saveThatHangsInADigestIsAConcernAndKeepsTheReplicaFromStartingAgain() throws Exception {
        CompletableFuture<Void> release = new CompletableFuture<>();
        Hooked state = new Hooked(() -> {});
        try (ReplicaGroup group = comparedOnRequest()) {
            group.start(1, state);
            group.start(2, new Hooked(() -> {}));
            group.replica(1).found();
            join(group.replica(1).typed(state).submit("a"));
            state.hook = release::join;
            group.replica(1).admin().digest();

            await(
                    "a stall",
                    () -> group.replica(1).concerns().stream()
                            .anyMatch(concern -> concern.kind().equals("state-machine-stalled")));
            group.stop(1);
            assertThatThrownBy(() -> group.start(1)).hasMessageContaining("is still in its state machine");
        } finally {
            release.complete(null);
        }
    }

    @Test
    void sleepingGroupIsComparedWithoutWaking() throws Exception {
        try (NodeCluster nodes = new NodeCluster(folder, 3, "inmemory", UnaryOperator.identity())) {
            nodes.add(7, "raft", 1, 2, 3);
            join(nodes.submit(1, 7, "a"));
            nodes.awaitSleep();

            awaitEqualStates(nodes.replica(2, 7));
            for (int id = 1; id <= 3; id++) {
                assertThat(nodes.node(id).status().asleep()).isOne();
            }
        }
    }
}
