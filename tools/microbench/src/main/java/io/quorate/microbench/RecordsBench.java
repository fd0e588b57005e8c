package io.quorate.microbench;

import io.quorate.codec.records.RecordCodec;
import io.quorate.microbench.SampleCommand.Transfer;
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
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Compares {@code submit} with {@link RecordCodec} and with a hand-written codec. One operation submits a batch of
 * commands to a group with the one, and then to a group with the other, so that both meet the same noise. The ratio of
 * the rates is {@code handMillis / recordsMillis}, or on a busy machine that of the process's CPU times.
 *
 * <p>Each group has three replicas of Raft, whose network is in memory. With their logs on a RAM disk, nothing hides
 * the codec's cost.
 */
@State(Scope.Thread)
@OutputTimeUnit(TimeUnit.SECONDS)
@Fork(
        value = 1,
        jvmArgsAppend = {"-Xms1g", "-Xmx1g"})
@Warmup(iterations = 4, time = 5)
@Measurement(iterations = 4, time = 5)
public class RecordsBench {

    /** Two strings and a number, a list of 200 records, or 16 KiB of bytes. */
    @Param({"small", "lines", "bytes"})
    private String command = "small";

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private @Nullable TillGroup byHand;
    private @Nullable TillGroup byRecords;

    /** The sums that JMH reports. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class Totals {
        public long commandsOfEach;
        public double handMillis;
        public double recordsMillis;
        public double handCpuMillis;
        public double recordsCpuMillis;

        @Setup(Level.Iteration)
        public void clear() {
            commandsOfEach = 0;
            handMillis = 0;
            recordsMillis = 0;
            handCpuMillis = 0;
            recordsCpuMillis = 0;
        }
    }

    @Setup
    public void open() throws IOException, InterruptedException {
        Path folder = TemporaryFolder.create();
        opened.push(() -> TemporaryFolder.remove(folder));
        RecordCodec<SampleCommand> records = RecordCodec.of(SampleCommand.class);
        byHand = new TillGroup("hand", folder, opened, new SampleCommand.ByHand(), new SampleCommand.ReceiptsByHand());
        byRecords = new TillGroup("records", folder, opened, records, records.results());
    }

    @Benchmark
    public void submit(Totals totals) {
        SampleCommand sample = SampleCommand.named(command);
        int count = sample instanceof Transfer ? 8_192 : 1_024;
        TillGroup.Cost hand = Objects.requireNonNull(byHand).submitAll(sample, count);
        TillGroup.Cost records = Objects.requireNonNull(byRecords).submitAll(sample, count);
        totals.commandsOfEach += count;
        totals.handMillis += hand.millis();
        totals.handCpuMillis += hand.cpuMillis();
        totals.recordsMillis += records.millis();
        totals.recordsCpuMillis += records.cpuMillis();
    }

    @TearDown
    public void close() {
        OpenParts.closeAll(List.copyOf(opened));
    }
}
