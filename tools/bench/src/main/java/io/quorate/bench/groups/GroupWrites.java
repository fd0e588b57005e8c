package io.quorate.bench.groups;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import io.quorate.bench.load.Outcome;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Numbers the writes to each group, remembers the acknowledged ones, and checks at the end that none is lost.
 * Thread-safe.
 */
final class GroupWrites {
    private static final int BATCH = 256;

    /** @param repeated writes that were applied more than once */
    record Audit(long acknowledged, long lost, long repeated) {}

    private final GroupCluster cluster;
    private final int bytes;
    private final AtomicIntegerArray next;
    private final List<BitSet> acknowledged;

    GroupWrites(GroupCluster cluster, GroupsOptions options) {
        this.cluster = cluster;
        this.bytes = options.size;
        this.next = new AtomicIntegerArray(options.groups);
        this.acknowledged = Stream.generate(BitSet::new).limit(options.groups).toList();
    }

    /** Sends a group's next numbered write. It stays buffered until {@code node} is flushed. */
    CompletableFuture<Outcome> write(ChildNode node, int group) {
        int number = next.getAndIncrement(group);
        return node.write(group, number, bytes).thenApply(outcome -> {
            if (outcome.isDone()) {
                BitSet numbers = acknowledged.get(group);
                synchronized (numbers) {
                    numbers.set(number);
                }
            }
            return outcome;
        });
    }

    /** Writes to these groups, at the nodes that {@code routes} names, and waits for the outcomes. */
    void writeOnce(List<Integer> groups, IntFunction<ChildNode> routes) {
        for (List<Integer> batch : Lists.partition(groups, BATCH)) {
            List<CompletableFuture<Outcome>> outcomes = batch.stream()
                    .map(group -> write(routes.apply(group), group))
                    .toList();
            cluster.running().forEach(ChildNode::flush);
            for (CompletableFuture<Outcome> outcome : outcomes) {
                if (!outcome.join().isDone()) {
                    throw new IllegalStateException(
                            "a write failed: " + outcome.join().message());
                }
            }
        }
    }

    /** Reads every group, and counts lost and repeated writes. No write may be in flight. */
    Audit audit() {
        List<ChildNode> routes = cluster.routes();
        long lost = 0;
        long repeated = 0;
        for (List<Integer> batch :
                Lists.partition(IntStream.range(0, routes.size()).boxed().toList(), BATCH)) {
            Map<Integer, CompletableFuture<NumberSet.Contents>> reads =
                    Maps.toMap(batch, group -> routes.get(group).contents(group));
            for (Map.Entry<Integer, CompletableFuture<NumberSet.Contents>> read : reads.entrySet()) {
                lost += read.getValue().join().countLost(acknowledged.get(read.getKey()));
                repeated += read.getValue().join().repeated();
            }
        }
        return new Audit(acknowledged.stream().mapToLong(BitSet::cardinality).sum(), lost, repeated);
    }
}
