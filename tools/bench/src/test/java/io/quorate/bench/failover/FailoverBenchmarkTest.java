package io.quorate.bench.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.bench.Arguments;
import io.quorate.bench.cluster.FakeServers;
import io.quorate.bench.failover.FailoverReport.Summary;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class FailoverBenchmarkTest {

    private static final FailoverOptions TWO_ROUNDS = options("--engines=raft --rounds=2 --outstanding=2");

    private final List<String> progress = new ArrayList<>();

    private FailoverReport run(FailoverOptions options, FakeServers servers) throws IOException, InterruptedException {
        return runAll(options, combination -> servers);
    }

    private FailoverReport runAll(FailoverOptions options, Function<FailoverReport.Case, FakeServers> factory)
            throws IOException, InterruptedException {
        ElectionTimeout timeout = new ElectionTimeout(Duration.ofMillis(50), Duration.ofMinutes(10));
        return FailoverBenchmark.run(
                options,
                (parts, closer) -> {
                    FakeServers servers = closer.register(factory.apply(parts));
                    return new FailoverBenchmark.Subject(servers.cluster(), servers::write, Optional.of(timeout));
                },
                progress::add);
    }

    private static FailoverOptions options(String words) {
        return Arguments.parse(new FailoverOptions(), words);
    }

    @Test
    void everyEngineRunsOverEveryTransport() {
        assertThat(options("--engines=a,b --transports=x,y").cases()).hasToString("[a/x, b/x, a/y, b/y]");
    }

    @Test
    void killsTheLeaderEveryRoundAndFindsEverythingAgain() throws IOException, InterruptedException {
        FakeServers servers = new FakeServers();

        FailoverReport report = run(TWO_ROUNDS, servers);

        assertThat(report.isGood()).isTrue();
        assertThat(servers.kills).isEqualTo(2);
        assertThat(servers.closed).isTrue();
        assertThat(report.samples()).extracting(FailoverSample::killed).containsExactly(1, 2);
        assertThat(report.samples()).extracting(FailoverSample::successor).containsExactly(2, 1);
        Summary summary = report.summaries().get(0);
        assertThat(summary.rounds()).isEqualTo(2);
        assertThat(summary.slow()).isZero();
        assertThat((long) summary.acknowledged())
                .isEqualTo(report.samples().stream()
                        .mapToLong(FailoverSample::acknowledged)
                        .sum())
                .isPositive();
        assertThat(summary.firstServed().p50()).isPositive();
        assertThat(progress).anyMatch(line -> line.startsWith("round 1 of 2: raft/grpc: killed"));
        StringWriter text = new StringWriter();
        assertThat(FailoverReportText.print(report, new PrintWriter(text))).isTrue();
        assertThat(text.toString())
                .contains("first write by a new leader")
                .contains("(2 × 600000 ms, the upper bound)")
                .contains("good: nothing acknowledged was lost");
    }

    @Test
    void writesThatANodeLacksAreLost() throws IOException, InterruptedException {
        FailoverReport report =
                run(options("--engines=raft --rounds=1 --outstanding=1"), new FakeServers().forgetting(0));

        assertThat(report.isGood()).isFalse();
        Summary summary = report.summaries().get(0);
        assertThat(summary.findings().lost()).isEqualTo(1);
        assertThat(summary.findings().digestsEqual()).isFalse();
    }

    @Test
    void clustersAreClosedWhenOneFails() {
        FakeServers servers = new FakeServers();
        FailoverOptions two = options("--rounds=1 --outstanding=1");
        Function<FailoverReport.Case, FakeServers> factory = combination -> {
            if (combination.engine().equals("paxos")) {
                throw new IllegalArgumentException("no such cluster");
            }
            return servers;
        };

        assertThatThrownBy(() -> runAll(two, factory)).hasMessage("no such cluster");
        assertThat(servers.closed).isTrue();
    }

    @Test
    void clusterThatCannotBeEndedLeavesNoOtherBehind() {
        FakeServers first = new FakeServers().thatCannotEnd();
        FakeServers second = new FakeServers();
        FailoverOptions two = options("--rounds=1 --outstanding=1");
        Function<FailoverReport.Case, FakeServers> factory =
                combination -> combination.engine().equals("raft") ? first : second;

        assertThatThrownBy(() -> runAll(two, factory))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("it does not end");
        assertThat(first.closed).isTrue();
        assertThat(second.closed).isTrue();
    }

    @Test
    void anInterruptEndsItAndClosesTheClusters() throws InterruptedException {
        FakeServers servers = new FakeServers().withoutSuccessor();
        Thread runner = new Thread(() -> {
            try {
                run(TWO_ROUNDS, servers);
            } catch (IOException | InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        runner.start();
        while (servers.kills == 0) {
            Thread.sleep(5);
        }
        runner.interrupt();
        runner.join();

        assertThat(servers.closed).isTrue();
    }
}
