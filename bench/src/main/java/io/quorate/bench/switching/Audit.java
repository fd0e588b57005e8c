package io.quorate.bench.switching;

import io.quorate.bench.failover.WriteLog;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;

/**
 * What the client was told about its writes, against what the nodes hold in the end.
 *
 * @param acknowledged writes that every node must hold once
 * @param unknown writes that a node may hold once
 * @param refused writes that no node may hold
 * @param lost acknowledged writes that some node does not hold
 * @param twice writes that some node holds more than once
 * @param uncalledFor writes that some node holds although they were refused, or never made
 * @param digestsEqual whether all nodes hold the same state
 */
public record Audit(
        int acknowledged,
        int unknown,
        int refused,
        int lost,
        int twice,
        int uncalledFor,
        boolean digestsEqual) {

    /** The writes of one node. */
    interface Holdings {
        /** Passes on the number of each write as often as the node holds it. */
        void read(LongConsumer number);
    }

    static Audit of(WriteLog log, List<Holdings> nodes, Set<String> digests) {
        BitSet lost = new BitSet();
        BitSet twice = new BitSet();
        BitSet uncalledFor = new BitSet();
        for (Holdings node : nodes) {
            BitSet held = new BitSet();
            node.read(
                    found -> {
                        int number = Math.toIntExact(found);
                        if (held.get(number)) {
                            twice.set(number);
                        }
                        held.set(number);
                    });
            lost.or(log.lost(held));
            uncalledFor.or(log.uncalledFor(held));
        }
        return new Audit(
                log.acknowledged(),
                log.unknown(),
                log.refused(),
                lost.cardinality(),
                twice.cardinality(),
                uncalledFor.cardinality(),
                digests.size() == 1);
    }

    /** The calls that were not acknowledged. */
    public int failed() {
        return unknown + refused;
    }

    /** Whether all nodes hold what the client was told. */
    public boolean isExact() {
        return lost == 0 && twice == 0 && uncalledFor == 0 && digestsEqual;
    }
}
