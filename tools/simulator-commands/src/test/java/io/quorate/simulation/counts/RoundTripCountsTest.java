package io.quorate.simulation.counts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.simulation.counts.CountedCluster.Caller;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the round trips of typed calls between three sites, in virtual time. */
class RoundTripCountsTest {

    private static final Duration ROUND_TRIP = Duration.ofMillis(100);

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void aCallTakesOneRoundTripAtAnyReplica(String engine, @TempDir Path folder) throws IOException {
        try (CountedCluster cluster = new CountedCluster(folder, engine, 1)) {
            cluster.network.lengthen(ROUND_TRIP);
            cluster.threads.pass(Duration.ofSeconds(1));
            Caller leader = cluster.callers(true).getFirst();
            Caller follower = cluster.callers(false).getFirst();
            // The first command opens a session.
            for (Caller caller : new Caller[] {leader, follower}) {
                CompletableFuture<Long> first = caller.replica().submit(0L).toCompletableFuture();
                cluster.threads.runUntil("a session", first::isDone);
            }

            for (long sum = 2; sum <= 6; sum += 2) {
                assertThat(inOneRoundTrip(cluster, () -> follower.replica().submit(1L)))
                        .isEqualTo(sum - 1);
                assertThat(inOneRoundTrip(cluster, () -> leader.replica().read(leader.query())))
                        .isEqualTo(sum - 1);
                assertThat(inOneRoundTrip(cluster, () -> leader.replica().submit(1L)))
                        .isEqualTo(sum);
                assertThat(inOneRoundTrip(cluster, () -> follower.replica().read(follower.query())))
                        .isEqualTo(sum);
            }
        }
    }

    private static long inOneRoundTrip(CountedCluster cluster, Supplier<CompletionStage<Long>> call) {
        long began = cluster.threads.nanoTime();
        CompletableFuture<Long> result = call.get().toCompletableFuture();
        cluster.threads.runUntil("a result", result::isDone);
        assertThat(Duration.ofNanos(cluster.threads.nanoTime() - began))
                .isBetween(ROUND_TRIP, ROUND_TRIP.plusMillis(10));
        return result.join();
    }
}
