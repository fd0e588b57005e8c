package io.quorate.it;

import static io.quorate.it.NodeCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Codec;
import io.quorate.api.CommandFailedException;
import io.quorate.api.ConsensusException;
import io.quorate.client.RemoteClient;
import io.quorate.client.RemoteGroup;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Three processes under load, with one command in ten thousand that fails at all of them, while one process after the
 * other is killed and started again. Nobody does anything else.
 */
@Tag("slow")
@Timeout(value = 1_200, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FailedCommandIT {

    private static final int ROUNDS = Boolean.getBoolean("quorate.soak") ? 30 : 3;
    private static final int COMMANDS_PER_ROUND = 10_000;
    private static final int BAD = COMMANDS_PER_ROUND / 2;
    private static final int OUTSTANDING = 256;

    /** A command is its own key. */
    private record Call(String command, CompletableFuture<Long> result) {}

    private final Queue<Call> calls = new ArrayDeque<>();

    /** The counts that good commands have returned. A lost command lets one appear twice. */
    private final BitSet counts = new BitSet();

    @TempDir
    private Path folder;

    private CounterProcesses processes;
    private RemoteGroup<String, Long> group;

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void noGoodCommandIsLostOrDoubled(String engine) throws IOException {
        try (CounterProcesses opened = new CounterProcesses(folder, engine)) {
            processes = opened;
            processes.start(1, 2, 3);
            awaitStarts();
            try (RemoteClient client = RemoteClient.builder(processes.clientPorts())
                    .timeout(Duration.ofSeconds(2))
                    .connect()) {
                group = client.typed(Codec.STRING, Codec.LONG);
                Random random = new Random();
                for (int round = 0; round < ROUNDS; round++) {
                    runRound(round, random);
                }
                // The keys of the bad commands still have their answers.
                for (int round = 0; round < ROUNDS; round++) {
                    calls.add(call("fatal " + round));
                }
                checkAllBut(0);
            }

            int good = ROUNDS * (COMMANDS_PER_ROUND - 1);
            assertThat(counts.cardinality()).isEqualTo(good);
            assertThat(counts.length()).isEqualTo(good + 1);
            for (int id = 1; id <= CounterProcesses.COUNT; id++) {
                assertThat(processes.ask(id, "count")).isEqualTo("" + good);
            }
        }
    }

    /** Two kills in three come while the bad command is in flight. */
    private void runRound(int round, Random random) throws IOException {
        int kill = round % 3 == 2 ? random.nextInt(COMMANDS_PER_ROUND) : BAD + random.nextInt(OUTSTANDING);
        for (int i = 0; i < COMMANDS_PER_ROUND; i++) {
            checkAllBut(OUTSTANDING);
            calls.add(call(i == BAD ? "fatal " + round : round + "." + i));
            if (i == kill) {
                awaitStarts();
                int victim = 1 + random.nextInt(CounterProcesses.COUNT);
                processes.kill(victim);
                processes.start(victim);
            }
        }
    }

    private void awaitStarts() throws IOException {
        for (int id = 1; id <= CounterProcesses.COUNT; id++) {
            assertThat(processes.ask(id, "failure")).isEqualTo("none");
        }
    }

    private Call call(String command) {
        return new Call(command, group.submit(command, command).toCompletableFuture());
    }

    private void checkAllBut(int outstanding) throws IOException {
        long start = System.nanoTime();
        while (calls.size() > outstanding) {
            Call call = calls.remove();
            try {
                int count = Math.toIntExact(call.result.join());
                assertThat(call.command).doesNotStartWith("fatal");
                assertThat(counts.get(count))
                        .as("the count %d came before", count)
                        .isFalse();
                counts.set(count);
            } catch (CompletionException e) {
                if (e.getCause() instanceof CommandFailedException rejection) {
                    assertThat(call.command).startsWith("fatal");
                    assertThat(rejection.type()).isEqualTo(StackOverflowError.class.getName());
                } else if (e.getCause() instanceof ConsensusException
                        && System.nanoTime() - start < PATIENCE.toNanos()) {
                    calls.add(call(call.command));
                } else {
                    throw new AssertionError(call.command + " failed; " + concerns(), e);
                }
            }
        }
    }

    private String concerns() throws IOException {
        StringBuilder all = new StringBuilder();
        for (int id = 1; id <= CounterProcesses.COUNT; id++) {
            all.append("\nnode ").append(id).append(": ").append(processes.ask(id, "failure"));
            all.append(", ").append(processes.ask(id, "concerns"));
        }
        return all.toString();
    }
}
