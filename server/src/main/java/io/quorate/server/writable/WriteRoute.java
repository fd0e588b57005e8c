package io.quorate.server.writable;

import io.quorate.api.NodeId;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.FullQuota;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.WriteObstacle;
import io.quorate.kv.v1.DryRun;
import io.quorate.kv.v1.ErrorDetail;
import io.quorate.kv.v1.WriteReply;
import io.quorate.kv.v1.WriteRequest;
import io.quorate.server.access.Gate;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.credentials.NodeCredentials;
import io.quorate.server.forward.PeerForwarding;
import io.quorate.server.peer.PeerConnections;
import jakarta.inject.Singleton;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * Sends a dry run the way that a write goes: to this node, and from a follower to the leader. It
 * explains what has stopped it. Thread-safe.
 */
@Singleton
public final class WriteRoute {

    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final NodeConfig config;
    private final DryRuns dryRuns;
    private final PeerForwarding peers;
    private final PeerConnections connections;
    private final NodeCredentials credentials;
    private final Denials denials = new Denials(System::nanoTime);

    /** An address of a leader at which the last dry run reached another node; empty if none. */
    private volatile String misleading = "";

    WriteRoute(
            NodeConfig config,
            DryRuns dryRuns,
            PeerForwarding peers,
            PeerConnections connections,
            NodeCredentials credentials) {
        this.config = config;
        this.dryRuns = dryRuns;
        this.peers = peers;
        this.connections = connections;
        this.credentials = credentials;
    }

    /** Whether calls that are forwarded to an address would reach another node than the leader. */
    public boolean isMisleading(String address) {
        return address.equals(misleading);
    }

    /**
     * What stops a write now; empty if nothing does. The stage never fails.
     *
     * @param program the program that the write calls; empty for a plain write
     * @param forwards whether a follower forwards such a write
     */
    CompletionStage<Optional<Finding>> obstacle(String program, boolean forwards) {
        WriteRequest request =
                WriteRequest.newBuilder()
                        .setDryRun(DryRun.newBuilder().setProgram(program))
                        .build();
        return dryRuns.service()
                .call(KvMethod.WRITE, request)
                .thenApply(reply -> Optional.<Finding>empty())
                .exceptionallyCompose(
                        failure -> {
                            ErrorDetail why = KvFailure.of(failure).detail();
                            return why.getLeader() == 0
                                    ? CompletableFuture.completedFuture(refusal(why))
                                    : new Leader(why.getLeader(), why.getLeaderClientAddress())
                                            .ask(request, forwards);
                        });
    }

    private static Optional<Finding> refusal(ErrorDetail why) {
        return switch (why.getCode()) {
            // A leader of 0.3.0 has admitted the call, and knows no dry runs. Overload passes, and
            // would only grow at the other nodes if this one were left out.
            case KvErrorCode.INVALID_OPERATION, KvErrorCode.OVERLOADED -> Optional.empty();
            case KvErrorCode.DISK_FULL ->
                    certain(
                            new WriteObstacle(
                                    WriteObstacle.Kind.DISK_FULL,
                                    why.getMessage(),
                                    FullQuota.caused(why)
                                            ? "delete some of its keys, or raise its quota"
                                            : "enlarge the disks, or delete other files on them"));
            default ->
                    suspected(
                            new WriteObstacle(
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

    /** The leader as a follower knows it. */
    private final class Leader {
        private final int node;
        private final String address;

        Leader(int node, String address) {
            this.node = node;
            this.address = address;
        }

        CompletionStage<Optional<Finding>> ask(WriteRequest request, boolean forwards) {
            NodeId id = NodeId.of(node);
            return peers.reaches(id)
                    ? peers.call(id, KvMethod.WRITE, request, TIMEOUT_NANOS)
                            .handle(
                                    (reply, failure) ->
                                            failure == null
                                                    ? Optional.empty()
                                                    : onPeerFailure(KvFailure.of(failure)))
                    : askClientPort(request, forwards);
        }

        private Optional<Finding> onPeerFailure(KvFailure failure) {
            return failure.isAnswer()
                    ? refusal(failure.detail())
                    : suspected(
                            cannotForward(
                                    "",
                                    failure.detail().getMessage(),
                                    "check the network to the leader's peer address in 'quorate cluster members'"));
        }

        /** Asks a leader of 0.3.0 or older. */
        private CompletionStage<Optional<Finding>> askClientPort(
                WriteRequest request, boolean forwards) {
            Optional<Finding> denial = denials.standing(node, forwards);
            if (denial.isPresent()) {
                return CompletableFuture.completedFuture(denial);
            }
            if (address.isEmpty()) {
                return CompletableFuture.completedFuture(
                        suspected(wrongAddress("it has no client address")));
            }
            return connections
                    .to(address)
                    .thenCompose(
                            peer ->
                                    peer.connection()
                                            .call(KvMethod.WRITE, request, TIMEOUT_NANOS)
                                            .whenComplete(
                                                    (reply, failure) -> {
                                                        if (failure == null) {
                                                            peer.reach().answered();
                                                        }
                                                    }))
                    .handle(
                            (reply, failure) ->
                                    failure == null
                                            ? onReply(reply)
                                            : onFailure(KvFailure.of(failure)));
        }

        private Optional<Finding> onReply(WriteReply reply) {
            denials.onAdmitted();
            Optional<String> stranger = dryRuns.stranger(reply, node);
            misleading = stranger.isPresent() ? address : "";
            return stranger.flatMap(name -> certain(wrongAddress(name + " answers there")));
        }

        private Optional<Finding> onFailure(KvFailure failure) {
            ErrorDetail why = failure.detail();
            if (!failure.isAnswer()) {
                return credentials
                        .certificateProblem()
                        .flatMap(WriteRoute::certain)
                        .or(() -> suspected(unreachable(why.getMessage())));
            }
            return switch (why.getCode()) {
                case KvErrorCode.NOT_LEADER ->
                        suspected(wrongAddress("the node that answers there does not lead"));
                case KvErrorCode.UNAUTHENTICATED, KvErrorCode.PERMISSION_DENIED -> onDenied(why);
                case KvErrorCode.INVALID_OPERATION -> {
                    denials.onAdmitted();
                    misleading = "";
                    yield refusal(why);
                }
                default -> refusal(why);
            };
        }

        private Optional<Finding> onDenied(ErrorDetail why) {
            Optional<Finding> denial =
                    certain(
                            why.getMessage().contains(Gate.OTHER_HISTORY)
                                    ? wrongAddress("a node with another history answers there")
                                    : cannotForward(
                                            why.getMessage(),
                                            "give this node's certificate or token (server.node_token_file) the role node in the users file of every node; running nodes reload the files"));
            denials.onDenied(node, denial.orElseThrow());
            return denial;
        }

        private WriteObstacle unreachable(String reason) {
            return cannotForward(
                    reason,
                    "check the network to that port, and the leader's client address in 'quorate cluster members'"
                            + (config.clients().tls().isPresent()
                                    ? "; its certificate must name that host, and server.tls_trust must have the authorities of both nodes"
                                    : ""));
        }

        private WriteObstacle wrongAddress(String reason) {
            return cannotForward(
                    reason,
                    "correct the client address of node "
                            + node
                            + " with 'quorate cluster move "
                            + node
                            + " --client-address HOST:PORT'");
        }

        private WriteObstacle cannotForward(String reason, String remedy) {
            return cannotForward(address, reason, remedy);
        }

        private WriteObstacle cannotForward(String at, String reason, String remedy) {
            return new WriteObstacle(
                    WriteObstacle.Kind.FORWARDING,
                    "node "
                            + config.self()
                            + " cannot forward writes to its leader, node "
                            + node
                            + (at.isEmpty() ? "" : " at " + at)
                            + ": "
                            + reason,
                    remedy);
        }
    }
}
