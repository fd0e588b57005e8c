package io.quorate.kv;

import java.time.Duration;
import java.util.Optional;

/**
 * A fault that one node simulates for a limited time. It does not go through the log, so the replicas stay equal.
 *
 * @param kind the kind of fault
 * @param on the operations that it affects; absent for all that this kind can affect
 * @param probability the probability that an operation is affected, from 0 to 1; 0 clears the fault
 * @param duration how long it lasts, from now on
 */
public record Fault(Kind kind, Optional<Operation> on, double probability, Duration duration) {

    /** The kinds of fault. */
    public enum Kind {
        /** A read times out. A write is executed, but its outcome is reported as unknown. */
        TIMEOUT,
        /** A transaction is refused as if it conflicted. Affects only commits. */
        CONFLICT,
        /** The stored data is reported as damaged. The operation is not executed. */
        CORRUPTION,
        /** The node cannot be reached. The operation is not executed. */
        NETWORK
    }

    /** The kinds of operation that a fault can affect. */
    public enum Operation {
        /** A single write, or a command that opens or ends a session. */
        WRITE,
        COMMIT,
        GET,
        RANGE,
        READ_VERSION,
        COLUMN_FAMILIES,
        /** The read of a watch's next batch of changes. */
        WATCH
    }

    public static final Duration DURATION_MAX = Duration.ofDays(1);

    /**
     * Checks the bounds.
     *
     * @throws KvException with {@link KvError.Invalid}
     */
    public Fault {
        if (!(probability >= 0 && probability <= 1)) {
            throw new KvException(new KvError.Invalid("probability " + probability + " is not from 0 to 1"));
        }
        if (duration.isNegative() || duration.compareTo(DURATION_MAX) > 0) {
            throw new KvException(new KvError.Invalid(
                    "duration " + duration.toMillis() + " ms is not from 0 to " + DURATION_MAX.toMillis()));
        }
        boolean affectsCommits = on.isEmpty() || on.get() == Operation.COMMIT;
        if (kind == Kind.CONFLICT && !affectsCommits) {
            throw new KvException(new KvError.Invalid("only a commit can conflict"));
        }
    }
}
