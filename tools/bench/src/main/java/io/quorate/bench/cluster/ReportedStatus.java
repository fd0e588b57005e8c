package io.quorate.bench.cluster;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineStatus;
import io.quorate.api.PeerLink;
import io.quorate.api.Replica;
import io.quorate.bench.load.Cost;
import io.quorate.bench.load.Work;
import io.quorate.kv.v1.LinkStatus;
import io.quorate.kv.v1.StatusReply;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * The status that a node reports about itself.
 *
 * @param leading whether the node believes that it is the leader
 * @param decided the highest position that the node knows to be decided
 * @param work what its engine, its transport and its store have counted
 * @param explanation the status in words
 */
public record ReportedStatus(boolean leading, long epoch, long decided, long applied, Work work, String explanation) {

    private static final Map<String, Cost> COUNTERS = Map.of(
            "log_syncs",
            Cost.SYNCS,
            "record_bytes_appended",
            Cost.LOGGED_BYTES,
            "rows_stored",
            Cost.STORED_ROWS,
            "row_bytes_stored",
            Cost.STORED_BYTES);

    public static ReportedStatus of(Replica replica) {
        ConsensusEngine engine = replica.engine();
        EngineStatus status = engine.status();
        List<PeerLink> links = replica.links();
        return new ReportedStatus(
                status.leading(),
                status.epoch(),
                status.decided(),
                status.applied(),
                ofCounters(engine.counters())
                        .and(ofLinks(Cost.MESSAGES, links, PeerLink::sent))
                        .and(ofLinks(Cost.SENT_BYTES, links, PeerLink::wireBytes)),
                engine.explain());
    }

    public static ReportedStatus of(StatusReply reply) {
        List<LinkStatus> links = reply.getLinksList();
        return new ReportedStatus(
                reply.getLeading(),
                reply.getEpoch(),
                reply.getDecided(),
                reply.getApplied(),
                ofCounters(reply.getCountersMap())
                        .and(ofLinks(Cost.MESSAGES, links, LinkStatus::getSent))
                        .and(ofLinks(Cost.SENT_BYTES, links, LinkStatus::getWireBytes)),
                "node " + reply.getNode() + " " + reply.getExplanation());
    }

    private static Work ofCounters(Map<String, Long> counters) {
        Map<Cost, Long> counts = new EnumMap<>(Cost.class);
        COUNTERS.forEach((name, cost) -> {
            Long count = counters.get(name);
            if (count != null) {
                counts.put(cost, count);
            }
        });
        return new Work(counts);
    }

    /** A member has sent something before it serves, so 0 means that nobody counts. */
    private static <L> Work ofLinks(Cost cost, List<L> links, ToLongFunction<L> counter) {
        long count = links.stream().mapToLong(counter).sum();
        return count == 0 ? Work.UNKNOWN : Work.of(cost, count);
    }
}
