package io.quorate.server.legacy;

import io.quorate.api.Member;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvSecurity;
import io.quorate.kv.v1.StatusReply;
import io.quorate.kv.v1.StatusRequest;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.peer.PeerConnections;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The other members of a cluster, for a node that has not started yet. It asks the nodes that it
 * knows, and then those that they list. The node that has committed most says who is a member.
 */
final class CurrentMembers {

    private static final Logger LOG = LoggerFactory.getLogger(CurrentMembers.class);
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** An address at which a node may serve clients. */
    record Endpoint(int node, String address) {}

    private final NodeConfig config;
    private final KvSecurity own;
    private final Set<Endpoint> asked = new LinkedHashSet<>();
    private final Map<Integer, StatusReply> replies = new LinkedHashMap<>();

    private CurrentMembers(NodeConfig config, KvSecurity own) {
        this.config = config;
        this.own = own;
    }

    static CurrentMembers ask(NodeConfig config, KvSecurity own, List<Member> known) {
        CurrentMembers members = new CurrentMembers(config, own);
        List<Endpoint> next =
                members.unasked(
                        known.stream()
                                .map(
                                        member ->
                                                new Endpoint(
                                                        member.id().value(),
                                                        member.clientAddress())));
        while (!next.isEmpty()) {
            members.askAll(next);
            next = members.unasked(members.listed());
        }
        return members;
    }

    /** The replies of the members that have answered in time. */
    List<StatusReply> statuses() {
        return replies.values().stream().filter(reply -> isMember(reply.getNode())).toList();
    }

    /** The members' addresses; all known ones if no node has answered. */
    List<Endpoint> endpoints() {
        return asked.stream().filter(endpoint -> isMember(endpoint.node())).toList();
    }

    private boolean isMember(int node) {
        return listed().findAny().isEmpty() || listed().anyMatch(member -> member.node() == node);
    }

    private Stream<Endpoint> listed() {
        return replies.values().stream()
                .max(Comparator.comparingLong(StatusReply::getDecided))
                .stream()
                .flatMap(reply -> reply.getMembersList().stream())
                .map(member -> new Endpoint(member.getNode(), member.getClientAddress()));
    }

    private List<Endpoint> unasked(Stream<Endpoint> endpoints) {
        return endpoints
                .filter(each -> each.node() != config.self().value() && !each.address().isEmpty())
                .filter(each -> !asked.contains(each))
                .distinct()
                .toList();
    }

    private void askAll(List<Endpoint> endpoints) {
        asked.addAll(endpoints);
        List<KvConnection> connections = new ArrayList<>();
        try {
            List<CompletableFuture<Optional<StatusReply>>> calls = new ArrayList<>();
            for (Endpoint endpoint : endpoints) {
                if (!replies.containsKey(endpoint.node())) {
                    KvConnection connection = PeerConnections.open(own, endpoint.address());
                    connections.add(connection);
                    calls.add(request(connection, endpoint.node()));
                }
            }
            calls.stream()
                    .flatMap(call -> call.join().stream())
                    .filter(status -> status.getCluster().equals(config.cluster().name()))
                    .forEach(status -> replies.put(status.getNode(), status));
        } finally {
            connections.forEach(KvConnection::close);
        }
    }

    private static CompletableFuture<Optional<StatusReply>> request(
            KvConnection connection, int node) {
        return connection
                .call(KvMethod.STATUS, StatusRequest.getDefaultInstance(), TIMEOUT_NANOS)
                .thenApply(Optional::of)
                .exceptionally(
                        failure -> {
                            KvFailure why = KvFailure.of(failure);
                            if (why.isAnswer()) {
                                LOG.warn(
                                        "node {} did not report its status: {}",
                                        node,
                                        why.getMessage());
                            }
                            return Optional.empty();
                        });
    }
}
