package io.quorate.it;

import static io.quorate.it.Brittle.FAULTY;
import static io.quorate.it.Brittle.MENDED;
import static io.quorate.it.BrittleGroup.rejectionOf;
import static io.quorate.it.NodeCluster.join;
import static io.quorate.it.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Concern;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.ReadMode;
import io.quorate.api.internal.DurableFiles;
import io.quorate.it.Brittle.Code;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A command that may have succeeded at some member is not rejected, unless an operator says so. */
@Tag("slow")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class AwaitedMemberTest {

    private final CompletableFuture<Void> gate = new CompletableFuture<>();

    @TempDir
    private Path folder;

    private BrittleGroup group;

    @AfterEach
    void closeGroup() {
        gate.complete(null);
        group.close();
    }

    @ParameterizedTest
    @CsvSource({"raft, MEMORY, false", "paxos, SQLITE, true"})
    void whereOneMemberSucceedsTheOthersStop(String engine, Brittle kind, boolean isOnNodes) throws IOException {
        group = new BrittleGroup(folder, engine, kind, isOnNodes);
        group.start(MENDED, 1);
        group.start(FAULTY, 2, 3);
        join(group.submit(1, "a"));
        group.lead(1);

        assertThat(join(group.submit(1, "bad"))).isEqualTo("bad#2");

        group.awaitStop(2, 3);
        group.restart(MENDED, 2, 3);
        group.assertAllHave("a", "bad");
    }

    @Test
    void aLearnerThatSucceedsCountsToo() throws IOException {
        group = new BrittleGroup(folder, "paxos", Brittle.MEMORY);
        group.begin(FAULTY);
        join(group.replica(1).admin().demote(NodeId.of(3)));
        group.stop(3);
        group.submit(1, "bad");
        group.awaitWaitFor(3, 1, 2);

        group.start(MENDED, 3);

        group.awaitStop(1, 2);
        group.restart(MENDED, 1, 2);
        group.assertAllHave("a", "bad");
    }

    /** Node 1 acknowledges a command and is closed. Only then does it fail at the others. */
    private long succeedOnlyAtALeaderThatLeaves(String engine, Brittle kind, boolean takesSnapshot) throws IOException {
        AtomicInteger waiting = new AtomicInteger();
        Code late = step -> {
            if (step.equals("bad")) {
                waiting.incrementAndGet();
                gate.join();
            }
            FAULTY.run(step);
        };
        group = new BrittleGroup(folder, engine, kind);
        group.start(MENDED, 1);
        group.start(late, 2, 3);
        join(group.submit(1, "a"));
        group.lead(1);
        assertThat(join(group.submit(1, "bad"))).isEqualTo("bad#2");
        await("both followers to have the command", () -> waiting.get() == 2);
        if (takesSnapshot) {
            join(group.replica(1).admin().snapshot());
        }
        group.stop(1);
        gate.complete(null);
        return group.awaitWaitFor(1, 2, 3);
    }

    @ParameterizedTest
    @CsvSource({"raft, MEMORY, true", "paxos, MEMORY, false", "raft, ROCKSDB, false"})
    void aCommandThatOnlyAnAbsentLeaderHasAppliedIsKept(String engine, Brittle kind, boolean canStillApply)
            throws IOException {
        long position = succeedOnlyAtALeaderThatLeaves(engine, kind, false);
        Concern concern = group.concern(2, "command-failed").orElseThrow();
        assertThat(concern.problem()).contains("position " + position, "node 1", "UncheckedIO");
        assertThat(concern.command()).contains("cluster reject " + position);
        ReadMode stale = new ReadMode.Stale(Duration.ofHours(1));
        assertThat(join(group.replica(2).read(stale, group.state(2).list()))).containsExactly("a");

        group.start(canStillApply ? MENDED : FAULTY, 1);

        group.awaitStop(2, 3);
        group.restart(MENDED, 1, 2, 3);
        group.assertAllHave("a", "bad");
    }

    @ParameterizedTest
    @CsvSource({"paxos, MEMORY", "raft, SQLITE"})
    void aMemberThatHasStoredWhatTheOperatorRejectedStops(String engine, Brittle kind) throws IOException {
        long position = succeedOnlyAtALeaderThatLeaves(engine, kind, kind == Brittle.MEMORY);
        join(group.replica(3).admin().rejectCommand(position));
        assertThat(join(group.submit(2, "b"))).isEqualTo("b#2");

        group.start(MENDED, 1);

        await("node 1 to stop", () -> group.replica(1).failure().isPresent());
        assertThat(group.replica(1).failure().orElseThrow().message()).contains("replace");
        group.stop(1);
        group.assertAllHave("a", "b");
    }

    /** Returns the result of a command that has failed at nodes 1 and 2, while node 3 is down. */
    private CompletableFuture<String> failWithoutNode3(String engine, Brittle kind, boolean isOnNodes)
            throws IOException {
        // With this limit, the commands behind the failed one fill what the engine hands on.
        Map<String, String> settings = Map.of("apply_ahead_bytes_max", "1KiB");
        group = new BrittleGroup(folder, engine, kind, isOnNodes, each -> each.engine(engine, settings));
        group.begin(FAULTY);
        group.lead(1);
        group.stop(3);
        CompletableFuture<String> result = group.submit(1, "bad");
        group.awaitWaitFor(3, 1, 2);
        return result;
    }

    @ParameterizedTest
    @CsvSource({"raft, MEMORY, false", "paxos, UNVERSIONED, false", "paxos, ROCKSDB, true"})
    void removingTheAbsentMemberEndsTheWaitAlsoUnderLoad(String engine, Brittle kind, boolean isOnNodes)
            throws IOException {
        CompletableFuture<String> bad = failWithoutNode3(engine, kind, isOnNodes);
        List<CompletableFuture<String>> load = IntStream.range(0, 2_000)
                .mapToObj(i -> group.submit(1 + i % 2, "" + i))
                .toList();
        assertThat(bad).isNotDone();

        assertThat(join(group.replica(2).admin().remove(NodeId.of(3))).members())
                .extracting(Member::id)
                .containsExactly(NodeId.of(1), NodeId.of(2));

        rejectionOf(bad);
        load.forEach(NodeCluster::join);
        assertThat(group.listAt(2))
                .hasSize(1 + load.size())
                .doesNotHaveDuplicates()
                .doesNotContain("bad");
    }

    @ParameterizedTest
    @CsvSource({"paxos, MEMORY, false", "raft, SQLITE, true"})
    void theOperatorEndsTheWaitAndTheAbsentMemberSkipsTheCommand(String engine, Brittle kind, boolean isOnNodes)
            throws IOException {
        CompletableFuture<String> bad = failWithoutNode3(engine, kind, isOnNodes);
        long position = group.awaitWaitFor(3, 2);
        CompletableFuture<String> later = group.submit(2, "b");
        assertInvalid(group.replica(2).admin().rejectCommand(position + 1));
        assertThat(bad).isNotDone();

        join(group.replica(2).admin().rejectCommand(position));

        rejectionOf(bad);
        assertThat(join(later)).isEqualTo("b#2");
        join(group.replica(1).admin().rejectCommand(position));
        group.start(MENDED, 3);
        group.assertAllHave("a", "b");
    }

    private static void assertInvalid(CompletionStage<?> operation) {
        assertThatThrownBy(() -> join(operation))
                .cause()
                .isInstanceOfSatisfying(
                        ConsensusException.class,
                        e -> assertThat(e.error()).isInstanceOf(ConsensusError.Invalid.class));
    }

    @Test
    void theOperatorCannotRejectWithAMinority() throws IOException {
        failWithoutNode3("raft", Brittle.MEMORY, false);
        long position = group.awaitWaitFor(3, 1);
        group.stop(2);
        await("node 2 to be missed", () -> group.failedAt(1).awaited().size() == 2);

        assertInvalid(group.replica(1).admin().rejectCommand(position));

        assertThat(group.failedAt(1).rejected()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void aMemberThatReturnsAndSucceedsSavesTheCommand(String engine) throws IOException {
        failWithoutNode3(engine, Brittle.MEMORY, false);

        group.start(MENDED, 3);

        group.awaitStop(1, 2);
        group.restart(MENDED, 1, 2);
        group.assertAllHave("a", "bad");
    }

    @ParameterizedTest
    @CsvSource({"raft, MEMORY, true", "paxos, SQLITE, false"})
    void aReplicaThatHasReportedAFailureDoesNotApplyTheCommandAfterARestart(
            String engine, Brittle kind, boolean isOnNodes) throws IOException {
        failWithoutNode3(engine, kind, isOnNodes);
        List<String> steps = new CopyOnWriteArrayList<>();

        group.restart(steps::add, 1, 2);

        group.awaitWaitFor(3, 1, 2);
        group.start(FAULTY, 3);
        assertThat(join(group.submit(2, "b"))).isEqualTo("b#2");
        group.assertAllHave("a", "b");
        assertThat(steps).contains("b").doesNotContain("bad");
    }

    @ParameterizedTest
    @CsvSource({"raft, 3", "paxos, 1"})
    void aDeploymentThatFailsOnAcknowledgedCommandsStopsAndTheOldCodeBringsAllBack(String engine, int voters)
            throws IOException {
        int[] all = acknowledgeABadCommand(engine, voters);

        group.restart(FAULTY, all);

        // The last replica may not learn what is decided, once the others have stopped.
        await(
                "a stop",
                () -> IntStream.of(all)
                        .anyMatch(id -> group.replica(id).failure().isPresent()));
        assertOldCodeBringsBack(all);
    }

    @ParameterizedTest
    @CsvSource({"paxos, 3", "raft, 1"})
    void afterAKillOfAllSuchADeploymentWaitsAndTheOldCodeBringsAllBack(String engine, int voters) throws IOException {
        int[] all = acknowledgeABadCommand(engine, voters);
        killAll(all);

        group.start(FAULTY, all);

        for (int id : all) {
            await(
                    "node " + id + " to wait",
                    () -> group.failedAt(id).rejected() > 0
                            || group.concern(id, "command-failed").isPresent());
        }
        assertOldCodeBringsBack(all);
    }

    private int[] acknowledgeABadCommand(String engine, int voters) throws IOException {
        group = new BrittleGroup(folder, engine, Brittle.UNVERSIONED);
        group.list(voters);
        group.begin(MENDED);
        join(group.submit(1, "bad"));
        group.assertAllHave("a", "bad");
        return IntStream.rangeClosed(1, voters).toArray();
    }

    /** Leaves the folders of an idle group as they were before its replicas were closed. */
    private void killAll(int... ids) throws IOException {
        for (int id : ids) {
            await(
                    "node " + id + " to leave its files alone",
                    () -> copyIfQuiet(group.folder(id), folder.resolve("copy-" + id)));
        }
        group.stop(ids);
        for (int id : ids) {
            DurableFiles.deleteTree(group.folder(id));
            Files.move(folder.resolve("copy-" + id), group.folder(id));
        }
    }

    /** An idle replica may still prepare a segment or replace a note. No kill leaves a copy from across that. */
    private static boolean copyIfQuiet(Path source, Path copy) {
        try {
            DurableFiles.deleteTree(copy);
            Map<Path, FileTime> before = changeTimes(source);
            for (Path file : before.keySet()) {
                Files.copy(file, copy.resolve(source.relativize(file)));
            }
            return before.equals(changeTimes(source));
        } catch (NoSuchFileException renamed) {
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Each folder comes before its files. */
    private static Map<Path, FileTime> changeTimes(Path root) throws IOException {
        Map<Path, FileTime> times = new TreeMap<>();
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.toList()) {
                times.put(file, Files.getLastModifiedTime(file));
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        return times;
    }

    private void assertOldCodeBringsBack(int... ids) throws IOException {
        for (int id : ids) {
            assertThat(group.failedAt(id).rejected()).isZero();
        }
        group.restart(MENDED, ids);
        assertThat(join(group.submit(1, "b"))).isEqualTo("b#3");
        group.assertAllHave("a", "bad", "b");
    }
}
