package io.quorate.it;

import static io.quorate.it.NodeCluster.join;
import static io.quorate.it.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.api.CommandFailedException;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.MemberVersions;
import io.quorate.api.NodeId;
import io.quorate.api.TypedReplica;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A new version of a state machine reaches real replicas one at a time. */
@Tag("slow")
class RolloutTest {
    @TempDir
    Path folder;

    private final Map<Integer, Holds> holds = new TreeMap<>();
    private ReplicaGroup group;

    @AfterEach
    void close() {
        group.close();
    }

    private void create(String engine, int version) throws IOException {
        group = new ReplicaGroup(folder, engine, "inmemory", builder -> builder);
        List.of(1, 2, 3).forEach(id -> start(id, version));
        submit(1, "old");
    }

    private void start(int id, int version) {
        holds.put(id, new Holds(version));
        group.start(id, holds.get(id));
    }

    private void restart(int id, int version) {
        group.stop(id);
        start(id, version);
    }

    private String submit(int id, String command) {
        return join(group.replica(id).typed(holds.get(id)).submit(command));
    }

    private MemberVersions versionsAt(int id) {
        return group.replica(id).versions();
    }

    private static void lacksAtNode3(Throwable failure) {
        ConsensusError error = ((ConsensusException) failure.getCause()).error();
        assertThat(((ConsensusError.VersionLacking) error).members()).contains(NodeId.of(3));
    }

    @ParameterizedTest
    @CsvSource({"raft, 0", "paxos, 1"})
    void aCommandIsRefusedUntilAllHaveItsVersionAndThenStopsAnOldReplica(String engine, int old) throws IOException {
        create(engine, old);
        restart(1, 2);
        restart(2, 2);
        assertThatThrownBy(() -> submit(1, "new")).satisfies(RolloutTest::lacksAtNode3);

        restart(3, 2);
        await("all to have version 2", () -> versionsAt(1).allHave(2));
        restart(3, 1);
        assertThat(submit(3, "old")).isEqualTo("old");
        await("the rollback", () -> versionsAt(2).lacking(2).equals(List.of(NodeId.of(3))));
        assertThatThrownBy(() -> submit(2, "new")).satisfies(RolloutTest::lacksAtNode3);

        restart(3, 2);
        assertThat(submit(3, "new")).isEqualTo("true");
        restart(3, 1);
        await("node 3 to stop", () -> group.replica(3).failure().isPresent());
        assertThat(group.replica(3).failure().orElseThrow().message()).contains("requires version 2");
        assertThat(submit(1, "new")).isEqualTo("true");

        restart(3, 2);
        assertThat(join(group.replica(3).read(holds.get(3)::names))).containsExactly("new", "new");
    }

    @ParameterizedTest
    @CsvSource({"raft, 0", "paxos, 1"})
    void aNewCommandThatAnOldReplicaSubmitsTakesEffectNowhereNorInAReplay(String engine, int old) throws IOException {
        create(engine, old);
        restart(1, 2);

        assertThatThrownBy(() -> submit(3, "new")).hasCauseInstanceOf(CommandFailedException.class);
        assertThat(join(group.replica(1).read(holds.get(1)::names))).isEmpty();

        restart(2, 2);
        restart(3, 2);
        assertThat(submit(3, "new")).isEqualTo("true");
        for (int id : List.of(1, 2, 3)) {
            assertThat(join(group.replica(id).read(holds.get(id)::names))).containsExactly("new");
        }
    }

    @Test
    void aReplicaThatDropsItsVersionStopsInsteadOfMissingATimer() throws IOException {
        create("raft", 1);
        restart(3, 0);
        assertThat(submit(1, "hold a 3600000")).isEqualTo("true");
        await("node 3 to stop", () -> group.replica(3).failure().isPresent());
        assertThat(group.replica(3).failure().orElseThrow().message()).contains("requires version 1");

        restart(3, 1);
        assertThat(submit(3, "release a")).isEqualTo("true");
    }

    @Test
    void anAnnouncementOutlastsItsMemberAndARestartOfTheOthers() throws IOException {
        create("raft", 2);
        await("all to have version 2", () -> versionsAt(1).allHave(2));
        List.of(3, 2, 1).forEach(group::stop);
        List.of(1, 2).forEach(id -> start(id, 2));

        assertThat(submit(1, "new")).isEqualTo("true");
        assertThat(versionsAt(1).allHave(2)).isTrue();
    }

    @Test
    void noTimerIsSetAndNothingIsRecordedWhileAMemberIsUnheard() throws IOException {
        create("raft", 0);
        List.of(3, 2, 1).forEach(group::stop);
        List.of(1, 2).forEach(id -> start(id, 2));

        assertThatThrownBy(() -> submit(1, "hold a 0")).satisfies(RolloutTest::lacksAtNode3);
        assertThatThrownBy(() -> submit(1, "new")).satisfies(RolloutTest::lacksAtNode3);
        assertThat(submit(2, "old")).isEqualTo("old");
        assertThat(versionsAt(2).inUse()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"raft", "paxos"})
    void aCommandThatMaySetATimerIsRefusedUntilItsTimerWouldFire(String engine) throws IOException {
        create(engine, 0);
        restart(1, 1);
        TypedReplica<String, String> upgraded = group.replica(1).typed(holds.get(1));
        List<CompletionStage<String>> refused = IntStream.range(0, 50)
                .mapToObj(i -> upgraded.submit("hold a 0"))
                .toList();
        assertThat(submit(1, "old")).isEqualTo("old");
        for (CompletionStage<String> result : refused) {
            assertThatThrownBy(() -> join(result)).satisfies(RolloutTest::lacksAtNode3);
        }

        restart(2, 1);
        restart(3, 1);
        assertThat(submit(3, "hold b 0")).isEqualTo("true");
        await("the timer", () -> holds.get(1).names().equals(List.of("b")));
    }

    @Test
    void aSnapshotNamesItsWriterAndIsRefusedOnceItsVersionIsInUse() throws IOException {
        create("raft", 2);
        join(group.replica(1).read(() -> 0));
        join(group.replica(1).engine().snapshot());
        restart(1, 1);
        assertThat(holds.get(1).loadedVersion).isEqualTo(2);

        restart(1, 2);
        submit(1, "new");
        join(group.replica(1).read(() -> 0));
        join(group.replica(1).engine().snapshot());
        assertThatThrownBy(() -> restart(1, 1)).hasMessageContaining("requires version 2");
        start(1, 2);
        assertThat(holds.get(1).names()).containsExactly("new");
    }

    @Test
    void aCallerAtAnyReplicaGetsTheStackTraceOfAnException() throws IOException {
        create("raft", 0);
        for (int id : List.of(1, 2, 3)) {
            // The cause is missing at a replica that lags, so this waits until it does not.
            await("a cause at node " + id, () -> {
                Throwable failure = catchThrowable(() -> submit(id, "x" + id)).getCause();
                assertThat(failure).isInstanceOf(CommandFailedException.class);
                return failure.getCause() != null
                        && failure.getCause().getStackTrace()[0].getClassName().equals(Holds.class.getName());
            });
        }
    }
}
