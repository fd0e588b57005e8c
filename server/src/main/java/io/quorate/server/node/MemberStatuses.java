package io.quorate.server.node;

import io.quorate.api.Member;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.v1.StatusReply;
import io.quorate.kv.v1.StatusRequest;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.peer.PeerConnections;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Requests the status of the other members in a config, for a node that has not started yet. */
final class MemberStatuses {

    private static final Logger LOG = LoggerFactory.getLogger(MemberStatuses.class);
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private MemberStatuses() {}

    /** The replies of those members that answer in time, and belong to the node's cluster. */
    static List<StatusReply> of(NodeConfig config) {
        List<KvConnection> connections = new ArrayList<>();
        try {
            List<CompletableFuture<Optional<StatusReply>>> replies = new ArrayList<>();
            for (Member member : config.members()) {
                if (!member.id().equals(config.self()) && !member.clientAddress().isEmpty()) {
                    KvConnection connection = PeerConnections.open(config, member.clientAddress());
                    connections.add(connection);
                    replies.add(request(connection, member));
                }
            }
            return replies.stream()
                    .flatMap(reply -> reply.join().stream())
                    .filter(status -> status.getCluster().equals(config.cluster().name()))
                    .toList();
        } finally {
            connections.forEach(KvConnection::close);
        }
    }

    private static CompletableFuture<Optional<StatusReply>> request(
            KvConnection connection, Member member) {
        return connection
                .call(KvMethod.STATUS, StatusRequest.getDefaultInstance(), TIMEOUT_NANOS)
                .thenApply(Optional::of)
                .exceptionally(
                        failure -> {
                            KvFailure why = KvFailure.of(failure);
                            if (why.isAnswer()) {
                                LOG.warn(
                                        "node {} did not report its status: {}",
                                        member.id(),
                                        why.getMessage());
                            }
                            return Optional.empty();
                        });
    }
}
