package io.quorate.simulation.remote;

import com.google.protobuf.Message;
import io.quorate.admin.wire.GroupMessages;
import io.quorate.api.Bytes;
import io.quorate.api.EncodedResult;
import io.quorate.api.FeedEvent;
import io.quorate.api.FeedPlace;
import io.quorate.api.Position;
import io.quorate.api.Positioned;
import io.quorate.api.ReadMode;
import io.quorate.client.group.Connection;
import io.quorate.client.group.NoAnswer;
import io.quorate.client.group.PortMethod;
import io.quorate.group.v1.AcknowledgeReply;
import io.quorate.group.v1.AcknowledgeRequest;
import io.quorate.group.v1.CloseSessionReply;
import io.quorate.group.v1.CloseSessionRequest;
import io.quorate.group.v1.FeedEntry;
import io.quorate.group.v1.FeedReply;
import io.quorate.group.v1.FeedRequest;
import io.quorate.group.v1.MembersReply;
import io.quorate.group.v1.OpenSessionReply;
import io.quorate.group.v1.OpenSessionRequest;
import io.quorate.group.v1.ProbeReply;
import io.quorate.group.v1.ProbeRequest;
import io.quorate.group.v1.QueryReply;
import io.quorate.group.v1.QueryRequest;
import io.quorate.group.v1.SubmitReply;
import io.quorate.group.v1.SubmitRequest;
import io.quorate.runtime.caller.Asker;
import io.quorate.runtime.caller.CallerService;
import io.quorate.runtime.session.CallerCommand;
import io.quorate.support.session.CallerFailure;
import io.quorate.testkit.sim.SimHost;
import io.quorate.testkit.sim.SimRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;

/**
 * Takes the place of gRPC between a client and a {@link CallerService}. A call that lasts long may see its connection
 * break; otherwise, a lost message is only silence.
 */
record SimConnection(SimHost client, Links links, SimRandom dice, String endpoint) implements Connection {

    private static final String USER = "user";
    private static final long BREAK_NANOS = 300_000_000;

    @Override
    public <Q extends Message, A extends Message> CompletableFuture<A> call(PortMethod<Q, A> method, Q request) {
        CompletableFuture<A> result = new CompletableFuture<>();
        Links.Port port = links.portAt(endpoint).orElse(null);
        if (port == null) {
            client.after(1, () -> result.completeExceptionally(broken(false)));
            return result;
        }
        links.send(
                client,
                port.host(),
                () -> serve(port.service(), request)
                        .whenComplete((reply, failure) -> links.send(port.host(), client, () -> {
                            if (failure == null) {
                                result.complete(cast(reply));
                            } else {
                                result.completeExceptionally(overTheWire(CallerFailure.of(failure)));
                            }
                        })));
        if (dice.chance(links.breakShare) && !client.haveFaultsStopped()) {
            client.after(dice.exponential(BREAK_NANOS), () -> result.completeExceptionally(broken(true)));
        }
        return result;
    }

    // Each kind of request has one kind of reply.
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    private static <A> A cast(Message reply) {
        return (A) reply;
    }

    private NoAnswer broken(boolean wasSent) {
        return NoAnswer.broken(endpoint, "simulated", wasSent);
    }

    private static CallerFailure overTheWire(CallerFailure failure) {
        return GroupMessages.failureOf(GroupMessages.toMessage(failure));
    }

    private static CompletionStage<? extends Message> serve(CallerService service, Message request) {
        if (request instanceof SubmitRequest submit) {
            CallerCommand command = new CallerCommand(
                    GroupMessages.bytesOf(submit.getCommand()),
                    submit.getKey(),
                    submit.getSession(),
                    submit.getSequence(),
                    submit.getAcknowledged(),
                    submit.getOrdered());
            return service.submit(USER, command)
                    .thenApply(done -> SubmitReply.newBuilder()
                            .setPosition(done.position().toString())
                            .setResult(GroupMessages.toMessage(done.value()))
                            .build());
        }
        if (request instanceof QueryRequest query) {
            return ask(service, query)
                    .thenApply(done -> QueryReply.newBuilder()
                            .setPosition(done.position().toString())
                            .setResult(GroupMessages.toMessage(done.value()))
                            .build());
        }
        if (request instanceof ProbeRequest) {
            return service.probe().thenApply(served -> ProbeReply.getDefaultInstance());
        }
        if (request instanceof AcknowledgeRequest done) {
            return service.acknowledge(USER, done.getSession(), done.getAcknowledged())
                    .thenApply(dropped -> AcknowledgeReply.getDefaultInstance());
        }
        if (request instanceof OpenSessionRequest open) {
            return service.openSession(USER, open.getTimeoutMillis())
                    .thenApply(session ->
                            OpenSessionReply.newBuilder().setSession(session).build());
        }
        if (request instanceof CloseSessionRequest close) {
            return service.closeSession(USER, close.getSession())
                    .thenApply(closed -> CloseSessionReply.getDefaultInstance());
        }
        return service.members().thenApply(SimConnection::replyOf);
    }

    private static CompletionStage<Positioned<EncodedResult>> ask(CallerService service, QueryRequest query) {
        Bytes argument = GroupMessages.bytesOf(query.getArgument());
        return query.hasAtLeast()
                ? service.queryAt(query.getName(), argument, Position.parse(query.getAtLeast()), Asker.patient())
                : service.query(
                        query.getName(),
                        argument,
                        query.hasStaleMillis()
                                ? new ReadMode.Stale(Duration.ofMillis(query.getStaleMillis()))
                                : ReadMode.LINEARIZABLE,
                        Asker.patient());
    }

    private static MembersReply replyOf(CallerService.Members members) {
        MembersReply.Builder reply =
                MembersReply.newBuilder().setNode(members.self().value());
        members.leader().ifPresent(leader -> reply.setLeader(leader.value()));
        members.addresses()
                .forEach((node, address) ->
                        reply.addMembersBuilder().setNode(node.value()).setAddress(address));
        return reply.build();
    }

    @Override
    public boolean hasCarriedBytesWithin(long nanos) {
        return false;
    }

    @Override
    public FeedStream follow(FeedRequest request, FeedListener listener) {
        return new SimFeed(this, FeedPlace.parse(request.getAfter()), listener);
    }

    @Override
    public void close() {}

    /** A feed with one request or reply in transit at a time, so the network keeps their order. */
    private static final class SimFeed implements FeedStream, Flow.Subscriber<FeedEvent<Bytes, Bytes>> {

        private static final int ENTRIES_MAX = 5;

        private final SimConnection connection;
        private final FeedPlace after;
        private final FeedListener listener;
        private final Links.Port port;

        // At the client.
        private boolean hasEnded;

        // At the port.
        private final List<FeedEntry> entries = new ArrayList<>();
        private Flow.Subscription subscription;
        private boolean isSubscribed;
        private boolean isAsked;

        SimFeed(SimConnection connection, FeedPlace after, FeedListener listener) {
            this.connection = connection;
            this.after = after;
            this.listener = listener;
            this.port = connection.links.portAt(connection.endpoint).orElse(null);
            connection.client.after(1, this::watch);
        }

        private void watch() {
            if (port == null
                    || port.host().isDead()
                    || (!connection.client.haveFaultsStopped() && connection.dice.chance(0.3))) {
                fail(connection.broken(false));
            } else if (!hasEnded) {
                connection.client.after(BREAK_NANOS, this::watch);
            }
        }

        private void fail(RuntimeException failure) {
            if (!hasEnded) {
                listener.onFailure(failure);
            }
        }

        @Override
        public void request() {
            if (port != null) {
                connection.links.send(connection.client, port.host(), () -> {
                    isAsked = true;
                    if (!isSubscribed) {
                        isSubscribed = true;
                        port.service().follow(after, "client", this, port.host().lanes()::loop);
                    }
                    reply();
                });
            }
        }

        @Override
        public void cancel() {
            hasEnded = true;
        }

        @Override
        public void onSubscribe(Flow.Subscription given) {
            subscription = given;
            given.request(ENTRIES_MAX);
        }

        @Override
        public void onNext(FeedEvent<Bytes, Bytes> event) {
            FeedEntry.Builder entry =
                    FeedEntry.newBuilder().setPlace(event.place().toString());
            if (event instanceof FeedEvent.Command<Bytes, Bytes> command) {
                entry.setCommand(GroupMessages.toMessage(command.command()))
                        .setResult(GroupMessages.toMessage(port.service().resultOf(command.result())));
            } else if (event instanceof FeedEvent.Timer<Bytes, Bytes> timer) {
                entry.setTimer(timer.name());
            }
            entries.add(entry.build());
            reply();
        }

        private void reply() {
            if (!isAsked || entries.isEmpty()) {
                return;
            }
            FeedReply reply = FeedReply.newBuilder().addAllEntries(entries).build();
            isAsked = false;
            entries.clear();
            subscription.request(reply.getEntriesCount());
            connection.links.send(port.host(), connection.client, () -> {
                if (!hasEnded) {
                    listener.onReply(reply);
                }
            });
        }

        @Override
        public void onError(Throwable failure) {
            CallerFailure sent = overTheWire(port.service().failureOf(failure));
            connection.links.send(port.host(), connection.client, () -> fail(sent));
        }

        @Override
        public void onComplete() {
            port.host().fail("a feed completes");
        }
    }
}
