package io.quorate.admin.port;

import com.google.protobuf.ByteString;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.quorate.admin.wire.GroupMessages;
import io.quorate.admin.wire.Role;
import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.EncodedResult;
import io.quorate.api.FeedEvent;
import io.quorate.api.FeedPlace;
import io.quorate.api.NodeId;
import io.quorate.api.Position;
import io.quorate.api.Positioned;
import io.quorate.api.ReadMode;
import io.quorate.group.v1.AcknowledgeReply;
import io.quorate.group.v1.AcknowledgeRequest;
import io.quorate.group.v1.CloseSessionReply;
import io.quorate.group.v1.CloseSessionRequest;
import io.quorate.group.v1.Failure;
import io.quorate.group.v1.FeedEntry;
import io.quorate.group.v1.FeedRequest;
import io.quorate.group.v1.MembersReply;
import io.quorate.group.v1.MembersRequest;
import io.quorate.group.v1.OpenSessionReply;
import io.quorate.group.v1.OpenSessionRequest;
import io.quorate.group.v1.ProbeReply;
import io.quorate.group.v1.ProbeRequest;
import io.quorate.group.v1.QueryReply;
import io.quorate.group.v1.QueryRequest;
import io.quorate.group.v1.Result;
import io.quorate.group.v1.SubmitReply;
import io.quorate.group.v1.SubmitRequest;
import io.quorate.runtime.caller.Asker;
import io.quorate.runtime.caller.CallerService;
import io.quorate.runtime.session.CallerCommand;
import io.quorate.support.observe.CallOutcome;
import io.quorate.support.observe.ObservedCall;
import io.quorate.support.observe.ObservedKind;
import io.quorate.support.observe.Observers;
import io.quorate.support.observe.TraceHeaders;
import io.quorate.support.session.CallerFailure;
import io.quorate.support.session.ClusterCheck;
import io.quorate.support.session.ClusterIdentity;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the requests of {@code quorate_group.proto}, passes them to the {@link CallerService} of their group, and
 * builds the replies. Methods throw, or fail, with a {@link CallerFailure}.
 */
final class GroupCalls {

    static final String SUBMIT = "Submit";
    static final String QUERY = "Query";

    /** Finds the service of a group, which is absent from a request for the port's only one. */
    interface Services {
        CallerService of(OptionalInt group, String user);
    }

    /** Serves a request. Only a query heeds its asker: all else goes on when its caller has left. */
    private interface Handler<Q> {
        CompletionStage<? extends Message> serve(String user, Q request, Asker asker, TraceHeaders headers);
    }

    /** A method with one reply. */
    private record Method<Q>(Role role, Parser<Q> requests, Handler<Q> handler) {

        CompletionStage<? extends Message> call(String user, ByteString request, Asker asker, TraceHeaders headers) {
            return handler.serve(user, parse(requests, request), asker, headers);
        }
    }

    /** A request for a feed that has passed the checks. */
    record Following(CallerService service, FeedPlace after) {}

    private static final Parser<FeedRequest> FEED_REQUESTS = DiscardUnknownFieldsParser.wrap(FeedRequest.parser());

    private final Services services;
    private final int resultBytesMax;
    private final Observers observers = new Observers(Observers.NONE, Observers.NONE);
    private final Map<String, Method<?>> methods = Map.of(
            "Members",
            method(Role.READ, MembersRequest.parser(), this::members),
            QUERY,
            new Method<>(Role.READ, DiscardUnknownFieldsParser.wrap(QueryRequest.parser()), this::query),
            SUBMIT,
            new Method<>(
                    Role.WRITE,
                    DiscardUnknownFieldsParser.wrap(SubmitRequest.parser()),
                    (user, request, asker, headers) -> submit(user, request, headers)),
            "Probe",
            method(Role.READ, ProbeRequest.parser(), this::probe),
            "Acknowledge",
            method(Role.WRITE, AcknowledgeRequest.parser(), this::acknowledge),
            "OpenSession",
            method(Role.WRITE, OpenSessionRequest.parser(), this::open),
            "CloseSession",
            method(Role.WRITE, CloseSessionRequest.parser(), this::close));

    GroupCalls(Services services, int resultBytesMax) {
        this.services = services;
        this.resultBytesMax = resultBytesMax;
    }

    /** Unknown fields would take many times their size on the heap. */
    private static <Q extends Message> Method<Q> method(
            Role role, Parser<Q> requests, BiFunction<String, Q, CompletionStage<? extends Message>> handler) {
        return new Method<>(
                role,
                DiscardUnknownFieldsParser.wrap(requests),
                (user, request, asker, headers) -> handler.apply(user, request));
    }

    /** Those of the port, who hear of its calls and refusals. */
    Observers observers() {
        return observers;
    }

    static ObservedKind kindOf(String method) {
        return switch (method) {
            case SUBMIT -> ObservedKind.PORT_SUBMIT;
            case QUERY -> ObservedKind.PORT_QUERY;
            default -> ObservedKind.PORT_OTHER;
        };
    }

    /** The outcome of a call, by its reply or its {@link Failure}. */
    static CallOutcome outcomeOf(Message reply) {
        return switch (reply) {
            case Failure failure -> CallOutcome.of(CallerFailure.Code.valueOf(failure.getCode()));
            case SubmitReply done when done.getResult().hasThrown() -> CallOutcome.REJECTED;
            case QueryReply done when done.getResult().hasThrown() -> CallOutcome.REJECTED;
            default -> CallOutcome.OK;
        };
    }

    /** The methods with one reply. */
    Set<String> names() {
        return methods.keySet();
    }

    Role roleOf(String method) {
        return find(method).role;
    }

    /** @param headers the trace that counts if the request has none */
    CompletionStage<? extends Message> call(
            String method, String user, ByteString request, Asker asker, TraceHeaders headers) {
        return find(method).call(user, request, asker, headers);
    }

    private Method<?> find(String name) {
        Method<?> method = methods.get(name);
        if (method == null) {
            throw invalid("the stream carries no method '" + name + "'");
        }
        return method;
    }

    private CompletionStage<MembersReply> members(String user, MembersRequest request) {
        return service(request.hasGroup(), request.getGroup(), request.getCluster(), user)
                .members()
                .thenApply(GroupCalls::membersReply);
    }

    private static MembersReply membersReply(CallerService.Members members) {
        MembersReply.Builder reply = MembersReply.newBuilder()
                .setNode(members.self().value())
                .setLeader(members.leader().map(NodeId::value).orElse(0));
        members.addresses()
                .forEach((node, at) ->
                        reply.addMembersBuilder().setNode(node.value()).setAddress(at));
        return reply.build();
    }

    private CompletionStage<SubmitReply> submit(String user, SubmitRequest request, TraceHeaders headers) {
        CallerService service = service(request.hasGroup(), request.getGroup(), request.getCluster(), user);
        ObservedCall observed = trace(
                service,
                ObservedKind.PORT_SUBMIT,
                headers,
                request.getTraceparent(),
                request.getTracestate(),
                request.getBaggage());
        CallerCommand command = new CallerCommand(
                GroupMessages.bytesOf(request.getCommand()),
                request.getKey(),
                request.getSession(),
                request.getSequence(),
                request.getAcknowledged(),
                request.getOrdered(),
                observed);
        return ending(observed, service.submit(user, command))
                .thenApply(done -> SubmitReply.newBuilder()
                        .setPosition(done.position().toString())
                        .setResult(resultOf(done.value()))
                        .build());
    }

    private CompletionStage<ProbeReply> probe(String user, ProbeRequest request) {
        return service(request.hasGroup(), request.getGroup(), request.getCluster(), user)
                .probe()
                .thenApply(served -> ProbeReply.getDefaultInstance());
    }

    private CompletionStage<AcknowledgeReply> acknowledge(String user, AcknowledgeRequest request) {
        return service(request.hasGroup(), request.getGroup(), request.getCluster(), user)
                .acknowledge(user, request.getSession(), request.getAcknowledged())
                .thenApply(done -> AcknowledgeReply.getDefaultInstance());
    }

    private CompletionStage<OpenSessionReply> open(String user, OpenSessionRequest request) {
        return service(request.hasGroup(), request.getGroup(), request.getCluster(), user)
                .openSession(user, request.getTimeoutMillis())
                .thenApply(session ->
                        OpenSessionReply.newBuilder().setSession(session).build());
    }

    private CompletionStage<CloseSessionReply> close(String user, CloseSessionRequest request) {
        return service(request.hasGroup(), request.getGroup(), request.getCluster(), user)
                .closeSession(user, request.getSession())
                .thenApply(closed -> CloseSessionReply.getDefaultInstance());
    }

    private CompletionStage<QueryReply> query(String user, QueryRequest request, Asker asker, TraceHeaders headers) {
        CallerService service = service(request.hasGroup(), request.getGroup(), request.getCluster(), user);
        String name = request.getName();
        Bytes argument = GroupMessages.bytesOf(request.getArgument());
        Position at = request.hasAtLeast() ? checked(() -> Position.parse(request.getAtLeast())) : null;
        ReadMode mode = checked(() -> modeOf(request));
        ObservedCall observed = trace(
                service,
                ObservedKind.PORT_QUERY,
                headers,
                request.getTraceparent(),
                request.getTracestate(),
                request.getBaggage());
        CompletionStage<Positioned<EncodedResult>> read = at == null
                ? service.query(name, argument, mode, asker.observedAs(observed))
                : service.queryAt(name, argument, at, asker.observedAs(observed));
        return ending(observed, read)
                .thenApply(done -> QueryReply.newBuilder()
                        .setPosition(done.position().toString())
                        .setResult(resultOf(done.value()))
                        .build());
    }

    /** Begins the span of a request; null if it is not traced. The request's own fields come before gRPC's headers. */
    private static @Nullable ObservedCall trace(
            CallerService service,
            ObservedKind kind,
            TraceHeaders headers,
            ByteString parent,
            ByteString state,
            ByteString baggage) {
        if (!service.observers().isTraced()) {
            return null;
        }
        return service.observers()
                .join(
                        kind,
                        parent.isEmpty() && baggage.isEmpty()
                                ? headers
                                : new TraceHeaders(textOf(parent), textOf(state), textOf(baggage)));
    }

    /** A header that is too long is not even copied. */
    private static String textOf(ByteString header) {
        return header.size() > TraceHeaders.LENGTH_MAX ? "" : header.toStringUtf8();
    }

    private static <T> CompletionStage<T> ending(@Nullable ObservedCall observed, CompletionStage<T> answer) {
        return observed == null ? answer : observed.endWith(answer);
    }

    private static ReadMode modeOf(QueryRequest request) {
        return request.hasStaleMillis()
                ? new ReadMode.Stale(Duration.ofMillis(request.getStaleMillis()))
                : ReadMode.LINEARIZABLE;
    }

    static FeedRequest feedRequest(ByteString bytes) {
        return parse(FEED_REQUESTS, bytes);
    }

    Following following(String user, FeedRequest request) {
        return new Following(
                service(request.hasGroup(), request.getGroup(), request.getCluster(), user),
                checked(() -> FeedPlace.parse(request.getAfter())));
    }

    FeedEntry entryOf(FeedEvent<Bytes, Bytes> event, CallerService service) {
        FeedEntry.Builder entry = FeedEntry.newBuilder()
                .setPlace(event.place().toString())
                .setPosition(event.place().position().toString());
        if (event instanceof FeedEvent.Command<Bytes, Bytes> applied) {
            entry.setCommand(GroupMessages.toMessage(applied.command()))
                    .setResult(resultOf(service.resultOf(applied.result())));
        } else if (event instanceof FeedEvent.Timer<Bytes, Bytes> timer) {
            entry.setTimer(timer.name());
        }
        return entry.build();
    }

    private Result resultOf(EncodedResult result) {
        return GroupMessages.toMessage(limited(result));
    }

    /** A result that is too large for the port becomes a lost one. */
    EncodedResult limited(EncodedResult result) {
        int bytes = result.body().size();
        return bytes <= resultBytesMax
                ? result
                : EncodedResult.lost(new ConsensusError.TooLarge("a result", bytes, resultBytesMax).message()
                        + ", which is half of the client port's buffered_bytes_max");
    }

    private CallerService service(boolean hasGroup, int group, String cluster, String user) {
        CallerService service = services.of(hasGroup ? OptionalInt.of(group) : OptionalInt.empty(), user);
        Optional<CallerFailure> refusal = service.refusalOf(cluster);
        if (refusal.isPresent()) {
            ClusterIdentity own = refusal.get().cluster();
            throw own != null && ClusterCheck.isAnswer(cluster, own)
                    ? refusal.get().asAnswer()
                    : refusal.get();
        }
        return service;
    }

    static <Q> Q parse(Parser<Q> parser, ByteString request) {
        try {
            return parser.parseFrom(request);
        } catch (InvalidProtocolBufferException e) {
            throw invalid("the request cannot be read: " + e.getMessage());
        }
    }

    private static <T> T checked(Supplier<T> field) {
        try {
            return field.get();
        } catch (IllegalArgumentException e) {
            throw invalid(String.valueOf(e.getMessage()));
        }
    }

    static CallerFailure invalid(String problem) {
        return CallerFailure.refused(CallerFailure.Code.INVALID, problem);
    }
}
