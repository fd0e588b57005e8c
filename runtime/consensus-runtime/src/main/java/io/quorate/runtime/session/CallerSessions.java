package io.quorate.runtime.session;

import io.quorate.api.Bytes;
import io.quorate.runtime.Invariant;
import io.quorate.support.session.SessionTable;

/**
 * Opens and closes the sessions of remote callers, for the {@link Deduplicator}, and watches the results that they
 * keep. Only the apply thread changes it.
 */
final class CallerSessions {

    /**
     * The limit of the small results, which {@link KeptResults} leaves on the heap. Above this, sessions are closed;
     * above twice this, calls are refused until they are.
     */
    static final long KEPT_BYTES_MAX = Math.min(64 << 20, Runtime.getRuntime().maxMemory() / 8);

    /** Hears of the callers' sessions, on the apply thread. */
    interface Listener {
        /** The group has opened such a session at this position; 0 if a loaded state says so. */
        void onInUse(long position);

        /** The sequence number is 0 for an opening, whose session is its tag, and a closing. */
        void onOutcome(long session, long sequence, long position, Bytes outcome);
    }

    private final SessionTable sessions;
    private final SessionRows rows;
    private Listener listener = new Listener() {
        @Override
        public void onInUse(long position) {}

        @Override
        public void onOutcome(long session, long sequence, long position, Bytes outcome) {}
    };

    private volatile long excessSession;
    private volatile boolean isFull;
    private volatile boolean isRoomShort;

    CallerSessions(SessionTable sessions, SessionRows rows) {
        this.sessions = sessions;
        this.rows = rows;
    }

    /** Call it before anything is applied. */
    void setListener(Listener receiver) {
        listener = receiver;
    }

    Bytes open(SessionCommand.OpenForCaller open, long position) {
        listener.onInUse(position);
        rows.beginCallers(sessions.nowMillis());
        long id = CallerIds.session(open.tag(), position);
        boolean isOpened = !sessions.contains(id)
                && (sessions.open(id, open.timeoutMillis(), rows)
                        || (makeRoomFor(id) && sessions.open(id, open.timeoutMillis(), rows)));
        Outcome.Kind kind = isOpened ? Outcome.Kind.OPENED : Outcome.Kind.TOO_MANY_SESSIONS;
        return onOutcome(open.tag(), 0, position, Outcome.of(kind).encode());
    }

    /**
     * Ends the session that expires first, of the user who has the most, unless the user of this ID would then have
     * more.
     */
    private boolean makeRoomFor(long id) {
        long[] ids = sessions.sessions().stream()
                .mapToLong(SessionTable.Session::id)
                .filter(CallerIds::isSession)
                .toArray();
        int[] counts = new int[CallerIds.OWNERS];
        for (long each : ids) {
            counts[CallerIds.ownerOf(each)]++;
        }
        long chosen = id;
        int most = counts[CallerIds.ownerOf(id)] + 1;
        for (long each : ids) {
            if (counts[CallerIds.ownerOf(each)] > most) {
                most = counts[CallerIds.ownerOf(each)];
                chosen = each;
            }
        }
        sessions.end(chosen, rows);
        return chosen != id;
    }

    Bytes close(long session, long position) {
        Invariant.check(
                CallerIds.isSession(session),
                "position %d closes session %d, which is no remote caller's",
                position,
                session);
        sessions.end(session, rows);
        return onOutcome(session, 0, position, Bytes.EMPTY);
    }

    /** Reports the outcome of a command of a caller's session, and returns it. */
    Bytes onOutcome(long session, long sequence, long position, Bytes outcome) {
        measure();
        listener.onOutcome(session, sequence, position, outcome);
        return outcome;
    }

    void onLoaded() {
        if (rows.hasCallers()) {
            listener.onInUse(0);
        }
        measure();
    }

    private void measure() {
        if (isRoomShort != (sessions.largeCallerBytes() >= KeptResults.SHORT_BYTES)) {
            isRoomShort = sessions.largeCallerBytes() >= KeptResults.SHORT_BYTES;
        }
        long kept = sessions.callerBytes();
        if (kept > KEPT_BYTES_MAX || excessSession != 0) {
            isFull = kept > 2 * KEPT_BYTES_MAX;
            if (kept <= KEPT_BYTES_MAX) {
                excessSession = 0;
            } else if (!sessions.contains(excessSession)) {
                excessSession = sessions.largestCallerSession();
            }
        }
    }

    /** The number of open sessions. Any thread may call this. */
    int count() {
        return sessions.callerSessions();
    }

    /** The session to close, since too many results are kept; else 0. Any thread may call this. */
    long excessSession() {
        return excessSession;
    }

    /** Whether further large results would probably have to wait. Any thread may call this. */
    boolean isRoomShort() {
        return isRoomShort;
    }

    /** Whether calls must be refused. Any thread may call this. */
    boolean isFull() {
        return isFull;
    }
}
