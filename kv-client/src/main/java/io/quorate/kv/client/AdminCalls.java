package io.quorate.kv.client;

import com.google.protobuf.Message;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.OutcomeUnknownException;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvProtocol;
import io.quorate.kv.v1.ErrorDetail;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An operator's calls, which block. They try the presumed leader, then the leader that a refusal
 * names, then the other nodes in turn, until the timeout. Used by one thread at a time.
 */
final class AdminCalls implements AutoCloseable {

    private static final long PAUSE_MILLIS = 100;
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** Whether a call changes something, so that silence leaves its outcome open. */
    enum Effect {
        NONE,
        SOME
    }

    private final KvClientConfig config;
    private final Supplier<Duration> timeLeft;
    private final KvProtocol protocol;
    private final Map<String, KvConnection> connections = new TreeMap<>();

    /** Leaders that were named and did not answer, with the time of that. */
    private final Map<String, Long> silentNanos = new TreeMap<>();

    private String target;

    /** The configured endpoint that was asked last. */
    private String given;

    AdminCalls(KvClientConfig config) {
        this(config, config::timeout);
    }

    AdminCalls(KvClientConfig config, Supplier<Duration> timeLeft) {
        this.config = config;
        this.timeLeft = timeLeft;
        this.protocol = KvProtocol.named(config.protocol());
        // Fails here, and not at the first call.
        config.security().check();
        this.target = config.endpoints().get(0);
        this.given = target;
    }

    Duration timeout() {
        return config.timeout();
    }

    /** When a call that begins now has to end, by {@link System#nanoTime}. */
    long deadline() {
        return System.nanoTime() + nanosOfCall();
    }

    private long nanosOfCall() {
        return Math.min(config.timeout().toNanos(), timeLeft.get().toNanos());
    }

    /**
     * Asks the leader.
     *
     * @throws KvClientException if it was refused
     * @throws OutcomeUnknownException if it may still take effect
     */
    <Q extends Message, A extends Message> A ask(
            KvMethod<Q, A> method, Q request, Effect effect, long deadlineNanos) {
        long reserve = effect == Effect.SOME ? reserveNanos() : 0;
        @Nullable RuntimeException refusal = null;
        while (true) {
            long left = deadlineNanos - System.nanoTime();
            long most = effect == Effect.NONE && config.followLeader() ? PATIENCE_NANOS : left;
            try {
                return askAt(target, method, request, Math.min(left, most));
            } catch (KvFailure failure) {
                RuntimeException error = exception(target, failure, effect);
                if (!isElsewhere(failure, effect) || !config.followLeader()) {
                    throw error;
                }
                refusal = failure.isAnswer() ? error : refusal;
                goOn(failure, deadlineNanos);
                if (deadlineNanos - System.nanoTime() <= reserve) {
                    // The answer of one node says more than the silence of another.
                    throw refusal == null ? error : refusal;
                }
            }
        }
    }

    /**
     * Continues with the leader that the refusal named, if it is reachable, or else with the next
     * endpoint.
     */
    private void goOn(KvFailure failure, long deadlineNanos) {
        if (config.endpoints().contains(target)) {
            given = target;
        } else if (!failure.isAnswer()) {
            silentNanos.put(target, System.nanoTime());
        }
        String leader = failure.detail().getLeaderClientAddress();
        boolean named = KvClientConfig.isEndpoint(leader) && !isSilent(leader);
        boolean sameAgain = named && leader.equals(target);
        target = named ? leader : after(given);
        if (!named || sameAgain) {
            pause(deadlineNanos);
        }
    }

    private boolean isSilent(String leader) {
        @Nullable Long since = silentNanos.get(leader);
        return since != null && System.nanoTime() - since < PATIENCE_NANOS;
    }

    /** Asks one node alone. */
    <Q extends Message, A extends Message> A askOnly(
            String endpoint, KvMethod<Q, A> method, Q request) {
        try {
            return askAt(endpoint, method, request, nanosOfCall());
        } catch (KvFailure failure) {
            throw exception(endpoint, failure, Effect.NONE);
        }
    }

    private <Q extends Message, A extends Message> A askAt(
            String endpoint, KvMethod<Q, A> method, Q request, long nanos) {
        try {
            return connection(endpoint).call(method, request, Math.max(1, nanos)).join();
        } catch (CompletionException e) {
            throw KvFailure.of(e);
        }
    }

    /** Whether another node may have the answer. */
    private static boolean isElsewhere(KvFailure failure, Effect effect) {
        ErrorDetail detail = failure.detail();
        return failure.isAnswer()
                ? detail.getCode().equals(KvErrorCode.NOT_LEADER)
                : !detail.getCode().equals(KvErrorCode.UNIMPLEMENTED)
                        && (effect == Effect.NONE || !detail.getOutcomeUnknown());
    }

    static RuntimeException exception(String endpoint, KvFailure failure, Effect effect) {
        ErrorDetail detail = failure.detail();
        if (!failure.isAnswer() && detail.getCode().equals(KvErrorCode.UNIMPLEMENTED)) {
            return new KvClientException(
                    KvErrorCode.UNIMPLEMENTED,
                    endpoint + ": the server at this address takes no calls of operators");
        }
        String message = endpoint + ": " + detail.getMessage();
        if (!detail.getLeaderClientAddress().isEmpty()) {
            message += "; only the leader does this: name it among the endpoints";
        }
        return effect == Effect.SOME && detail.getOutcomeUnknown()
                ? new OutcomeUnknownException(message)
                : new KvClientException(detail.getCode(), message, !failure.isAnswer());
    }

    /**
     * The connection to a node.
     *
     * @throws IllegalArgumentException if the operator named an endpoint that cannot be called
     */
    KvConnection connection(String endpoint) {
        KvConnection connection =
                connections.computeIfAbsent(
                        endpoint,
                        key ->
                                config.endpoints().contains(key)
                                        ? protocol.connect(key, config.security())
                                        : protocol.connectionTo(key, config.security()));
        connection.reconnect();
        return connection;
    }

    private String after(String endpoint) {
        List<String> endpoints = config.endpoints();
        return endpoints.get((endpoints.indexOf(endpoint) + 1) % endpoints.size());
    }

    /** Pauses before a change is tried again, and returns whether enough time is left for that. */
    boolean awaitRetry(long deadlineNanos) {
        pause(deadlineNanos);
        return deadlineNanos - System.nanoTime() > reserveNanos();
    }

    private long reserveNanos() {
        return RetryReserve.nanos(config.timeout().toNanos());
    }

    /** Waits a little, but not beyond the deadline. */
    private static void pause(long deadlineNanos) {
        long left = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime());
        try {
            Thread.sleep(Math.max(1, Math.min(PAUSE_MILLIS, left)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Calls.closedException();
        }
    }

    @Override
    public void close() {
        connections.values().forEach(KvConnection::close);
        for (KvConnection connection : connections.values()) {
            try {
                connection.awaitEnd();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
