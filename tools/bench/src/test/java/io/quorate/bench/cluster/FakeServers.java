package io.quorate.bench.cluster;

import io.quorate.api.NodeId;
import io.quorate.bench.load.Outcome;
import io.quorate.bench.load.Work;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/** Three simulated nodes: the running one with the lowest number leads. */
public final class FakeServers implements Closeable {

    private final Map<Integer, BitSet> held = new TreeMap<>();
    private final Set<Integer> running = new TreeSet<>();
    private final Set<Long> forgottenByTwo = new TreeSet<>();
    private final List<CompletableFuture<Outcome>> waiting = new ArrayList<>();
    private int leader;
    private long epoch;
    private boolean silent;
    public volatile int kills;
    public volatile boolean closed;
    private boolean cannotEnd;
    private int laggingDigests;

    public FakeServers() {
        List.of(1, 2, 3).forEach(id -> held.put(id, new BitSet()));
    }

    /** Node 2 does not keep the write of this number. */
    public FakeServers forgetting(long number) {
        forgottenByTwo.add(number);
        return this;
    }

    /** The next digest is of an older position than the statuses show. */
    FakeServers withLaggingDigest() {
        laggingDigests = 1;
        return this;
    }

    /** No node leads after the leader is killed. */
    public FakeServers withoutSuccessor() {
        silent = true;
        return this;
    }

    /** The cluster ends, and reports that it did not. */
    public FakeServers thatCannotEnd() {
        cannotEnd = true;
        return this;
    }

    public Cluster<AuditedNode> cluster() {
        return new Cluster<>("fake", List.of(node(1), node(2), node(3)), Duration.ofSeconds(60));
    }

    private AuditedNode node(int number) {
        return new AuditedNode() {
            @Override
            public NodeId id() {
                return NodeId.of(number);
            }

            @Override
            public void start() {
                startNode(id());
            }

            @Override
            public void kill() {
                killNode(id());
            }

            @Override
            public CompletableFuture<ReportedStatus> status() {
                return CompletableFuture.completedFuture(statusOf(id())).thenApply(Optional::orElseThrow);
            }

            @Override
            public Digest digest() {
                return digestOf(id());
            }

            @Override
            public void readWrites(LongConsumer consumer) {
                readAll(id(), consumer);
            }
        };
    }

    private synchronized void startNode(NodeId node) {
        running.add(node.value());
        held.values().stream()
                .max((a, b) -> Integer.compare(a.cardinality(), b.cardinality()))
                .ifPresent(most -> own(node).or(most));
        lead();
    }

    private BitSet own(NodeId node) {
        return held.computeIfAbsent(node.value(), id -> new BitSet());
    }

    private synchronized void killNode(NodeId node) {
        kills++;
        running.remove(node.value());
        if (leader == node.value()) {
            leader = 0;
        }
        if (!silent) {
            lead();
        }
    }

    private void lead() {
        OptionalInt next = running.stream().mapToInt(Integer::intValue).min();
        if (leader == 0 && next.isPresent()) {
            leader = next.getAsInt();
            epoch++;
        }
    }

    private synchronized Optional<ReportedStatus> statusOf(NodeId node) {
        long last = own(node).length();
        return running.contains(node.value())
                ? Optional.of(new ReportedStatus(leader == node.value(), epoch, last, last, Work.UNKNOWN, ""))
                : Optional.empty();
    }

    public synchronized CompletableFuture<Outcome> write(long number) {
        CompletableFuture<Outcome> ending = new CompletableFuture<>();
        if (leader == 0) {
            waiting.add(ending);
            return ending;
        }
        for (int id : running) {
            if (id != 2 || !forgottenByTwo.contains(number)) {
                own(NodeId.of(id)).set((int) number);
            }
        }
        return ending.completeAsync(() -> Outcome.DONE, CompletableFuture.delayedExecutor(1, TimeUnit.MILLISECONDS));
    }

    private synchronized void readAll(NodeId node, LongConsumer number) {
        own(node).stream().forEach(number::accept);
    }

    private synchronized AuditedNode.Digest digestOf(NodeId node) {
        return laggingDigests-- > 0
                ? new AuditedNode.Digest(0, "older")
                : new AuditedNode.Digest(own(node).length(), own(node).toString());
    }

    @Override
    public void close() throws IOException {
        closed = true;
        if (cannotEnd) {
            throw new IOException("it does not end");
        }
    }
}
