package io.quorate.client.group;

import com.google.protobuf.ByteString;
import io.quorate.api.ConsensusError;
import io.quorate.api.FeedPlace;
import io.quorate.calls.ClusterChoice;
import io.quorate.calls.Nodes;
import io.quorate.calls.Routes;
import io.quorate.group.v1.FeedRequest;
import io.quorate.group.v1.QueryReply;
import io.quorate.group.v1.QueryRequest;
import io.quorate.group.v1.SubmitReply;
import io.quorate.support.observe.ObservedCall;
import io.quorate.support.observe.TraceHeaders;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The client of one group, in bytes. */
public final class GroupClient {

    private final ClientHost host;
    private final OptionalInt group;

    /** For what involves the leader. */
    private final PortCalls atLeader;

    /** For what a replica answers alone. They stay at the user's first endpoint until it fails. */
    private final PortCalls nearby;

    private final Discovery discovery;
    private final CommandQueue commands;
    private final Set<FeedReader> readers = new LinkedHashSet<>();

    GroupClient(
            ClientHost host,
            Nodes<PortNode> nodes,
            OptionalInt group,
            List<String> seeds,
            String cluster,
            Supplier<String> nameOfOthers,
            Duration timeout,
            Runnable onMembersChanged) {
        this.host = host;
        this.group = group;
        Routes<PortNode> routes = new Routes<>(nodes, seeds, true, host::mayCall, host::nanoTime);
        ClusterChoice choice = new ClusterChoice(
                cluster,
                new PortProbes(host, routes, seeds, group, timeout, nameOfOthers),
                host::nanoTime,
                warning -> host.runCallback(() -> ClusterChoice.log(warning)));
        this.atLeader = new PortCalls(host, routes, choice, group, timeout);
        this.nearby = new PortCalls(
                host, new Routes<>(nodes, seeds, true, host::mayCall, host::nanoTime), choice, group, timeout);
        this.discovery = new Discovery(host, group, atLeader, onMembersChanged, this::tidy);
        this.commands = new CommandQueue(host, group, atLeader, discovery::hurry);
    }

    void start() {
        discovery.hurry();
    }

    private void tidy() {
        commands.tidy();
    }

    /** The name of the group's cluster; empty until it is found. */
    String clusterName() {
        return atLeader.cluster().name();
    }

    Collection<String> memberEndpoints() {
        return discovery.endpoints();
    }

    /**
     * Calls go to the user's endpoints, and to the members. Until those are known, any node may have the group.
     *
     * @param all the endpoints of all groups
     */
    void updateRoutes(List<String> seeds, List<String> all) {
        List<String> endpoints = memberEndpoints().isEmpty()
                ? all
                : Stream.concat(seeds.stream(), memberEndpoints().stream())
                        .distinct()
                        .toList();
        atLeader.routes().setEndpoints(endpoints);
        nearby.routes().setEndpoints(endpoints);
    }

    /**
     * Applies a command exactly once, behind the earlier ones.
     *
     * @param key its idempotency key; empty for none
     */
    public void submit(String key, ByteString command, Receiver<SubmitReply> receiver) {
        discovery.onUse();
        commands.submit(key, command, receiver);
    }

    /** Asks a query, and returns what withdraws it once its user has given up. */
    public Runnable query(QueryRequest.Builder request, Receiver<QueryReply> receiver) {
        group.ifPresent(request::setGroup);
        boolean isLinearizable = request.getFreshnessCase() == QueryRequest.FreshnessCase.FRESHNESS_NOT_SET;
        if (isLinearizable) {
            discovery.onUse();
        }
        PortCalls calls = isLinearizable ? atLeader : nearby;
        ObservedCall observed = receiver.observed();
        QueryRequest query = observed == null ? request.build() : traced(request, observed.headers());
        AtomicBoolean wasSent = new AtomicBoolean();
        CompletableFuture<QueryReply> asked = calls.retry((node, nanos) -> {
            if (observed != null && wasSent.getAndSet(true)) {
                observed.onRetry(node.endpoint);
            }
            CompletableFuture<QueryReply> attempt = calls.limit(calls.send(node, PortMethod.QUERY, query), node, nanos);
            if (isLinearizable) {
                discovery.moveIfBehind(attempt, node);
            }
            return attempt;
        });
        asked.whenComplete((reply, failure) -> {
            if (failure == null) {
                receiver.onReply(reply);
            } else {
                receiver.onFailure(PortCalls.unwrap(failure));
            }
        });
        return () -> {
            // Any thread may call this, also after the reply.
            if (!asked.isDone()) {
                host.execute(() -> asked.completeExceptionally(new ConsensusError.Closed().asException()));
            }
        };
    }

    private static QueryRequest traced(QueryRequest.Builder request, TraceHeaders headers) {
        return request.setTraceparent(ByteString.copyFromUtf8(headers.traceparent()))
                .setTracestate(ByteString.copyFromUtf8(headers.tracestate()))
                .setBaggage(ByteString.copyFromUtf8(headers.baggage()))
                .build();
    }

    /** Follows the feed after a place. It begins once the members are known, since any may hold that place. */
    public FeedReader follow(FeedPlace place, FeedReader.Sink sink) {
        FeedRequest.Builder request = FeedRequest.newBuilder().setAfter(place.toString());
        group.ifPresent(request::setGroup);
        FeedReader reader = new FeedReader(host, nearby, request, sink, readers::remove);
        readers.add(reader);
        if (nearby.isClosed()) {
            reader.end(new ConsensusError.Closed().asException());
        } else {
            discovery.firstRound().thenRun(reader::open);
        }
        return reader;
    }

    /** Ends the commands, feeds and retries, and completes when the session is closed or that has failed. */
    CompletableFuture<?> close() {
        CompletableFuture<?> sessionClosed = commands.close();
        List.copyOf(readers).forEach(reader -> reader.end(new ConsensusError.Closed().asException()));
        atLeader.close();
        nearby.close();
        return sessionClosed;
    }
}
