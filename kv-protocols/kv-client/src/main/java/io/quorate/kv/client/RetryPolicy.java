package io.quorate.kv.client;

import static java.time.Duration.ofMillis;

import io.quorate.kv.protocol.Backoff;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;

/**
 * The delays and attempt limits of all retries that a client makes. Set it with {@link KvClientConfig#withRetryPolicy}:
 *
 * <pre>{@code
 * Backoff backoff = Backoff.exponential(Duration.ofMillis(50), Duration.ofSeconds(1));
 * RetryPolicy policy = RetryPolicy.DEFAULT.with(Operation.CALL, backoff.withAttemptsMax(5));
 * return KvClientConfig.of(endpoints).withRetryPolicy(policy);
 * }</pre>
 *
 * <p>A policy decides when and how often the client retries, but not which failures: it cannot make a write take effect
 * twice. The client's timeout applies in addition.
 *
 * @param backoffs the operations that do not use their default backoff
 */
public record RetryPolicy(Map<Operation, Backoff> backoffs) {

    /** Uses the default backoff of each {@link Operation}. None limits the number of attempts. */
    public static final RetryPolicy DEFAULT = new RetryPolicy(Map.of());

    /** The operations that a client retries. */
    public enum Operation {
        /**
         * A single read or write. A redirect to the leader counts as an attempt, but is usually followed without a
         * delay. Default: exponential, from 20 to 200 ms.
         */
        CALL(Backoff.exponential(ofMillis(20), ofMillis(200))),
        /** A call of {@link KvAdmin}, or another attempt at a membership change or engine change. Default: 100 ms. */
        ADMIN(Backoff.fixed(ofMillis(100))),
        /**
         * Reopening the stream of a {@link KvScan}. Each page that arrives resets the count of attempts. Default: 50
         * ms.
         */
        SCAN(Backoff.fixed(ofMillis(50))),
        /**
         * Reopening the stream of a {@link KvWatch}. Each reply resets the count of attempts. Default: exponential,
         * from 50 ms to 2 s.
         */
        WATCH(Backoff.exponential(ofMillis(50), ofMillis(2_000))),
        /**
         * Rerunning a transaction after a conflict. Its {@link RetryLimit} applies in addition. Default: exponential,
         * from 4 to 512 ms.
         */
        TRANSACTION(Backoff.exponential(ofMillis(4), ofMillis(512)));

        // A record of durations and numbers is immutable.
        @SuppressWarnings("ImmutableEnumChecker")
        private final Backoff defaultBackoff;

        Operation(Backoff defaultBackoff) {
            this.defaultBackoff = defaultBackoff;
        }
    }

    public RetryPolicy {
        backoffs = Collections.unmodifiableMap(copy(backoffs));
    }

    /** A policy that uses the same backoff for all operations. */
    public static RetryPolicy of(Backoff backoff) {
        RetryPolicy policy = DEFAULT;
        for (Operation operation : Operation.values()) {
            policy = policy.with(operation, backoff);
        }
        return policy;
    }

    /** Returns a copy with another backoff for one operation. */
    public RetryPolicy with(Operation operation, Backoff backoff) {
        Map<Operation, Backoff> changed = copy(backoffs);
        changed.put(operation, backoff);
        return new RetryPolicy(changed);
    }

    /** The backoff that is in effect for an operation. */
    public Backoff backoff(Operation operation) {
        return backoffs.getOrDefault(operation, operation.defaultBackoff);
    }

    private static Map<Operation, Backoff> copy(Map<Operation, Backoff> backoffs) {
        Map<Operation, Backoff> copy = new EnumMap<>(Operation.class);
        copy.putAll(backoffs);
        return copy;
    }
}
