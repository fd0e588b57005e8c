package io.quorate.simulation.counts;

import com.sun.management.ThreadMXBean;
import io.quorate.simulation.counts.CountedCluster.Caller;
import io.quorate.support.Burst;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Holds what a typed call costs three nodes together, with the timers and heartbeats meanwhile. The counts do not
 * depend on the speed of the machine.
 */
class CommandCountsTest {

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    /** The most that one call may cost, if so many are made together. */
    private static final String LIMITS = """
            engine groups call   at       together messages hand-overs bytes
            raft   1      submit leader   1        4.27     11.4       31700
            raft   1      submit leader   256      0.017    0.044      4910
            raft   1      submit follower 1        6.42     12.7       37100
            raft   1      submit follower 256      0.025    0.052      5620
            raft   1      read   leader   1        2.38     4.78       11400
            raft   1      read   leader   256      0.0088   0.014      560
            raft   1      read   follower 1        6.31     8.70       22800
            raft   1      read   follower 256      0.025    0.029      610
            raft   100    submit leader   1        8.39     17.4       81500
            raft   100    submit leader   256      0.077    0.11       12800
            raft   100    submit follower 1        10.5     19.2       54900
            raft   100    submit follower 256      0.11     0.12       13300
            raft   100    read   leader   1        4.60     7.05       22800
            raft   100    read   leader   256      0.038    0.051      2980
            raft   100    read   follower 1        6.40     9.05       30900
            raft   100    read   follower 256      0.061    0.060      5710
            paxos  1      submit leader   1        4.27     11.4       41000
            paxos  1      submit leader   256      0.017    0.044      6170
            paxos  1      submit follower 1        6.42     12.7       46600
            paxos  1      submit follower 256      0.025    0.053      6460
            paxos  1      read   leader   1        2.27     4.64       12700
            paxos  1      read   leader   256      0.0088   0.014      570
            paxos  1      read   follower 1        6.31     8.67       25400
            paxos  1      read   follower 256      0.025    0.029      620
            paxos  100    submit leader   1        8.39     17.4       94000
            paxos  100    submit leader   256      0.077    0.11       17600
            paxos  100    submit follower 1        10.5     19.2       68600
            paxos  100    submit follower 256      0.11     0.12       18100
            paxos  100    read   leader   1        4.23     6.80       25700
            paxos  100    read   leader   256      0.036    0.050      3440
            paxos  100    read   follower 1        6.75     9.27       39700
            paxos  100    read   follower 256      0.061    0.060      6760
            """;

    private record Counts(double messages, double handOvers, double bytes) {}

    private record Load(boolean submits, boolean atLeader, int together) {}

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({"raft, 1", "raft, 100", "paxos, 1", "paxos, 100"})
    void aCallCostsNoMoreThanItsLimits(String engine, int groups) throws IOException {
        List<String[]> rows = LIMITS.lines()
                .map(line -> line.split(" +", -1))
                .filter(row -> row[0].equals(engine) && row[1].equals("" + groups))
                .toList();
        SoftAssertions all = new SoftAssertions();
        all.assertThat(rows).hasSize(8);
        try (CountedCluster cluster = new CountedCluster(folder, engine, groups)) {
            for (String[] row : rows) {
                Counts counts = measure(
                        cluster, new Load(row[2].equals("submit"), row[3].equals("leader"), Integer.parseInt(row[4])));
                String call = " for a %s at a %s, %s at a time".formatted(row[2], row[3], row[4]);
                all.assertThat(counts.messages).as("messages" + call).isLessThanOrEqualTo(Double.parseDouble(row[5]));
                all.assertThat(counts.handOvers)
                        .as("hand-overs" + call)
                        .isLessThanOrEqualTo(Double.parseDouble(row[6]));
                all.assertThat(counts.bytes).as("bytes" + call).isLessThanOrEqualTo(Double.parseDouble(row[7]));
            }
        }
        all.assertAll();
    }

    /** A first run opens the sessions, loads the classes, and lets the buffers grow. */
    private static Counts measure(CountedCluster cluster, Load load) {
        List<Caller> callers = cluster.callers(load.atLeader);
        int rounds = load.together == 1 ? 200 : 8;
        run(cluster.threads, callers, load, rounds);
        long messages = cluster.network.messages();
        long handOvers = cluster.threads.handOvers();
        long bytes = THREADS.getCurrentThreadAllocatedBytes();
        run(cluster.threads, callers, load, rounds);
        double calls = (double) rounds * load.together;
        return new Counts(
                (cluster.network.messages() - messages) / calls,
                (cluster.threads.handOvers() - handOvers) / calls,
                (THREADS.getCurrentThreadAllocatedBytes() - bytes) / calls);
    }

    /** Each round makes its calls in one burst, at the groups in turn, and awaits their results. */
    private static void run(CountedThreads threads, List<Caller> callers, Load load, int rounds) {
        List<CompletableFuture<Long>> results = new ArrayList<>(load.together);
        for (int round = 0; round < rounds; round++) {
            int first = round * load.together;
            Runnable calls = () -> {
                for (int i = first; i < first + load.together; i++) {
                    results.add(call(callers.get(i % callers.size()), load).toCompletableFuture());
                }
            };
            if (load.together == 1) {
                calls.run();
            } else {
                Burst.run(calls);
            }
            threads.runUntil("the results", () -> results.stream().allMatch(Future::isDone));
            results.forEach(CompletableFuture::join);
            results.clear();
            threads.pass(Duration.ofMillis(1));
        }
    }

    private static CompletionStage<Long> call(Caller caller, Load load) {
        return load.submits ? caller.replica().submit(1L) : caller.replica().read(caller.query());
    }
}
