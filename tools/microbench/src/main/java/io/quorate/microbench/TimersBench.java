package io.quorate.microbench;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.quorate.api.Replica;
import io.quorate.micrometer.ReplicaMetrics;
import io.quorate.support.OpenParts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Compares {@code submit} with and without the timers, which all three replicas record for Prometheus. One operation
 * submits a batch of commands to a group without them, and then to a group with them. The ratio of the rates is
 * {@code plainMillis / timedMillis}, or on a busy machine that of the process's CPU times.
 */
@State(Scope.Thread)
@OutputTimeUnit(TimeUnit.SECONDS)
@Fork(
        value = 1,
        jvmArgsAppend = {"-Xms1g", "-Xmx1g"})
@Warmup(iterations = 6, time = 5)
@Measurement(iterations = 4, time = 5)
public class TimersBench {

    private static final int COMMANDS = 8_192;

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final SampleCommand sample = SampleCommand.named("small");
    private @Nullable TillGroup plainGroup;
    private @Nullable TillGroup timedGroup;

    /** The sums that JMH reports. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class Totals {
        public long commandsOfEach;
        public double plainMillis;
        public double timedMillis;
        public double plainCpuMillis;
        public double timedCpuMillis;

        @Setup(Level.Iteration)
        public void clear() {
            commandsOfEach = 0;
            plainMillis = 0;
            timedMillis = 0;
            plainCpuMillis = 0;
            timedCpuMillis = 0;
        }
    }

    @Setup
    public void open() throws IOException, InterruptedException {
        Path folder = TemporaryFolder.create();
        opened.push(() -> TemporaryFolder.remove(folder));
        plainGroup = startGroup("plain", folder);
        timedGroup = startGroup("timed", folder);
        for (Replica replica : timedGroup.replicas()) {
            ReplicaMetrics metrics = new ReplicaMetrics(replica);
            opened.push(metrics);
            metrics.bindTo(new PrometheusMeterRegistry(PrometheusConfig.DEFAULT));
        }
    }

    private TillGroup startGroup(String name, Path folder) throws IOException, InterruptedException {
        return new TillGroup(name, folder, opened, new SampleCommand.ByHand(), new SampleCommand.ReceiptsByHand());
    }

    @Benchmark
    public void submit(Totals totals) {
        TillGroup.Cost plain = Objects.requireNonNull(plainGroup).submitAll(sample, COMMANDS);
        TillGroup.Cost timed = Objects.requireNonNull(timedGroup).submitAll(sample, COMMANDS);
        totals.commandsOfEach += COMMANDS;
        totals.plainMillis += plain.millis();
        totals.plainCpuMillis += plain.cpuMillis();
        totals.timedMillis += timed.millis();
        totals.timedCpuMillis += timed.cpuMillis();
    }

    @TearDown
    public void close() {
        OpenParts.closeAll(List.copyOf(opened));
    }
}
