package io.quorate.microbench;

import io.quorate.api.Codec;
import io.quorate.api.FeedSource;
import io.quorate.api.Member;
import io.quorate.api.Replica;
import io.quorate.api.SubmitLimits;
import io.quorate.api.TypedReplica;
import io.quorate.api.TypedStateMachine;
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
import java.util.function.Supplier;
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
 * Compares {@code submit} with a feed on disk and without a feed. One operation submits a batch of commands to a group
 * of each kind, so that both meet the same noise. The ratio of the rates is {@code plainMillis / feedMillis}.
 *
 * <p>Each group has three replicas of Raft, whose network is in memory.
 */
@State(Scope.Thread)
@OutputTimeUnit(TimeUnit.SECONDS)
@Fork(
        value = 1,
        jvmArgsAppend = {"-Xms1g", "-Xmx1g"})
@Warmup(iterations = 4, time = 5)
@Measurement(iterations = 4, time = 5)
public class FeedBench {

    private static final int OUTSTANDING = 256;
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    @Param({"64", "16384"})
    private int commandBytes = 64;

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private @Nullable TypedReplica<String, Long> plain;
    private @Nullable TypedReplica<String, Long> fed;

    /** The sums that JMH reports. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class Totals {
        public long commandsOfEach;
        public double plainMillis;
        public double feedMillis;

        @Setup(Level.Iteration)
        public void clear() {
            commandsOfEach = 0;
            plainMillis = 0;
            feedMillis = 0;
        }
    }

    @Setup
    public void open() throws IOException, InterruptedException {
        Path folder = TemporaryFolder.create();
        opened.push(() -> TemporaryFolder.remove(folder));
        plain = leaderOf("plain", folder, Sum::new);
        fed = leaderOf("fed", folder, FedSum::new);
    }

    private TypedReplica<String, Long> leaderOf(String name, Path folder, Supplier<Sum> states)
            throws InterruptedException {
        List<Member> members = Member.voters(name + "-1", name + "-2", name + "-3");
        List<TypedReplica<String, Long>> replicas = new ArrayList<>();
        for (Member member : members) {
            Sum state = states.get();
            Replica replica = Replica.builder(member.id(), members, folder.resolve(name + member.id()), state)
                    .engine("raft")
                    .transport("inmemory")
                    .limits(SubmitLimits.DEFAULT.withTimeout(PATIENCE))
                    .start();
            opened.push(replica);
            replicas.add(replica.typed(state));
        }
        return replicas.get(replicas.getFirst().replica().awaitLeader(PATIENCE).value() - 1);
    }

    @Benchmark
    public void submit(Totals totals) {
        String command = "c".repeat(commandBytes);
        // Many buffers of the feed, so that little of its work falls into the other group's turn.
        int count = commandBytes < 1_024 ? 32_768 : 1_024;
        totals.plainMillis += millisToSubmit(Objects.requireNonNull(plain), command, count);
        totals.feedMillis += millisToSubmit(Objects.requireNonNull(fed), command, count);
        totals.commandsOfEach += count;
    }

    private static double millisToSubmit(TypedReplica<String, Long> leader, String command, int count) {
        long before = System.nanoTime();
        Queue<CompletableFuture<Long>> outstanding = new ArrayDeque<>();
        for (int i = 0; i < count; i++) {
            if (outstanding.size() == OUTSTANDING) {
                outstanding.remove().join();
            }
            outstanding.add(leader.submit(command).toCompletableFuture());
        }
        for (CompletableFuture<Long> result : outstanding) {
            result.join();
        }
        return (System.nanoTime() - before) / 1e6;
    }

    @TearDown
    public void close() {
        OpenParts.closeAll(List.copyOf(opened));
    }

    /** Adds up the lengths of its commands. */
    static class Sum extends TypedStateMachine<String, Long> {

        private long total;

        Sum() {
            super(Codec.STRING, Codec.LONG);
        }

        @Override
        protected Long execute(String command) {
            total += command.length();
            return total;
        }

        @Override
        protected void save(DataOutputStream out) throws IOException {
            out.writeLong(total);
        }

        @Override
        protected void load(DataInputStream in) throws IOException {
            total = in.readLong();
        }
    }

    /** Its feed is small enough to be full soon, so that the cost of deleting counts too. */
    private static final class FedSum extends Sum implements FeedSource {
        @Override
        public long feedDiskBytesMax() {
            return 128 << 20;
        }
    }
}
