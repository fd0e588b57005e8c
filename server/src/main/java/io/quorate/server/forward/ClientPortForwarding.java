package io.quorate.server.forward;

import com.google.protobuf.Message;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.Reach;
import io.quorate.server.peer.PeerConnections;
import io.quorate.server.peer.PeerConnections.Peer;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Forwards calls to a leader of 0.3.0 or older, as a client of its client port. Thread-safe. */
public final class ClientPortForwarding {
    private static final Logger LOG = LoggerFactory.getLogger(ClientPortForwarding.class);

    private final PeerConnections connections;
    private final IntFunction<String> clientAddress;

    /** The addresses of leaders that did not take the last forwarded call, each with the reason. */
    private final Map<String, String> silent = new ConcurrentHashMap<>();

    /**
     * @param clientAddress returns the gRPC client address of a member; empty if it is unknown
     */
    public ClientPortForwarding(PeerConnections connections, IntFunction<String> clientAddress) {
        this.connections = connections;
        this.clientAddress = clientAddress;
    }

    /**
     * Calls the leader. The result fails only with a {@link KvFailure}.
     *
     * @param nanosLeft how long the caller still waits
     * @param isRepeated whether the caller repeats a write that is refused. It is then refused if
     *     it has had to wait for a connection, and comes again without the requests whose clients
     *     have left meanwhile
     */
    <Q extends Message, A extends Message> CompletableFuture<A> call(
            int leader,
            KvMethod<Q, A> method,
            Q request,
            LongSupplier nanosLeft,
            boolean isRepeated) {
        String address = clientAddress.apply(leader);
        if (address.isEmpty()) {
            return unsent("it has no client address");
        }
        return connections
                .to(address)
                .exceptionallyCompose(
                        failure -> unsent(KvFailure.of(failure).detail().getMessage()))
                .thenCompose(
                        peer -> {
                            if (method != KvMethod.WRITE || peer.connection().isConnected()) {
                                return send(address, peer, method, request, nanosLeft);
                            }
                            // A write that waited for the connection would be sent even if its
                            // caller gave up meanwhile, so a ping waits instead.
                            return send(
                                            address,
                                            peer,
                                            KvMethod.PING,
                                            KvMethod.PING.request(),
                                            nanosLeft)
                                    .exceptionallyCompose(
                                            failure ->
                                                    unsent(
                                                            KvFailure.of(failure)
                                                                    .detail()
                                                                    .getMessage()))
                                    .thenCompose(
                                            connected ->
                                                    isRepeated
                                                            ? unsent("it has only just connected")
                                                            : send(
                                                                    address, peer, method, request,
                                                                    nanosLeft));
                        });
    }

    private <Q extends Message, A extends Message> CompletableFuture<A> send(
            String address, Peer peer, KvMethod<Q, A> method, Q request, LongSupplier nanosLeft) {
        long timeout = nanosLeft.getAsLong();
        if (timeout <= 0) {
            return unsent("the caller has given up");
        }
        if (peer.reach().isLost()) {
            return unsent(silent.getOrDefault(address, KvFailure.NO_ANSWER));
        }
        return peer.connection()
                .call(method, request, timeout)
                .whenComplete((reply, failure) -> recordResult(address, peer.reach(), failure));
    }

    private static <A> CompletableFuture<A> unsent(String reason) {
        return CompletableFuture.failedFuture(
                KvFailure.silence(KvErrorCode.UNAVAILABLE, "", false).withMessage(reason));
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
        } else if (silent.put(address, why.detail().getMessage()) == null) {
            LOG.warn("the leader at {} cannot be reached: {}", address, why.getMessage());
        }
    }

    /**
     * Whether the leader has denied access to this forwarding node. The original caller has already
     * passed this node's access check.
     */
    static boolean isDenied(KvFailure failure) {
        String code = failure.detail().getCode();
        return code.equals(KvErrorCode.UNAUTHENTICATED)
                || code.equals(KvErrorCode.PERMISSION_DENIED);
    }
}
