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
import io.quorate.server.peer.PeerConnections;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forwards a call to the leader, once, if this node refuses it because it does not lead. The caller
 * gets the leader's answer. Streams are never forwarded.
 */
final class ForwardingService implements KvService {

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

    /** The addresses of leaders that did not answer the last forwarded call. */
    private final Set<String> silent = ConcurrentHashMap.newKeySet();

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
            long timeoutNanos) {
        this.own = own;
        this.connections = connections;
        this.clientAddress = clientAddress;
        this.callersAddress = callersAddress;
        this.timeoutNanos = timeoutNanos;
    }

    /**
     * Returns a view of this service for {@code caller}, which forwards no call after that caller's
     * timeout has expired.
     */
    KvService to(KvCaller caller) {
        Duration longest = Duration.ofNanos(timeoutNanos);
        Optional<Duration> shorter =
                caller.patience().filter(timeout -> timeout.compareTo(longest) < 0);
        if (shorter.isEmpty()) {
            return this;
        }
        long deadline = System.nanoTime() + shorter.get().toNanos();
        return new KvService() {
            @Override
            public <Q extends Message, A extends Message> CompletionStage<A> call(
                    KvMethod<Q, A> method, Q request) {
                return ForwardingService.this.call(
                        method, request, () -> deadline - System.nanoTime());
            }

            @Override
            public <Q extends Message, A extends Message> KvStream open(
                    KvMethod<Q, A> method, Q request, KvSink<A> sink) {
                return own.open(method, request, sink);
            }
        };
    }

    @Override
    public <Q extends Message, A extends Message> CompletionStage<A> call(
            KvMethod<Q, A> method, Q request) {
        return call(method, request, () -> timeoutNanos);
    }

    private <Q extends Message, A extends Message> CompletionStage<A> call(
            KvMethod<Q, A> method, Q request, LongSupplier nanosLeft) {
        return own.call(method, request)
                .exceptionallyCompose(
                        failure -> forward(method, request, KvFailure.of(failure), nanosLeft));
    }

    private <Q extends Message, A extends Message> CompletableFuture<A> forward(
            KvMethod<Q, A> method, Q request, KvFailure refusal, LongSupplier nanosLeft) {
        int leader = refusal.detail().getLeader();
        boolean isRedirect =
                refusal.detail().getCode().equals(KvErrorCode.NOT_LEADER) && leader != 0;
        String address = isRedirect ? clientAddress.apply(leader) : "";
        if (address.isEmpty()) {
            return CompletableFuture.failedFuture(refusal);
        }
        return connections
                .to(address)
                .exceptionallyCompose(noConnection -> CompletableFuture.failedFuture(refusal))
                .thenCompose(
                        peer -> {
                            long timeout = nanosLeft.getAsLong();
                            if (timeout <= 0 || peer.reach().isLost()) {
                                throw refusal;
                            }
                            return peer.connection()
                                    .call(method, request, timeout)
                                    .whenComplete(
                                            (reply, failure) ->
                                                    recordResult(address, peer.reach(), failure))
                                    .thenApply(this::forCaller)
                                    .exceptionallyCompose(
                                            failure ->
                                                    CompletableFuture.failedFuture(
                                                            failureForCaller(
                                                                    method,
                                                                    refusal,
                                                                    KvFailure.of(failure))));
                        });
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
        } else if (silent.add(address)) {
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
        return leadsNoMore
                ? refusal
                : refusal.withMessage(
                        refusal.getMessage()
                                + "; this node could not forward the call: "
                                + bounded(detail));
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
