package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvError;
import io.quorate.kv.KvOperationCodec;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.KvView;
import io.quorate.kv.SessionCall;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The sessions of clients, with the outcomes of their commands, so that a retried command gets the
 * same outcome.
 *
 * <p>Invariant: the sessions depend on the applied commands alone, and can be rebuilt from the
 * store.
 */
final class Sessions {

    /** The most sessions at a time. */
    static final int SESSIONS_MAX = 10_000;

    /** The maximum number of expired sessions that one command removes. */
    private static final int EXPIRED_PER_COMMAND = 4;

    /** The group's time is capped at this, so that adding a session timeout cannot overflow. */
    private static final long TIME_MILLIS_MAX = 1L << 60;

    /** Larger outcomes, such as long replies of programs, are kept only in the store. */
    private static final int IN_MEMORY_BYTES_MAX = 256;

    private static final class Session {
        final long id;
        final long timeoutMillis;
        long lastMillis;
        long acknowledged;

        /** The outcomes by sequence number; empty bytes if an outcome is only in the store. */
        final TreeMap<Long, Bytes> outcomes = new TreeMap<>();

        Session(long id, long timeoutMillis, long lastMillis) {
            this.id = id;
            this.timeoutMillis = timeoutMillis;
            this.lastMillis = lastMillis;
        }

        Deadline deadline() {
            return new Deadline(lastMillis + timeoutMillis, id);
        }

        Bytes encode() {
            byte[] bytes = new byte[3 * Long.BYTES];
            ByteBuffer.wrap(bytes).putLong(timeoutMillis).putLong(lastMillis).putLong(acknowledged);
            return Bytes.wrap(bytes);
        }
    }

    private record Deadline(long atMillis, long session) implements Comparable<Deadline> {
        @Override
        public int compareTo(Deadline other) {
            int byTime = Long.compare(atMillis, other.atMillis);
            return byTime != 0 ? byTime : Long.compare(session, other.session);
        }
    }

    private final Map<Long, Session> sessions = new HashMap<>();
    private final TreeSet<Deadline> deadlines = new TreeSet<>();
    private long nowMillis;

    /** The group's time. */
    long nowMillis() {
        return nowMillis;
    }

    int size() {
        return sessions.size();
    }

    /** Starts again with the sessions of a stored state, at its time. */
    void load(KvView view, long storedMillis) {
        sessions.clear();
        deadlines.clear();
        nowMillis = storedMillis;
        if (StateRecords.exist(view)) {
            StateRecords.forEach(
                    view, Layout.SESSIONS, (key, value) -> load(Layout.number(key, 0), value));
            StateRecords.forEach(
                    view,
                    Layout.OUTCOMES,
                    (key, value) ->
                            addOutcome(
                                    Layout.number(key, 0), Layout.number(key, Long.BYTES), value));
        }
    }

    private void load(long id, Bytes record) {
        ByteBuffer in = record.asByteBuffer();
        Session session = new Session(id, in.getLong(), in.getLong());
        session.acknowledged = in.getLong();
        Invariant.check(
                session.lastMillis <= nowMillis,
                "session %d was last used after the group's time %d",
                id,
                nowMillis);
        add(session);
    }

    private void add(Session session) {
        Invariant.check(
                !sessions.containsKey(session.id), "session %d is opened twice", session.id);
        sessions.put(session.id, session);
        deadlines.add(session.deadline());
    }

    private void addOutcome(long id, long sequence, Bytes outcome) {
        Session session = sessions.get(id);
        if (session == null) {
            throw new IllegalStateException("the store holds an outcome without session " + id);
        }
        Invariant.check(
                sequence > session.acknowledged,
                "session %d keeps the acknowledged outcome %d",
                id,
                sequence);
        Invariant.check(
                sequence - session.acknowledged <= SessionCall.SEQUENCES_OPEN_MAX,
                "session %d keeps outcome %d, too far above the acknowledged ones",
                id,
                sequence);
        Invariant.check(
                !session.outcomes.containsKey(sequence),
                "session %d has executed command %d twice",
                id,
                sequence);
        session.outcomes.put(
                sequence, outcome.size() > IN_MEMORY_BYTES_MAX ? Bytes.EMPTY : outcome);
    }

    /** Advances the group's time, and removes some of the expired sessions. */
    void advance(long timeMillis, Changes changes) {
        nowMillis = Math.max(nowMillis, Math.min(timeMillis, TIME_MILLIS_MAX));
        for (int i = 0; i < EXPIRED_PER_COMMAND && !deadlines.isEmpty(); i++) {
            Deadline first = deadlines.first();
            if (first.atMillis() >= nowMillis) {
                return;
            }
            end(first.session(), changes);
        }
    }

    KvOutcome open(long id, long timeoutMillis, Changes changes) {
        if (timeoutMillis < KvCommand.LEASE_MILLIS_MIN
                || timeoutMillis > KvCommand.LEASE_MILLIS_MAX) {
            return new KvOutcome.Rejected(
                    new KvError.Invalid(
                            "a lease of "
                                    + timeoutMillis
                                    + " ms is not within "
                                    + KvCommand.LEASE_MILLIS_MIN
                                    + " and "
                                    + KvCommand.LEASE_MILLIS_MAX));
        }
        if (sessions.size() >= SESSIONS_MAX) {
            return new KvOutcome.Rejected(
                    new KvError.TooMany("sessions", sessions.size() + 1, SESSIONS_MAX));
        }
        Session session = new Session(id, timeoutMillis, nowMillis);
        add(session);
        changes.put(Layout.session(id), session.encode());
        return new KvOutcome.Done(id);
    }

    void end(long id, Changes changes) {
        Session session = sessions.remove(id);
        if (session != null) {
            deadlines.remove(session.deadline());
            forget(session, Long.MAX_VALUE, changes);
            changes.delete(Layout.session(id));
        }
    }

    private static void forget(Session session, long upTo, Changes changes) {
        for (long sequence : List.copyOf(session.outcomes.headMap(upTo, true).keySet())) {
            session.outcomes.remove(sequence);
            changes.delete(Layout.outcome(session.id, sequence));
        }
    }

    /**
     * Begins a call: renews its session, and deletes the outcomes that it acknowledges. Returns an
     * outcome if the command must not be executed: the stored one for a retry, or an error.
     */
    Optional<KvOutcome> begin(SessionCall call, Changes changes) {
        Session session = sessions.get(call.session());
        if (session == null) {
            return Optional.of(new KvOutcome.Rejected(new KvError.SessionExpired(call.session())));
        }
        deadlines.remove(session.deadline());
        session.lastMillis = nowMillis;
        deadlines.add(session.deadline());
        if (call.acknowledged() > session.acknowledged) {
            session.acknowledged = call.acknowledged();
            forget(session, call.acknowledged(), changes);
        }
        changes.put(Layout.session(session.id), session.encode());
        Bytes outcome = session.outcomes.get(call.sequence());
        if (outcome != null) {
            Bytes key = Layout.outcome(session.id, call.sequence());
            return Optional.of(
                    KvOperationCodec.decodeOutcome(
                            outcome.isEmpty()
                                    ? changes.get(Layout.FAMILY, key).orElseThrow()
                                    : outcome));
        }
        long above = call.sequence() - session.acknowledged;
        return above > 0 && above <= SessionCall.SEQUENCES_OPEN_MAX
                ? Optional.empty()
                : Optional.of(
                        new KvOutcome.Rejected(
                                new KvError.BadSequence(
                                        session.id, call.sequence(), session.acknowledged)));
    }

    /** Stores the outcome of a call that was executed, unless the command ended its own session. */
    void finish(SessionCall call, KvOutcome outcome, Changes changes) {
        Session session = sessions.get(call.session());
        if (session != null) {
            Bytes encoded = KvOperationCodec.encode(outcome);
            addOutcome(session.id, call.sequence(), encoded);
            changes.putReadable(Layout.outcome(session.id, call.sequence()), encoded);
        }
    }
}
