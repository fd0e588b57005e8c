package io.quorate.server.writable;

import io.quorate.api.NodeId;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.ErrorReason;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.WriteObstacle;
import io.quorate.kv.v1.DryRun;
import io.quorate.kv.v1.ErrorDetail;
import io.quorate.kv.v1.WriteRequest;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.forward.PeerForwarding;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * Sends a dry run the way that a write goes: to this node, and from a follower to the leader. It explains what has
 * stopped it. Thread-safe.
 */
public final class WriteRoute {

    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final NodeConfig config;
    private final DryRuns dryRuns;
    private final PeerForwarding peers;

    public WriteRoute(NodeConfig config, DryRuns dryRuns, PeerForwarding peers) {
        this.config = config;
        this.dryRuns = dryRuns;
        this.peers = peers;
    }

    /**
     * What stops a write now; empty if nothing does. The stage never fails.
     *
     * @param program the program that the write calls; empty for a plain write
     */
    CompletionStage<Optional<Finding>> obstacle(String program) {
        WriteRequest request = WriteRequest.newBuilder()
                .setDryRun(DryRun.newBuilder().setProgram(program))
                .build();
        return dryRuns.service()
                .call(KvMethod.WRITE, request)
                .thenApply(reply -> Optional.<Finding>empty())
                .exceptionallyCompose(failure -> {
                    ErrorDetail why = KvFailure.of(failure).detail();
                    return why.getLeader() == 0
                            ? CompletableFuture.completedFuture(refusal(why))
                            : askLeader(NodeId.of(why.getLeader()), request);
                });
    }

    private CompletionStage<Optional<Finding>> askLeader(NodeId leader, WriteRequest request) {
        return peers.call(leader, KvMethod.WRITE, request, TIMEOUT_NANOS)
                .handle((reply, failure) ->
                        failure == null ? Optional.empty() : onFailure(leader, KvFailure.of(failure)));
    }

    private Optional<Finding> onFailure(NodeId leader, KvFailure failure) {
        if (failure.isAnswer()) {
            return refusal(failure.detail());
        }
        return suspected(new WriteObstacle(
                WriteObstacle.Kind.FORWARDING,
                "node %s cannot forward writes to its leader, node %s: %s"
                        .formatted(config.self(), leader, failure.detail().getMessage()),
                "check the network to the leader's peer address in 'quorate cluster members'"));
    }

    private static Optional<Finding> refusal(ErrorDetail why) {
        return switch (why.getCode()) {
            // Overload passes, and would only grow at the other nodes if this one were left out.
            case KvErrorCode.INVALID_OPERATION, KvErrorCode.OVERLOADED -> Optional.empty();
            case KvErrorCode.DISK_FULL ->
                certain(new WriteObstacle(
                        WriteObstacle.Kind.DISK_FULL,
                        why.getMessage(),
                        ErrorReason.QUOTA_FULL.isReasonOf(why)
                                ? "delete some of its keys, or raise its quota"
                                : "enlarge the disks, or delete other files on them"));
            default ->
                suspected(new WriteObstacle(
                        WriteObstacle.Kind.REFUSED,
                        "writes are refused: " + why.getMessage(),
                        "remove that cause, and writes resume by themselves"));
        };
    }

    private static Optional<Finding> certain(WriteObstacle obstacle) {
        return Optional.of(new Finding(obstacle, true));
    }

    private static Optional<Finding> suspected(WriteObstacle obstacle) {
        return Optional.of(new Finding(obstacle, false));
    }
}
