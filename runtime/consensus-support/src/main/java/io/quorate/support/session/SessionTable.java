package io.quorate.support.session;

import io.quorate.api.Bytes;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The sessions of a group, with the outcomes of their commands, so that a retried command gets its first outcome
 * instead of running again. The table also keeps the group's time: the latest timestamp of any applied command.
 *
 * <p>Invariant: the table depends on the applied commands alone. Its owner stores it with the state, and chooses the
 * format. Only the apply thread uses it.
 */
public final class SessionTable {

    /** The most sessions at a time. Those of remote callers, whose IDs are negative, count apart. */
    public static final int SESSIONS_MAX = 10_000;

    /** The size up to which an outcome is small. Larger ones are counted apart. */
    public static final int SMALL_BYTES_MAX = 256;

    /** The heap that an outcome takes beside its bytes. */
    private static final int OUTCOME_OVERHEAD_BYTES = 64;

    /** The maximum number of expired sessions that one command removes. */
    private static final int EXPIRED_PER_COMMAND = 4;

    /** The group's time is capped at this, so that adding a timeout cannot overflow. */
    private static final long TIME_MILLIS_MAX = 1L << 60;

    /**
     * Receives the changes of the table, in order to persist them. New outcomes are not reported: the code that adds
     * them stores them itself.
     */
    public interface Changes {
        /** The session is new, or its {@link Session#encode record} has changed. */
        void putSession(Session session);

        void deleteSession(long id);

        void deleteOutcome(long id, long sequence);
    }

    /** One session. Unless a remote caller has it, its ID is the position of the command that opened it. */
    public static final class Session {
        private final long id;
        private final long timeoutMillis;
        private long lastMillis;

        /** The heap that its small outcomes take, if a remote caller has it. */
        private long callerBytes;

        private long largeBytes;
        private long largeMillis;

        /**
         * The outcomes by sequence number. The window's floor is the highest sequence number that the client has
         * acknowledged.
         */
        private final SequenceWindow<Bytes> outcomes;

        private Session(long id, long timeoutMillis, long lastMillis, long acknowledged) {
            this.id = id;
            this.timeoutMillis = timeoutMillis;
            this.lastMillis = lastMillis;
            this.outcomes = new SequenceWindow<>(acknowledged);
        }

        public long id() {
            return id;
        }

        /** The highest acknowledged sequence number: the client will not resend any command up to this number. */
        public long acknowledged() {
            return outcomes.floor();
        }

        /** The outcome of the command with this number; null if it has none. */
        public @Nullable Bytes outcome(long sequence) {
            return outcomes.get(sequence);
        }

        /** The size of its large outcomes. */
        public long largeBytes() {
            return largeBytes;
        }

        /** The group's time at which it last got a large outcome. That is not stored. */
        public long largeMillis() {
            return largeMillis;
        }

        /** Visits the outcomes with their sequence numbers. */
        public void forEachOutcome(ObjLongConsumer<Bytes> visitor) {
            outcomes.forEach(visitor);
        }

        /** The record that {@link #loadSession} reads: all fields of the session except its ID and its outcomes. */
        public Bytes encode() {
            ByteBuffer out = ByteBuffer.allocate(3 * Long.BYTES);
            out.putLong(timeoutMillis).putLong(lastMillis).putLong(acknowledged());
            return Bytes.wrap(out.array());
        }

        private long deadlineMillis() {
            return lastMillis + timeoutMillis;
        }
    }

    private final int windowSize;
    private final Map<Long, Session> sessions = new HashMap<>();
    private final TreeSet<Session> byDeadline =
            new TreeSet<>(Comparator.comparingLong(Session::deadlineMillis).thenComparingLong(Session::id));
    private long nowMillis;
    private volatile int callerSessions;
    private long largeCallerBytes;
    private long callerBytes;

    /**
     * Caches the session that {@link #find} returned last, since consecutive commands often belong to the same session.
     */
    private @Nullable Session recent;

    /** No session expires before this time has passed. */
    private long earliestDeadlineMillis;

    /**
     * Creates an empty table.
     *
     * @param windowSize how far a sequence number may be above the highest acknowledged one
     */
    public SessionTable(int windowSize) {
        this.windowSize = windowSize;
    }

    /** The group's time. */
    public long nowMillis() {
        return nowMillis;
    }

    /** The open sessions, as a view in the order of their expiry. */
    public Collection<Session> sessions() {
        return Collections.unmodifiableCollection(byDeadline);
    }

    /** Removes all sessions and sets the time, before a stored table is loaded. */
    public void reset(long storedMillis) {
        sessions.clear();
        byDeadline.clear();
        recent = null;
        callerSessions = 0;
        callerBytes = 0;
        largeCallerBytes = 0;
        nowMillis = storedMillis;
    }

    /** Adds a stored session. Load its outcomes afterwards with {@link #addOutcome}. */
    public void loadSession(long id, Bytes record) {
        ByteBuffer in = record.asByteBuffer();
        Session session = new Session(id, in.getLong(), in.getLong(), in.getLong());
        check(session.lastMillis <= nowMillis, "session %d was last used after the group's time %d", id, nowMillis);
        add(session);
    }

    private void add(Session session) {
        if (sessions.putIfAbsent(session.id, session) != null) {
            throw new IllegalStateException("session " + session.id + " is opened twice");
        }
        byDeadline.add(session);
        countCaller(session.id, 1);
        earliestDeadlineMillis = Math.min(earliestDeadlineMillis, session.deadlineMillis());
    }

    // Only the apply thread writes the count.
    @SuppressWarnings("NonAtomicVolatileUpdate")
    private void countCaller(long id, int change) {
        if (id < 0) {
            callerSessions += change;
        }
    }

    /**
     * The number of remote callers' sessions. Any thread may call this. Internal.
     *
     * @hidden
     */
    public int callerSessions() {
        return callerSessions;
    }

    private @Nullable Session find(long id) {
        if (recent == null || recent.id != id) {
            recent = sessions.get(id);
        }
        return recent;
    }

    /** Advances the group's time, and removes some of the expired sessions. */
    public void advance(long timeMillis, Changes changes) {
        nowMillis = Math.max(nowMillis, Math.min(timeMillis, TIME_MILLIS_MAX));
        for (int i = 0; i < EXPIRED_PER_COMMAND && earliestDeadlineMillis < nowMillis && !byDeadline.isEmpty(); i++) {
            Session first = byDeadline.first();
            earliestDeadlineMillis = first.deadlineMillis();
            if (earliestDeadlineMillis < nowMillis) {
                end(first.id, changes);
            }
        }
    }

    /**
     * Opens a session that expires once it was unused for the timeout.
     *
     * @return false if there are {@link #SESSIONS_MAX} sessions already
     */
    public boolean open(long id, long timeoutMillis, Changes changes) {
        if ((id < 0 ? callerSessions : sessions.size() - callerSessions) >= SESSIONS_MAX) {
            return false;
        }
        Session session = new Session(id, timeoutMillis, nowMillis, 0);
        add(session);
        changes.putSession(session);
        return true;
    }

    /** An open session; null if it has ended. */
    public @Nullable Session get(long id) {
        return sessions.get(id);
    }

    /** Whether the session is open. */
    public boolean contains(long id) {
        return sessions.containsKey(id);
    }

    /** Ends a session, if it is open. */
    public void end(long id, Changes changes) {
        Session session = sessions.remove(id);
        if (session != null) {
            recent = null;
            byDeadline.remove(session);
            countCaller(id, -1);
            callerBytes -= session.callerBytes;
            largeCallerBytes -= id < 0 ? session.largeBytes : 0;
            session.forEachOutcome((outcome, sequence) -> changes.deleteOutcome(id, sequence));
            changes.deleteSession(id);
        }
    }

    /**
     * Begins a command of a session: restarts the session's timeout, and deletes the outcomes that the command
     * acknowledges.
     *
     * @return the session; null if it has ended
     */
    public @Nullable Session renew(long id, long acknowledged, Changes changes) {
        Session session = find(id);
        if (session == null) {
            return null;
        }
        if (session.lastMillis != nowMillis) {
            byDeadline.remove(session);
            session.lastMillis = nowMillis;
            byDeadline.add(session);
        }
        if (acknowledged > session.acknowledged()) {
            for (int i = 1;
                    (id < 0 || session.largeBytes > 0)
                            && i <= Math.min(windowSize, acknowledged - session.acknowledged());
                    i++) {
                account(session, session.outcome(session.acknowledged() + i), -1);
            }
            session.outcomes.raiseFloor(acknowledged, sequence -> changes.deleteOutcome(id, sequence));
        }
        changes.putSession(session);
        return session;
    }

    /**
     * Whether a command that has no recorded outcome may run. Its sequence number must be above the highest
     * acknowledged one, by at most the window size. This rejects a late duplicate of an acknowledged command.
     */
    public boolean isInWindow(Session session, long sequence) {
        return sequence > session.acknowledged() && sequence - session.acknowledged() <= windowSize;
    }

    /** Records an outcome: that of a command that has just run, or one that is being loaded from storage. */
    public void addOutcome(long id, long sequence, Bytes outcome) {
        Session session = find(id);
        if (session == null) {
            throw new IllegalStateException("the store holds an outcome without session " + id);
        }
        check(sequence > session.acknowledged(), "session %d keeps the acknowledged outcome %d", id, sequence);
        check(
                isInWindow(session, sequence),
                "session %d keeps outcome %d, too far above the acknowledged ones",
                id,
                sequence);
        check(session.outcome(sequence) == null, "session %d has executed command %d twice", id, sequence);
        session.outcomes.put(sequence, outcome);
        account(session, outcome, 1);
    }

    /** Replaces a recorded outcome in this table, but not in its owner's storage. */
    public void replaceOutcome(Session session, long sequence, Bytes outcome) {
        account(session, Objects.requireNonNull(session.outcome(sequence)), -1);
        session.outcomes.put(sequence, outcome);
        account(session, outcome, 1);
    }

    private void account(Session session, @Nullable Bytes outcome, int sign) {
        if (outcome != null && outcome.size() > SMALL_BYTES_MAX) {
            long bytes = (long) sign * outcome.size();
            session.largeBytes += bytes;
            session.largeMillis = sign > 0 ? nowMillis : session.largeMillis;
            largeCallerBytes += session.id < 0 ? bytes : 0;
        } else if (session.id < 0 && outcome != null) {
            long bytes = sign * ((long) OUTCOME_OVERHEAD_BYTES + outcome.size());
            session.callerBytes += bytes;
            callerBytes += bytes;
        }
    }

    /**
     * The size of the large outcomes of remote callers. Internal.
     *
     * @hidden
     */
    public long largeCallerBytes() {
        return largeCallerBytes;
    }

    /**
     * The heap that the small outcomes of remote callers take. Internal.
     *
     * @hidden
     */
    public long callerBytes() {
        return callerBytes;
    }

    /**
     * The ID of the remote callers' session whose small outcomes take the most; 0 if callers have no session. Internal.
     *
     * @hidden
     */
    public long largestCallerSession() {
        return byDeadline.stream()
                .filter(each -> each.id < 0)
                .max(Comparator.comparingLong(each -> each.callerBytes))
                .map(Session::id)
                .orElse(0L);
    }

    private static void check(boolean holds, String template, long a, long b) {
        if (!holds) {
            throw new IllegalStateException(String.format(Locale.ROOT, template, a, b));
        }
    }
}
