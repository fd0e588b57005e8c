package io.quorate.bench.groups;

import com.google.common.base.Splitter;
import com.google.common.io.Closer;
import io.quorate.api.Bytes;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.NodeStatus;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.api.SubmitLimits;
import io.quorate.api.TypedReplica;
import io.quorate.bench.cluster.ChildJvm;
import io.quorate.bench.frame.FrameServer;
import io.quorate.bench.load.Outcome;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The child JVM of a {@link ChildNode}. It runs a node with all groups, each with a {@link NumberSet}. */
public final class NodeMain {
    /** Submits a write; the content is the group's number, and then the command. */
    static final byte WRITE = 1;

    /** Asks for the {@link NumberSet.Contents} of a group; the request's content is the group's number. */
    static final byte CONTENTS = 2;

    /** Asks for the {@link Status}. */
    static final byte STATUS = 3;

    /** Asks for the numbers of the groups that the node leads. */
    static final byte LED = 4;

    /** Asks for the size of the heap after a full collection. */
    static final byte HEAP = 5;

    /** Runs an empty query as a linearizable read; the content is the group's number. */
    static final byte READ = 6;

    /** Adding a group waits for a disk sync. Several threads add groups, so that they share the syncs. */
    private static final int ADDING_THREADS = 8;

    /** Longer than the default: on a busy machine, new JVMs take many seconds for their first write. */
    private static final Duration CALL_TIMEOUT = Duration.ofMinutes(2);

    private static final Path THREADS = Path.of("/proc/self/task");
    private static final int FIRST_ADDRESS_ARGUMENT = 6;

    /** The counts of groups, as in {@link NodeStatus}, and the threads of the process. */
    record Status(int open, int leading, int leaderless, int asleep, long logSyncs, int threads) {}

    private final ReplicaNode node;
    private final List<NumberSet> states;

    private NodeMain(ReplicaNode node, int groups) {
        this.node = node;
        this.states = Stream.generate(NumberSet::new).limit(groups).toList();
    }

    /**
     * Serves until the parent exits. The arguments are the node's ID, a port, its folder, the number of groups, the
     * engines, the transport, and the addresses of all nodes.
     */
    public static void main(String[] args) throws IOException, InterruptedException, ExecutionException {
        List<Member> members = Member.voters(Arrays.copyOfRange(args, FIRST_ADDRESS_ARGUMENT, args.length));
        try (Closer closer = Closer.create()) {
            ReplicaNode node = ReplicaNode.builder(NodeId.parse(args[0]), members, Path.of(args[2]))
                    .transport(args[5])
                    .limits(SubmitLimits.DEFAULT.withTimeout(CALL_TIMEOUT))
                    .start();
            closer.register(node::close);
            NodeMain main = new NodeMain(node, Integer.parseInt(args[3]));
            FrameServer.start(Integer.parseInt(args[1]), main::handle, closer);
            main.addAll(members, Splitter.on(',').splitToList(args[4]));
            ChildJvm.awaitParentExit();
        }
    }

    private void addAll(List<Member> members, List<String> engines) throws InterruptedException, ExecutionException {
        List<Callable<Replica>> additions = IntStream.range(0, states.size())
                .<Callable<Replica>>mapToObj(group -> () ->
                        node.add(group, members, states.get(group), engines.get(group % engines.size()), Map.of()))
                .toList();
        ExecutorService threads = Executors.newFixedThreadPool(ADDING_THREADS);
        try {
            for (Future<Replica> added : threads.invokeAll(additions)) {
                added.get();
            }
        } finally {
            threads.shutdown();
        }
    }

    private CompletableFuture<Outcome> handle(byte kind, ByteBuffer content) {
        return switch (kind) {
            case WRITE -> write(content.getInt(), Bytes.copyOf(content));
            case READ -> read(content.getInt(), () -> Outcome.DONE);
            case CONTENTS -> contents(content.getInt());
            case STATUS -> answer(status());
            case LED ->
                answer(IntStream.range(0, states.size()).filter(this::leads).toArray());
            default -> answer(liveHeapBytes());
        };
    }

    private static CompletableFuture<Outcome> answer(Object value) {
        return CompletableFuture.completedFuture(FrameServer.json(value));
    }

    private CompletableFuture<Outcome> write(int group, Bytes command) {
        return replica(group)
                .submit(command)
                .toCompletableFuture()
                .handle((result, failure) -> failure == null ? Outcome.DONE : Outcome.unknown(failure.toString()));
    }

    private CompletableFuture<Outcome> contents(int group) {
        return read(group, () -> FrameServer.json(states.get(group).contents()));
    }

    private CompletableFuture<Outcome> read(int group, Supplier<Outcome> query) {
        return replica(group)
                .read(query)
                .toCompletableFuture()
                .exceptionally(failure -> Outcome.refused("group " + group + " cannot be read: " + failure));
    }

    private TypedReplica<Bytes, Bytes> replica(int group) {
        return node.replica(group).orElseThrow().typed(states.get(group));
    }

    private boolean leads(int group) {
        return node.replica(group)
                .filter(replica -> replica.engine().status().leading())
                .isPresent();
    }

    private Status status() {
        NodeStatus status = node.status();
        // The operating system's count includes the threads of the JIT compiler and the garbage
        // collector.
        String[] threads = THREADS.toFile().list();
        return new Status(
                status.open(),
                status.leading(),
                status.leaderless(),
                status.asleep(),
                status.logSyncs(),
                threads == null ? ManagementFactory.getThreadMXBean().getThreadCount() : threads.length);
    }

    private static long liveHeapBytes() {
        MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
        memory.gc();
        return memory.getHeapMemoryUsage().getUsed();
    }
}
