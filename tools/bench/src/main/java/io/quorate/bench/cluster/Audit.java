package io.quorate.bench.cluster;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;

/**
 * Compares the outcomes that a client received for its writes with what the nodes store in the end.
 *
 * @param acknowledged writes that every node must store once
 * @param unknown writes that a node may store once
 * @param refused writes that no node may store
 * @param lost acknowledged writes that some node does not store
 * @param twice writes that some node stores more than once
 * @param uncalledFor writes that some node stores although they were refused or never sent
 * @param digestsEqual whether all nodes have the same state
 */
public record Audit(
        int acknowledged, int unknown, int refused, int lost, int twice, int uncalledFor, boolean digestsEqual) {

    /** Audits a cluster after its load has stopped. */
    public static Audit of(Cluster<? extends AuditedNode> cluster, WriteLog log) throws InterruptedException {
        Set<String> digests = awaitDigests(cluster);
        return of(
                log,
                cluster.nodes().stream()
                        .<Consumer<LongConsumer>>map(node -> node::readWrites)
                        .toList(),
                digests);
    }

    static Audit of(WriteLog log, List<Consumer<LongConsumer>> nodeReaders, Set<String> digests) {
        BitSet lost = new BitSet();
        BitSet twice = new BitSet();
        BitSet unexpected = new BitSet();
        for (Consumer<LongConsumer> reader : nodeReaders) {
            BitSet stored = new BitSet();
            reader.accept(found -> {
                int number = Math.toIntExact(found);
                if (stored.get(number)) {
                    twice.set(number);
                }
                stored.set(number);
            });
            lost.or(log.lost(stored));
            unexpected.or(log.unexpected(stored));
        }
        return new Audit(
                log.acknowledged(),
                log.unknown(),
                log.refused(),
                lost.cardinality(),
                twice.cardinality(),
                unexpected.cardinality(),
                digests.size() == 1);
    }

    /**
     * Waits until all nodes have applied the same position, and returns their distinct digests. A node may apply more
     * commands after it has reported its status, so this also waits until all digests are of the same position.
     */
    public static Set<String> awaitDigests(Cluster<? extends AuditedNode> cluster) throws InterruptedException {
        List<AuditedNode.Digest> digests = new ArrayList<>();
        cluster.await("all nodes to apply the same position", () -> {
            digests.clear();
            if (cluster.isCaughtUp()) {
                cluster.nodes().forEach(node -> digests.add(node.digest()));
            }
            return digests.stream().map(AuditedNode.Digest::position).distinct().count() == 1;
        });
        return digests.stream().map(AuditedNode.Digest::hash).collect(Collectors.toSet());
    }

    /** The number of writes that were not acknowledged. */
    public int failed() {
        return unknown + refused;
    }

    /** Whether all nodes have the same state, and it matches the outcomes that the client received. */
    public boolean isExact() {
        return lost == 0 && twice == 0 && uncalledFor == 0 && digestsEqual;
    }
}
