package io.quorate.it;

import static io.quorate.it.Brittle.FAULTY;
import static io.quorate.it.Brittle.withoutSnapshots;
import static io.quorate.it.BrittleGroup.rejectionOf;
import static io.quorate.it.NodeCluster.join;
import static io.quorate.it.Polling.await;
import static io.quorate.it.Polling.awaitEqualStates;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.CommandFailedException;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.FailedCommands;
import io.quorate.api.ProposalResult;
import io.quorate.api.ReadMode;
import io.quorate.api.Replica;
import io.quorate.api.internal.FutureFailure;
import io.quorate.client.RemoteClient;
import io.quorate.client.RemoteGroup;
import io.quorate.process.UnusedPorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A group rejects a command or a timer that fails at every member, and goes on. */
@Tag("slow")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FailedCommandTest {

    private record Failure(String command, Class<? extends Throwable> type) {}

    private static final List<Failure> FAILURES = List.of(
            new Failure("deep", StackOverflowError.class),
            new Failure("huge", OutOfMemoryError.class),
            new Failure("bad", UncheckedIOException.class),
            new Failure("interrupted", InterruptedException.class),
            new Failure("garbled", IllegalArgumentException.class),
            new Failure("unspeakable", LinkageError.class));

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({
        "raft, MEMORY, false, 3",
        "paxos, UNVERSIONED, true, 3",
        "paxos, MEMORY, false, 1",
        "paxos, SQLITE, false, 3",
        "raft, ROCKSDB, true, 3"
    })
    void eachKindOfFailureIsUndoneAndRejectedBeforeAndAfterASnapshot(
            String engine, Brittle kind, boolean isOnNodes, int voters) throws IOException {
        AtomicBoolean canSave = new AtomicBoolean();
        try (BrittleGroup group = new BrittleGroup(folder, engine, kind, isOnNodes)) {
            group.list(voters);
            group.begin(step -> (canSave.get() ? FAULTY : withoutSnapshots(FAULTY)).run(step));
            List<String> expected = new ArrayList<>(List.of("a"));
            for (int round = 0; round < 2; round++) {
                for (Failure failure : FAILURES) {
                    int id = 1 + expected.size() % voters;
                    String command = failure.command + " " + round;
                    CommandFailedException first = rejectionOf(group.at(id).submit(command, command));
                    assertThat(first.type()).isEqualTo(failure.type.getName());
                    assertThat(first).cause().isInstanceOf(failure.type);

                    CommandFailedException again =
                            rejectionOf(group.at(id % voters + 1).submit(command, command));
                    assertThat(again.type()).isEqualTo(first.type());
                    assertThat(again).hasMessage(first.getMessage());

                    expected.add("after " + command);
                    assertThat(join(group.submit(id, "after " + command))).endsWith("#" + expected.size());
                }
                group.assertAllHave(expected.toArray(String[]::new));
                canSave.set(true);
                for (int id = 1; id <= voters; id++) {
                    assertThat(group.failedAt(id).rejected()).isEqualTo((round + 1L) * FAILURES.size());
                    join(group.replica(id).admin().snapshot());
                }
            }
            awaitEqualStates(group.replica(1));
        }
    }

    @ParameterizedTest
    @CsvSource({"paxos, MEMORY", "raft, SQLITE", "paxos, ROCKSDB"})
    void theOtherCommandsOfABatchAreAppliedOnceAndReadersSeeNoUndoing(String engine, Brittle kind) throws IOException {
        CompletableFuture<Void> gate = new CompletableFuture<>();
        try (BrittleGroup group = new BrittleGroup(folder, engine, kind)) {
            group.begin(step -> {
                if (step.equals("gate")) {
                    gate.join();
                }
                FAULTY.run(step);
            });
            List<String> good = List.of("a", "gate", "b", "c", "d", "e");
            ReadMode stale = new ReadMode.Stale(Duration.ofHours(1));
            List<CompletableFuture<Void>> readers = List.of(
                    readUntil(good, group, 1, stale),
                    readUntil(good, group, 2, stale),
                    readUntil(good, group, 3, ReadMode.LINEARIZABLE));
            Map<String, CompletableFuture<String>> results = new LinkedHashMap<>();
            try {
                Replica first = group.replica(1);
                for (String command : "gate b c bad|ghost d deep unspeakable e".split(" ", -1)) {
                    long before = first.engine().status().decided();
                    results.put(command, group.submit(1, command));
                    await("the decision", () -> first.engine().status().decided() > before);
                }
            } finally {
                gate.complete(null);
            }

            results.forEach((command, result) -> {
                if (good.contains(command)) {
                    assertThat(join(result)).endsWith("#" + (good.indexOf(command) + 1));
                } else {
                    rejectionOf(result);
                }
            });
            readers.forEach(NodeCluster::join);
            // The timer of a rejected command would fire no later than this one.
            join(group.submit(2, "f|tick"));
            await("the timer", () -> group.listAt(1).contains("tick"));
            group.assertAllHave("a", "gate", "b", "c", "d", "e", "f|tick", "tick");
        }
    }

    /** Each read must give a beginning of the list, and no shorter one than the read before. */
    private static CompletableFuture<Void> readUntil(List<String> all, BrittleGroup group, int id, ReadMode mode) {
        Replica replica = group.replica(id);
        Supplier<List<String>> query = group.state(id).list();
        return CompletableFuture.runAsync(
                () -> {
                    for (int seen = 0; seen < all.size(); ) {
                        List<String> list = join(replica.read(mode, query));
                        assertThat(list).hasSizeBetween(seen, all.size());
                        seen = list.size();
                        assertThat(list).isEqualTo(all.subList(0, seen));
                    }
                },
                reader -> new Thread(reader, "reader-" + id).start());
    }

    @ParameterizedTest
    @CsvSource({"raft, MEMORY, true", "paxos, MEMORY, false", "raft, SQLITE, false"})
    void timersThatFailAreUndoneAndTheOthersThatAreDueWithThemFire(String engine, Brittle kind, boolean isOnNodes)
            throws IOException {
        try (BrittleGroup group = new BrittleGroup(folder, engine, kind, isOnNodes)) {
            group.begin(withoutSnapshots(FAULTY));
            String command = "set|alarm|bad timer|chime|deep timer|tick";

            join(group.submit(2, command));

            await("the last timer", () -> group.listAt(1).contains("tick"));
            join(group.submit(3, "b"));
            group.assertAllHave("a", command, "alarm", "chime", "tick", "b");
            assertThat(group.failedAt(3).rejected()).isEqualTo(2);

            group.restart(Brittle.MENDED, 1, 2, 3);
            join(group.submit(3, "c"));
            group.assertAllHave("a", command, "alarm", "chime", "tick", "b", "c");
        }
    }

    @Test
    void aProposalIsRejectedAndTheLogAndAConcernNameIt() throws IOException {
        try (BrittleGroup group = new BrittleGroup(folder, "raft", Brittle.UNVERSIONED);
                LogLines log = new LogLines("io.quorate")) {
            group.begin(FAULTY);
            group.lead(1);
            assertThat(group.failedAt(1)).isEqualTo(FailedCommands.NONE);

            ProposalResult.Decided decided =
                    join(group.replica(1).propose(Bytes.utf8("bad proposal"))).orElseThrow();

            assertThatThrownBy(() -> group.state(1).machine().decodeResult(decided.result()))
                    .isInstanceOf(CommandFailedException.class)
                    .hasMessage("bad proposal");
            group.assertAllHave("a");
            String type = UncheckedIOException.class.getName();
            String position = "position " + decided.position();
            for (int id = 1; id <= 3; id++) {
                assertThat(group.failedAt(id).lastRejected())
                        .contains(new FailedCommands.Failure(decided.position(), type, "bad proposal"));
                assertThat(group.failedAt(id).pending()).isEmpty();
                assertThat(group.concern(id, "command-failed")).isEmpty();
                assertThat(group.concern(id, "command-rejected").orElseThrow().message())
                        .contains(position, type);
            }
            assertThat(log.all())
                    .anySatisfy(line -> assertThat(line.text()).contains("reject", position, type))
                    .anySatisfy(line -> assertThat(line.text()).contains("Brittle.java"));
        }
    }

    @Test
    void aRemoteClientGetsTheRejectionAlsoWhenItRepeatsTheCommand() throws IOException {
        List<String> ports =
                UnusedPorts.find(3).stream().map(port -> "127.0.0.1:" + port).toList();
        Iterator<String> unused = ports.iterator();
        try (BrittleGroup group = new BrittleGroup(
                folder, "paxos", Brittle.MEMORY, false, builder -> builder.clientPort(unused.next()))) {
            group.begin(FAULTY);
            try (RemoteClient client =
                    RemoteClient.builder(ports).timeout(NodeCluster.PATIENCE).connect()) {
                RemoteGroup<String, String> remote = client.typed(Codec.STRING, Codec.STRING);
                for (Failure failure : FAILURES) {
                    for (int i = 0; i < 2; i++) {
                        assertThat(rejectionOf(remote.submit(failure.command, failure.command))
                                        .type())
                                .isEqualTo(failure.type.getName());
                    }
                }
                CompletionStage<String> bad = remote.submit("bad without a key");
                assertThat(join(remote.submit("b"))).isEqualTo("b#2");
                assertThat(rejectionOf(bad)).hasMessage("bad without a key");
            }
            group.assertAllHave("a", "b");
            assertThat(group.failedAt(1).rejected()).isEqualTo(FAILURES.size() + 1);
        }
    }

    @Test
    void commandsThatSucceedOrThrowAnOrdinaryExceptionRunOnceAndLoadNothing() throws IOException {
        List<String> steps = new CopyOnWriteArrayList<>();
        try (BrittleGroup group = new BrittleGroup(folder, "raft", Brittle.MEMORY)) {
            group.list(1);
            group.begin(step -> {
                steps.add(step);
                if (step.equals("no")) {
                    throw new IllegalStateException();
                }
            });
            steps.clear();

            rejectionOf(group.submit(1, "no"));
            join(group.submit(1, "b"));

            assertThat(steps).filteredOn(step -> !step.contains("code:")).containsExactly("no", "b");
            assertThat(group.failedAt(1)).isEqualTo(FailedCommands.NONE);
        }
    }

    @ParameterizedTest
    @CsvSource({"paxos, MEMORY", "raft, SQLITE"})
    void theOperatorCanRejectACommandThatFillsEveryDisk(String engine, Brittle kind) throws IOException {
        try (BrittleGroup group = new BrittleGroup(folder, engine, kind)) {
            group.begin(step -> {
                if (step.equals("endless")) {
                    throw new UncheckedIOException(new IOException("No space left on device"));
                }
            });
            CompletableFuture<String> result = group.submit(1, "endless");
            await("the wait", () -> group.failedAt(2).pending().isPresent());
            long position = group.failedAt(2).pending().orElseThrow().position();

            join(group.replica(2).admin().rejectCommand(position));

            assertThat(rejectionOf(result)).hasMessageContaining("No space");
            join(group.submit(3, "b"));
            group.assertAllHave("a", "b");
        }
    }

    @ParameterizedTest
    @CsvSource({"raft, MEMORY", "paxos, SQLITE"})
    void aWaitForDiskSpaceShowsUntilItsCommandHasSucceeded(String engine, Brittle kind) throws IOException {
        AtomicInteger attempts = new AtomicInteger();
        AtomicBoolean mayEnd = new AtomicBoolean();
        try (BrittleGroup group = new BrittleGroup(folder, engine, kind)) {
            group.list(1);
            group.begin(step -> {
                if (step.equals("b")) {
                    if (attempts.incrementAndGet() == 1) {
                        throw new UncheckedIOException(new IOException("No space left on device"));
                    }
                    await("the end of the second attempt", mayEnd::get);
                }
            });
            CompletableFuture<String> result = group.submit(1, "b");
            await("the second attempt", () -> attempts.get() == 2);

            FailedCommands during = group.failedAt(1);
            mayEnd.set(true);

            assertThat(during.pending()).isPresent();
            assertThat(join(result)).isEqualTo("b#2");
            await("the end of the wait", () -> group.failedAt(1).equals(FailedCommands.NONE));
            assertThat(group.concern(1, "command-failed")).isEmpty();
        }
    }

    /** The space returns at node 1's second attempt, just after the others have failed again. */
    @ParameterizedTest
    @CsvSource({"raft, MEMORY", "paxos, SQLITE"})
    void aCommandWaitsWhileAllDisksAreFullAndThenSucceedsEverywhere(String engine, Brittle kind) throws IOException {
        AtomicBoolean isFull = new AtomicBoolean(true);
        AtomicBoolean hasSeenConcern = new AtomicBoolean();
        AtomicInteger ofFirst = new AtomicInteger();
        AtomicInteger ofOthers = new AtomicInteger();
        UncheckedIOException full = new UncheckedIOException(new IOException("No space left on device"));
        try (BrittleGroup group = new BrittleGroup(folder, engine, kind)) {
            group.start(
                    step -> {
                        if (step.equals("b")) {
                            if (ofFirst.incrementAndGet() == 1) {
                                throw full;
                            }
                            await("further attempts", () -> hasSeenConcern.get() && ofOthers.get() >= 4);
                            isFull.set(false);
                        }
                    },
                    1);
            group.start(
                    step -> {
                        if (step.equals("b") && isFull.get()) {
                            ofOthers.incrementAndGet();
                            throw full;
                        }
                    },
                    2,
                    3);
            join(group.submit(1, "a"));

            CompletableFuture<String> result = group.submit(2, "b");

            await(
                    "a concern",
                    () -> group.concern(2, "command-failed")
                            .filter(concern -> concern.remedy().contains("free disk space"))
                            .isPresent());
            hasSeenConcern.set(true);
            assertThat(join(result)).isEqualTo("b#2");
            group.assertAllHave("a", "b");
            assertThat(group.failedAt(2).rejected()).isZero();
        }
    }

    @Test
    void aFloodIsShedAndDoesNotKeepASlowStateLoading() throws IOException {
        AtomicInteger loads = new AtomicInteger();
        try (BrittleGroup group = new BrittleGroup(folder, "raft", Brittle.MEMORY)) {
            group.begin(step -> {
                if (step.equals(":load")) {
                    loads.incrementAndGet();
                    long end = System.nanoTime() + Duration.ofSeconds(1).toNanos();
                    while (System.nanoTime() - end < 0) {
                        LockSupport.parkNanos(end - System.nanoTime());
                    }
                }
                FAULTY.run(step);
            });
            Map<String, CompletionStage<String>> results = new LinkedHashMap<>();
            for (int i = 0; i < 200; i++) {
                String command = (i % 2 == 0 ? "bad " : "good ") + i;
                results.put(command, group.at(2).submit(command, command));
            }

            List<String> expected = new ArrayList<>(List.of("a"));
            List<String> shed = new ArrayList<>();
            results.forEach((command, result) -> {
                Throwable failure = join(result.handle((value, thrown) -> thrown));
                if (failure == null) {
                    expected.add(command);
                } else if (isOverloaded(failure)) {
                    shed.add(command);
                } else {
                    assertThat(rejectionOf(result)).hasMessage(command);
                }
            });

            assertThat(loads).hasValueLessThan(3 * 25);
            assertThat(shed).hasSizeGreaterThan(100);
            group.assertAllHave(expected.toArray(String[]::new));
            String key = shed.get(shed.size() - 1);
            await("the end of the refusals", () -> !isRefused(group.at(2).submit(key, "later")));
            expected.add("later");
            group.restart(Brittle.MENDED, 1, 2, 3);
            group.assertAllHave(expected.toArray(String[]::new));
        }
    }

    static boolean isRefused(CompletionStage<?> result) {
        return join(result.handle((value, thrown) -> thrown != null && isOverloaded(thrown)));
    }

    private static boolean isOverloaded(Throwable failure) {
        return FutureFailure.of(failure) instanceof ConsensusException known
                && known.error() instanceof ConsensusError.Overloaded;
    }
}
