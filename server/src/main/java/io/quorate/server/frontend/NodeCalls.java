package io.quorate.server.frontend;

import com.google.protobuf.ByteString;
import io.quorate.api.Bytes;
import io.quorate.kv.KvDatabase;
import io.quorate.kv.KvStatistics;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.v1.PingReply;
import io.quorate.kv.v1.SetFaultReply;
import io.quorate.kv.v1.SetFaultRequest;
import io.quorate.kv.v1.StatisticsReply;
import io.quorate.kv.v1.StatusReply;
import io.quorate.kv.v1.StatusRequest;
import io.quorate.server.digest.LatestDigests;
import io.quorate.server.kv.CommandConversion;
import io.quorate.server.kv.Failures;
import io.quorate.server.kv.MethodTable;
import io.quorate.server.legacy.StateRequests;
import io.quorate.server.meter.NodeHistory;
import io.quorate.server.status.EngineReport;
import io.quorate.server.status.StatusAssembler;
import io.quorate.server.top.ClusterTop;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Handles the calls about this node and its cluster, as opposed to those about data. */
public final class NodeCalls {
    private final StatusAssembler status;
    private final EngineReport report;
    private final NodeHistory history;
    private final KvDatabase database;
    private final LatestDigests digests;
    private final StateRequests states;
    private final ClusterTop top;

    public NodeCalls(
            StatusAssembler status,
            EngineReport report,
            NodeHistory history,
            KvDatabase database,
            LatestDigests digests,
            StateRequests states,
            ClusterTop top) {
        this.top = top;
        this.status = status;
        this.report = report;
        this.history = history;
        this.database = database;
        this.digests = digests;
        this.states = states;
    }

    /** Creates the method table for the callers of one protocol, and registers this class's handlers in it. */
    MethodTable newTable(MemberAddresses addresses) {
        MethodTable table = new MethodTable(new Failures(addresses::of, report::missingVoters));
        table.onCall(KvMethod.STATUS, request -> status(request, addresses));
        table.onCall(KvMethod.STATISTICS, request -> database.countStatistics().thenApply(NodeCalls::statistics));
        table.onImmediateCall(KvMethod.CLUSTER_HEALTH, request -> report.clusterHealth(addresses::of));
        table.onCall(KvMethod.TOP, top::answer);
        table.onImmediateCall(KvMethod.SET_FAULT, this::setFault);
        table.onImmediateCall(
                KvMethod.PING,
                request ->
                        PingReply.newBuilder().setPayload(request.getPayload()).build());
        table.onStream(KvMethod.STATE, (request, sink) -> states.answer(request, sink, table.failures()));
        return table;
    }

    private CompletionStage<StatusReply> status(StatusRequest request, MemberAddresses addresses) {
        if (!request.getDigest()) {
            return CompletableFuture.completedFuture(
                    withoutDigest(request, addresses).build());
        }
        return digest(request.getDigestPosition())
                .thenApply(digest ->
                        withoutDigest(request, addresses).mergeFrom(digest).build());
    }

    private CompletionStage<StatusReply> digest(long position) {
        return digests.at(position).thenCompose(requested -> {
            if (requested.isPresent()) {
                return CompletableFuture.completedStage(digestFields(position, requested.get(), true));
            }
            return digests.ofPresent().thenApply(now -> digestFields(now.position(), now.hash(), false));
        });
    }

    private static StatusReply digestFields(long position, Bytes hash, boolean isOfSnapshot) {
        return StatusReply.newBuilder()
                .setDigest(ByteString.copyFrom(hash.asByteBuffer()))
                .setDigestPosition(position)
                .setDigestOfSnapshot(isOfSnapshot)
                .build();
    }

    private StatusReply.Builder withoutDigest(StatusRequest request, MemberAddresses addresses) {
        StatusReply.Builder reply = status.get();
        reply.getMembersBuilderList().forEach(member -> member.setClientAddress(addresses.of(member.getNode())));
        return request.hasPastAfterMillis() ? reply.setPast(history.after(request.getPastAfterMillis())) : reply;
    }

    private SetFaultReply setFault(SetFaultRequest request) {
        database.setFault(CommandConversion.fault(request));
        return SetFaultReply.newBuilder().setNode(status.get().getNode()).build();
    }

    private static StatisticsReply statistics(KvStatistics stats) {
        return StatisticsReply.newBuilder()
                .setVersion(stats.version())
                .setOldestVersion(stats.oldestVersion())
                .setHistoryVersions(stats.historyVersions())
                .setHistoryBytes(stats.historyBytes())
                .setConflictSegments(stats.conflictSegments())
                .setSessions(stats.sessions())
                .setTimeMillis(stats.timeMillis())
                .setKeys(stats.size().keys())
                .setBytes(stats.size().bytes())
                .setCommitted(stats.committed())
                .setAborted(stats.aborted())
                .build();
    }
}
