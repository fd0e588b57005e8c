package io.quorate.server.frontend;

import com.google.protobuf.Message;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.protocol.Reach;
import io.quorate.kv.v1.ClusterHealthReply;
import io.quorate.kv.v1.ErrorDetail;
import io.quorate.kv.v1.WriteRequest;
import io.quorate.server.group.KvGroup;
import io.quorate.server.group.SharedParts;
import io.quorate.server.kv.MethodTable;
import io.quorate.server.peer.PeerConnections;
import io.quorate.server.peer.PeerConnections.Peer;
import io.quorate.server.thread.Scheduler;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forwards a call to the leader, once, if this node refuses it because it does not lead. The caller
 * gets the leader's answer. Streams are never forwarded.
 */
public final class ForwardingService implements KvService {

    private static final Logger LOG = LoggerFactory.getLogger(ForwardingService.class);

    /**
     * Limits the text of a failure that is quoted in an error message, so that the message fits
     * into a protocol header.
     */
    private static final int REASON_LENGTH_MAX = 300;

    private final KvService own;
    private final PeerConnections connections;
    private final IntFunction<String> clientAddress;
    private final IntFunction<String> callersAddress;
    private final long timeoutNanos;
    private final Scheduler scheduler;

    /** The addresses of leaders that did not take the last forwarded call, each with the reason. */
    private final Map<String, String> silent = new ConcurrentHashMap<>();

    /**
     * Creates a service.
     *
     * @param own serves the calls at this node
     * @param clientAddress returns the gRPC client address of a member, to which calls are
     *     forwarded; empty if it is unknown
     * @param callersAddress returns the address at which this service's callers can reach a member,
     *     over their own protocol
     * @param timeoutNanos how long the leader may take
     */
    ForwardingService(
            KvService own,
            PeerConnections connections,
            IntFunction<String> clientAddress,
            IntFunction<String> callersAddress,
            long timeoutNanos,
            Scheduler scheduler) {
        this.scheduler = scheduler;
        this.own = own;
        this.connections = connections;
        this.clientAddress = clientAddress;
        this.callersAddress = callersAddress;
        this.timeoutNanos = timeoutNanos;
    }

    /**
     * Adds the handlers of a group to a table, and returns the service that forwards what they
     * refuse.
     *
     * @param clientAddress returns the address at which a member serves that group over gRPC; empty
     *     if it is unknown
     * @param callersAddress returns that address for the protocol of this service's callers
     */
    public static ForwardingService of(
            KvGroup group,
            MethodTable handlers,
            IntFunction<String> clientAddress,
            IntFunction<String> callersAddress) {
        SharedParts node = group.node();
        group.addTo(handlers);
        return new ForwardingService(
                handlers,
                node.connections(),
                clientAddress,
                callersAddress,
                node.config().engineLimits().proposalTimeout().toNanos(),
                node.scheduler());
    }

    /**
     * Returns a view of this service for {@code caller}, which forwards no call after that caller
     * has given up, or its timeout has expired.
     */
    public KvService to(KvCaller caller, BooleanSupplier hasGivenUp) {
        Duration longest = Duration.ofNanos(timeoutNanos);
        long patience =
                caller.patience()
                        .filter(timeout -> timeout.compareTo(longest) < 0)
                        .orElse(longest)
                        .toNanos();
        long deadline = scheduler.nanoTime() + patience;
        LongSupplier nanosLeft =
                () -> hasGivenUp.getAsBoolean() ? 0 : deadline - scheduler.nanoTime();
        return new KvService() {
            @Override
            public <Q extends Message, A extends Message> CompletionStage<A> call(
                    KvMethod<Q, A> method, Q request) {
                return new Call<>(method, request, nanosLeft, false).start();
            }

            @Override
            public <Q extends Message, A extends Message> KvStream open(
                    KvMethod<Q, A> method, Q request, KvSink<A> sink) {
                return own.open(method, request, sink);
            }
        };
    }

    /**
     * Makes a call for a front end. A write in a session is refused if it has had to wait for a
     * connection: the front end repeats it, without the requests whose clients have left meanwhile.
     */
    @Override
    public <Q extends Message, A extends Message> CompletionStage<A> call(
            KvMethod<Q, A> method, Q request) {
        boolean isRepeated = request instanceof WriteRequest write && write.hasSession();
        return new Call<>(method, request, () -> timeoutNanos, isRepeated).start();
    }

    /** One call, from this node's refusal to the leader's answer. */
    private final class Call<Q extends Message, A extends Message> {
        private final KvMethod<Q, A> method;
        private final Q request;
        private final LongSupplier nanosLeft;
        private final boolean isRepeated;

        Call(KvMethod<Q, A> method, Q request, LongSupplier nanosLeft, boolean isRepeated) {
            this.method = method;
            this.request = request;
            this.nanosLeft = nanosLeft;
            this.isRepeated = isRepeated;
        }

        CompletionStage<A> start() {
            return own.call(method, request)
                    .exceptionallyCompose(failure -> forward(KvFailure.of(failure)));
        }

        private CompletableFuture<A> forward(KvFailure refusal) {
            int leader = refusal.detail().getLeader();
            boolean isRedirect =
                    refusal.detail().getCode().equals(KvErrorCode.NOT_LEADER) && leader != 0;
            String address = isRedirect ? clientAddress.apply(leader) : "";
            if (address.isEmpty()) {
                return CompletableFuture.failedFuture(refusal);
            }
            return connections
                    .to(address)
                    .exceptionallyCompose(
                            failure ->
                                    CompletableFuture.failedFuture(
                                            notForwarded(
                                                    refusal,
                                                    bounded(KvFailure.of(failure).detail()))))
                    .thenCompose(
                            peer ->
                                    method == KvMethod.WRITE && !peer.connection().isConnected()
                                            ? connectAndSend(address, peer, refusal)
                                            : send(address, peer, refusal, method, request));
        }

        /**
         * Lets a ping wait for the connection. A write that waited there would be sent even if its
         * caller gave up meanwhile.
         */
        private CompletableFuture<A> connectAndSend(String address, Peer peer, KvFailure refusal) {
            return send(address, peer, refusal, KvMethod.PING, KvMethod.PING.request())
                    .thenCompose(
                            connected ->
                                    isRepeated
                                            ? CompletableFuture.failedFuture(refusal)
                                            : send(address, peer, refusal, method, request));
        }

        private <R extends Message, S extends Message> CompletableFuture<S> send(
                String address, Peer peer, KvFailure refusal, KvMethod<R, S> sent, R message) {
            long timeout = nanosLeft.getAsLong();
            if (timeout <= 0) {
                return CompletableFuture.failedFuture(refusal);
            }
            if (peer.reach().isLost()) {
                return CompletableFuture.failedFuture(
                        notForwarded(refusal, silent.getOrDefault(address, KvFailure.NO_ANSWER)));
            }
            return peer.connection()
                    .call(sent, message, timeout)
                    .whenComplete((reply, failure) -> recordResult(address, peer.reach(), failure))
                    .thenApply(ForwardingService.this::forCaller)
                    .exceptionallyCompose(
                            failure ->
                                    CompletableFuture.failedFuture(
                                            failureForCaller(
                                                    sent, refusal, KvFailure.of(failure))));
        }
    }

    /**
     * The leader's reply, with the members' addresses replaced by those for the caller's protocol.
     */
    // The cast is safe: the translated reply has the same type as the original.
    @SuppressWarnings("unchecked")
    private <A extends Message> A forCaller(A reply) {
        if (!(reply instanceof ClusterHealthReply health)) {
            return reply;
        }
        ClusterHealthReply.Builder translated = health.toBuilder();
        translated
                .getMembersBuilderList()
                .forEach(member -> member.setClientAddress(callersAddress.apply(member.getNode())));
        return (A) translated.build();
    }

    /**
     * Records whether the leader answered a forwarded call. Logs a warning if the leader did not
     * answer or denied access; the warning is not repeated until that leader has answered normally
     * again.
     */
    private void recordResult(String address, Reach reach, @Nullable Throwable failure) {
        if (failure == null) {
            reach.answered();
            silent.remove(address);
            return;
        }
        KvFailure why = KvFailure.of(failure);
        if (why.isAnswer()) {
            reach.answered();
        } else {
            reach.unanswered(why.detail().getOutcomeUnknown());
        }
        if (why.isAnswer() && !isDenied(why)) {
            silent.remove(address);
        } else if (silent.put(address, bounded(why.detail())) == null) {
            LOG.warn("the leader at {} cannot be reached: {}", address, why.getMessage());
        }
    }

    /**
     * Whether the leader has denied access to this forwarding node. The original caller has already
     * passed this node's access check.
     */
    private static boolean isDenied(KvFailure failure) {
        String code = failure.detail().getCode();
        return code.equals(KvErrorCode.UNAUTHENTICATED)
                || code.equals(KvErrorCode.PERMISSION_DENIED);
    }

    /**
     * The failure to return to the caller. If the leader did not answer, no longer leads, or denies
     * this node access, the caller gets a refusal that names the leader to try next. If a write may
     * have taken effect, the caller gets an unknown outcome instead.
     */
    private static KvFailure failureForCaller(
            KvMethod<?, ?> method, KvFailure refusal, KvFailure failure) {
        ErrorDetail detail = failure.detail();
        boolean mayHaveWritten = method == KvMethod.WRITE && detail.getOutcomeUnknown();
        boolean leadsNoMore = detail.getCode().equals(KvErrorCode.NOT_LEADER);
        if (failure.isAnswer() && !leadsNoMore && !isDenied(failure)) {
            return failure;
        }
        if (mayHaveWritten) {
            return KvFailure.answer(
                    KvErrorCode.OUTCOME_UNKNOWN,
                    "the write was passed to the leader, and its outcome is unknown: "
                            + bounded(detail),
                    true);
        }
        return leadsNoMore ? refusal : notForwarded(refusal, bounded(detail));
    }

    private static KvFailure notForwarded(KvFailure refusal, String reason) {
        return refusal.withMessage(
                refusal.getMessage() + "; this node could not forward the call: " + reason);
    }

    private static String bounded(ErrorDetail detail) {
        String message = detail.getMessage();
        return message.length() <= REASON_LENGTH_MAX
                ? message
                : message.substring(0, REASON_LENGTH_MAX) + "…";
    }

    @Override
    public <Q extends Message, A extends Message> KvStream open(
            KvMethod<Q, A> method, Q request, KvSink<A> sink) {
        return own.open(method, request, sink);
    }
}
