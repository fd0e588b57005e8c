package io.quorate.microbench;

import io.quorate.api.Codec;
import io.quorate.api.Member;
import io.quorate.api.Replica;
import io.quorate.api.SubmitLimits;
import io.quorate.api.TypedReplica;
import io.quorate.api.TypedStateMachine;
import io.quorate.codec.records.RecordCodec;
import io.quorate.microbench.SampleCommand.Line;
import io.quorate.microbench.SampleCommand.Order;
import io.quorate.microbench.SampleCommand.Receipt;
import io.quorate.microbench.SampleCommand.Transfer;
import io.quorate.microbench.SampleCommand.Upload;
import io.quorate.support.OpenParts;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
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

    private static final int OUTSTANDING = 256;
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    /** Two strings and a number, a list of 200 records, or 16 KiB of bytes. */
    @Param({"small", "lines", "bytes"})
    private String command = "small";

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private @Nullable TypedReplica<SampleCommand, Object> byHand;
    private @Nullable TypedReplica<SampleCommand, Object> byRecords;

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

    private record Cost(double millis, double cpuMillis) {}

    @Setup
    public void open() throws IOException, InterruptedException {
        Path folder = TemporaryFolder.create();
        opened.push(() -> TemporaryFolder.remove(folder));
        RecordCodec<SampleCommand> records = RecordCodec.of(SampleCommand.class);
        byHand = leaderOf("hand", folder, new SampleCommand.ByHand(), new SampleCommand.ReceiptsByHand());
        byRecords = leaderOf("records", folder, records, records.results());
    }

    private TypedReplica<SampleCommand, Object> leaderOf(
            String name, Path folder, Codec<SampleCommand> commands, Codec<Object> results)
            throws IOException, InterruptedException {
        List<Member> members = Member.voters(name + "-1", name + "-2", name + "-3");
        List<TypedReplica<SampleCommand, Object>> replicas = new ArrayList<>();
        for (Member member : members) {
            Till till = new Till(commands, results);
            Replica replica = Replica.builder(member.id(), members, folder.resolve(name + member.id()), till)
                    .engine("raft")
                    .transport("inmemory")
                    .limits(SubmitLimits.DEFAULT.withTimeout(PATIENCE))
                    .start();
            opened.push(replica);
            replicas.add(replica.typed(till));
        }
        return replicas.get(members.stream()
                .map(Member::id)
                .toList()
                .indexOf(replicas.getFirst().replica().awaitLeader(PATIENCE)));
    }

    @Benchmark
    public void submit(Totals totals) {
        SampleCommand sample = SampleCommand.named(command);
        int count = sample instanceof Transfer ? 8_192 : 1_024;
        Cost hand = submitAll(Objects.requireNonNull(byHand), sample, count);
        Cost records = submitAll(Objects.requireNonNull(byRecords), sample, count);
        totals.commandsOfEach += count;
        totals.handMillis += hand.millis;
        totals.handCpuMillis += hand.cpuMillis;
        totals.recordsMillis += records.millis;
        totals.recordsCpuMillis += records.cpuMillis;
    }

    private static Cost submitAll(TypedReplica<SampleCommand, Object> leader, SampleCommand sample, int count) {
        long cpuBefore = cpuNanos();
        long before = System.nanoTime();
        Queue<CompletableFuture<Object>> outstanding = new ArrayDeque<>();
        for (int i = 0; i < count; i++) {
            if (outstanding.size() == OUTSTANDING) {
                outstanding.remove().join();
            }
            outstanding.add(leader.submit(sample).toCompletableFuture());
        }
        for (CompletableFuture<Object> result : outstanding) {
            result.join();
        }
        return new Cost((System.nanoTime() - before) / 1e6, (cpuNanos() - cpuBefore) / 1e6);
    }

    private static long cpuNanos() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
    }

    @TearDown
    public void close() {
        OpenParts.closeAll(List.copyOf(opened));
    }

    /** Reads each command, and does next to nothing with it. */
    private static final class Till extends TypedStateMachine<SampleCommand, Object> {

        private long receipts;

        Till(Codec<SampleCommand> commands, Codec<Object> results) {
            super(commands, results);
        }

        @Override
        public int stateMachineVersion() {
            return 2;
        }

        @Override
        protected Object execute(SampleCommand command) {
            long total = switch (command) {
                case Transfer transfer -> transfer.cents();
                case Order order -> totalOf(order.lines());
                case Upload upload -> upload.content().size();
            };
            return new Receipt(++receipts, total);
        }

        private static long totalOf(List<Line> lines) {
            long total = 0;
            for (Line line : lines) {
                total += line.count() * line.cents();
            }
            return total;
        }

        @Override
        protected void save(DataOutputStream out) throws IOException {
            out.writeLong(receipts);
        }

        @Override
        protected void load(DataInputStream in) throws IOException {
            receipts = in.readLong();
        }
    }
}
