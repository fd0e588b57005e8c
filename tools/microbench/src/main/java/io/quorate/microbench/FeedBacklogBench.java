package io.quorate.microbench;

import io.quorate.api.Codec;
import io.quorate.api.FeedFollower;
import io.quorate.api.FeedPlace;
import io.quorate.api.FeedSource;
import io.quorate.api.Member;
import io.quorate.api.Position;
import io.quorate.api.Replica;
import io.quorate.api.SubmitLimits;
import io.quorate.api.TypedReplica;
import io.quorate.client.RemoteClient;
import io.quorate.support.OpenParts;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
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
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures what a remote reader of a feed's backlog costs the writers. In one operation, the reader fetches the backlog
 * from an idle group, and then again while small commands are submitted one by one. The same commands are also timed
 * without the reader, before and after that.
 *
 * <p>The reader and three replicas of Raft share this process. The replicas have the default limits of a feed, and
 * their network is in memory.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.SECONDS)
@Fork(
        value = 1,
        jvmArgsAppend = {"-Xms512m", "-Xmx512m"})
@Warmup(iterations = 1)
@Measurement(iterations = 1)
public class FeedBacklogBench {

    private static final int OUTSTANDING = 256;
    private static final int MEGABYTE = 1_000_000;
    private static final long WRITE_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    /** A group counts as idle a second after its last command. */
    private static final Duration QUIET = Duration.ofMillis(1_100);

    @Param("1000")
    private int backlogMegabytes = 1_000;

    @Param("1000")
    private int eventBytes = 1_000;

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private @Nullable TypedReplica<String, Long> leader;
    private @Nullable RemoteClient client;
    private Position end = Position.START;

    /** The figures that JMH reports. It adds up those of several iterations. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class Figures {
        public double aloneP99Millis;
        public double besideReaderP99Millis;
        public double idleMegabytesPerSecond;
        public double busyMegabytesPerSecond;

        /** The heap in use after a full collection, before the reader begins, and when it has nine tenths. */
        public double heapBeforeMegabytes;

        public double heapReadingMegabytes;
    }

    private record Progress(CompletableFuture<?> mostly, CompletableFuture<?> done) {}

    @Setup
    public void open() throws IOException, InterruptedException {
        Path folder = TemporaryFolder.create();
        opened.push(() -> TemporaryFolder.remove(folder));
        List<Member> members = Member.voters("backlog-1", "backlog-2", "backlog-3");
        List<TypedReplica<String, Long>> replicas = new ArrayList<>();
        List<String> ports = new ArrayList<>();
        for (Member member : members) {
            ports.add(freeAddress());
            FedSum state = new FedSum();
            Replica replica = Replica.builder(member.id(), members, folder.resolve("node" + member.id()), state)
                    .engine("raft")
                    .transport("inmemory")
                    .limits(SubmitLimits.DEFAULT.withTimeout(PATIENCE))
                    .clientPort(ports.getLast())
                    .start();
            opened.push(replica);
            replicas.add(replica.typed(state));
        }
        int leading = replicas.getFirst().replica().awaitLeader(PATIENCE).value() - 1;
        leader = replicas.get(leading);
        client = RemoteClient.builder(ports.get(leading)).timeout(PATIENCE).connect();
        opened.push(client);
        end = fill(leader);
    }

    private static String freeAddress() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            return "127.0.0.1:" + socket.getLocalPort();
        }
    }

    private Position fill(TypedReplica<String, Long> replica) {
        String command = "c".repeat(eventBytes);
        Queue<CompletableFuture<Long>> outstanding = new ArrayDeque<>();
        for (long bytes = 0; bytes < (long) backlogMegabytes * MEGABYTE; bytes += eventBytes) {
            if (outstanding.size() == OUTSTANDING) {
                outstanding.remove().join();
            }
            outstanding.add(replica.submit(command).toCompletableFuture());
        }
        for (CompletableFuture<Long> result : outstanding) {
            result.join();
        }
        return replica.submitWithPosition("last").toCompletableFuture().join().position();
    }

    @Benchmark
    public void fetch(Figures figures) throws InterruptedException {
        figures.heapBeforeMegabytes = heapMegabytes();
        Thread.sleep(QUIET);
        figures.idleMegabytesPerSecond = read(progress -> {
            CompletableFuture.anyOf(progress.mostly, progress.done).join();
            figures.heapReadingMegabytes = heapMegabytes();
        });

        LongStream.Builder alone = LongStream.builder();
        LongStream.Builder beside = LongStream.builder();
        writeAlone(alone);
        figures.busyMegabytesPerSecond = read(progress -> writeUntil(progress.done::isDone, beside));
        writeAlone(alone);
        figures.aloneP99Millis = p99Millis(alone);
        figures.besideReaderP99Millis = p99Millis(beside);
    }

    /** Reads the backlog while this thread does something else, and returns the megabytes per second. */
    private double read(Consumer<Progress> meanwhile) {
        long before = System.nanoTime();
        CompletableFuture<Boolean> mostly = new CompletableFuture<>();
        CompletableFuture<Long> done = new CompletableFuture<>();
        try (FeedFollower follower = Objects.requireNonNull(client)
                .typed(Codec.STRING, Codec.LONG)
                .follow(FeedPlace.START, event -> {
                    long index = event.place().position().index();
                    if (index >= end.index() * 0.9) {
                        mostly.complete(true);
                    }
                    if (index >= end.index()) {
                        done.complete(System.nanoTime());
                    }
                })) {
            follower.ended().exceptionally(failure -> {
                done.completeExceptionally(failure);
                return null;
            });
            meanwhile.accept(new Progress(mostly, done));
            return backlogMegabytes / ((done.join() - before) / 1e9);
        }
    }

    /** Takes about as long as a third of the reading beside writers. */
    private void writeAlone(LongStream.Builder nanos) {
        long until = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(20L * backlogMegabytes);
        writeUntil(() -> System.nanoTime() - until >= 0, nanos);
    }

    private void writeUntil(BooleanSupplier isOver, LongStream.Builder nanos) {
        do {
            long before = System.nanoTime();
            Objects.requireNonNull(leader).submit("small").toCompletableFuture().join();
            nanos.add(System.nanoTime() - before);
            LockSupport.parkNanos(WRITE_PAUSE_NANOS);
        } while (!isOver.getAsBoolean());
    }

    private static double p99Millis(LongStream.Builder nanos) {
        long[] sorted = nanos.build().sorted().toArray();
        return sorted[(int) (sorted.length * 0.99)] / 1e6;
    }

    private static double heapMegabytes() {
        ManagementFactory.getMemoryMXBean().gc();
        return (double) ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() / MEGABYTE;
    }

    @TearDown
    public void close() {
        OpenParts.closeAll(List.copyOf(opened));
    }

    /** A sum with the default limits of a feed. */
    private static final class FedSum extends FeedBench.Sum implements FeedSource {}
}
