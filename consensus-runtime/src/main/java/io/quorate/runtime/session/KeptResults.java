package io.quorate.runtime.session;

import io.quorate.api.session.SessionTable;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Bounds the results that sessions keep until they are acknowledged. A {@linkplain
 * SessionCommand.Call#isBounded bounded call} runs only while there is room, so the results exceed
 * a limit by at most one of them. Its sender tries it again, and thereby acknowledges the results
 * that have arrived meanwhile. Apply thread only.
 *
 * <p>Invariant: the room depends on the applied commands alone. So these numbers are part of the
 * log's format, and other numbers need another kind of call.
 */
final class KeptResults {

    static final long SESSION_BYTES_MAX = 16 << 20;

    /** For the sessions of all remote callers together. They take no room from the replicas. */
    static final long CALLERS_BYTES_MAX = 2 * SESSION_BYTES_MAX;

    /** From this size of the callers' results on, room is short. */
    static final long SHORT_BYTES = CALLERS_BYTES_MAX / 4 * 3;

    /**
     * Once room is short, a caller's session loses its results if it has run no command for this
     * long. That outlasts a change of the leader, and lets the others go on within their timeout.
     */
    static final long ABANDONED_MILLIS = 5_000;

    /** The most that keeping a result adds to its size. */
    static final int OVERHEAD_BYTES_MAX =
            SessionTable.OUTCOME_OVERHEAD_BYTES + SessionCommand.MARK.size() + 1;

    private final SessionTable sessions;
    private final SessionRows rows;

    /** No results are abandoned before this time. It only saves searches. */
    private long searchMillis;

    KeptResults(SessionTable sessions, SessionRows rows) {
        this.sessions = sessions;
        this.rows = rows;
    }

    void onLoaded() {
        searchMillis = 0;
    }

    /**
     * Returns the size of the results that a call and the next ones of its run may add before this
     * must be asked again. The call may run only if that is positive.
     */
    long makeRoom(SessionTable.Session session, long sequence) {
        if (!CallerIds.isSession(session.id())) {
            return ownRoom(session, sequence);
        }
        if ((sessions.callerBytes() >= SHORT_BYTES || ownRoom(session, sequence) <= 0)
                && sessions.nowMillis() >= searchMillis) {
            dropAbandoned();
        }
        long limit = sessions.callerBytes() < SHORT_BYTES ? SHORT_BYTES : CALLERS_BYTES_MAX;
        return sessions.isInWindow(session, sequence)
                ? Math.min(ownRoom(session, sequence), limit - sessions.callerBytes())
                : 0;
    }

    private static long ownRoom(SessionTable.Session session, long sequence) {
        long own = SESSION_BYTES_MAX - session.keptBytes();
        // The results of later calls cannot be acknowledged before this call has run.
        return sequence == session.acknowledged() + 1 ? Math.max(1, own) : own;
    }

    /** Acknowledges results in their callers' place. The sessions stay, so nothing runs twice. */
    private void dropAbandoned() {
        searchMillis = sessions.nowMillis() + ABANDONED_MILLIS;
        for (SessionTable.Session session : sessions.sessions()) {
            if (!CallerIds.isSession(session.id()) || session.keptBytes() == 0) {
                continue;
            }
            long abandonedMillis = session.lastMillis() + ABANDONED_MILLIS;
            if (abandonedMillis > sessions.nowMillis()) {
                searchMillis = Math.min(searchMillis, abandonedMillis);
            } else {
                AtomicLong last = new AtomicLong();
                session.forEachOutcome((outcome, sequence) -> last.set(sequence));
                sessions.acknowledge(session.id(), last.get(), rows);
            }
        }
    }
}
