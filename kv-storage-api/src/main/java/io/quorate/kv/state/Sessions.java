package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvError;
import io.quorate.kv.KvOperationCodec;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.KvView;
import io.quorate.kv.SessionCall;
import io.quorate.support.session.SessionTable;
import io.quorate.support.session.SessionTable.Session;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** The sessions of clients: a {@link SessionTable} that is persisted in the store. */
final class Sessions {

    /**
     * The largest outcome that is kept in memory. Larger ones, such as long replies of programs, are kept only in the
     * store.
     */
    private static final int IN_MEMORY_BYTES_MAX = 256;

    private final class Rows implements SessionTable.Changes {
        private final Changes changes;

        Rows(Changes changes) {
            this.changes = changes;
        }

        @Override
        public void putSession(Session session) {
            unwritten.put(session.id(), session);
        }

        @Override
        public void deleteSession(long id) {
            unwritten.remove(id);
            recent.remove(id);
            changes.delete(Layout.session(id));
        }

        @Override
        public void deleteOutcome(long id, long sequence) {
            changes.delete(Layout.outcome(id, sequence));
        }
    }

    /** The sessions that the present batch of commands has changed. */
    private final Map<Long, Session> unwritten = new LinkedHashMap<>();

    private final RecentReplies recent = new RecentReplies();

    /**
     * The sessions in memory. An empty outcome in this table is a placeholder for an outcome that is kept only in the
     * store.
     */
    private final SessionTable table = new SessionTable(SessionCall.SEQUENCES_OPEN_MAX);

    /** The group's time. */
    long nowMillis() {
        return table.nowMillis();
    }

    int size() {
        return table.sessions().size();
    }

    /** Replaces the sessions and the group's time by those of a stored state. */
    void load(KvView view, long storedMillis) {
        table.reset(storedMillis);
        if (StateRecords.exist(view)) {
            StateRecords.forEach(
                    view, Layout.SESSIONS, (key, value) -> table.loadSession(Layout.number(key, 0), value));
            StateRecords.forEach(
                    view,
                    Layout.OUTCOMES,
                    (key, value) -> addOutcome(Layout.number(key, 0), Layout.number(key, Long.BYTES), value));
        }
    }

    private void addOutcome(long id, long sequence, Bytes outcome) {
        table.addOutcome(id, sequence, outcome.size() > IN_MEMORY_BYTES_MAX ? Bytes.EMPTY : outcome);
    }

    /** Advances the group's time, and removes some of the expired sessions. */
    void advance(long timeMillis, Changes changes) {
        table.advance(timeMillis, new Rows(changes));
    }

    KvOutcome open(long id, long timeoutMillis, Changes changes) {
        if (timeoutMillis < KvCommand.LEASE_MILLIS_MIN || timeoutMillis > KvCommand.LEASE_MILLIS_MAX) {
            return new KvOutcome.Rejected(new KvError.Invalid("a lease of "
                    + timeoutMillis
                    + " ms is not within "
                    + KvCommand.LEASE_MILLIS_MIN
                    + " and "
                    + KvCommand.LEASE_MILLIS_MAX));
        }
        return table.open(id, timeoutMillis, new Rows(changes))
                ? new KvOutcome.Done(id)
                : new KvOutcome.Rejected(new KvError.TooMany("sessions", size() + 1, SessionTable.SESSIONS_MAX));
    }

    void end(long id, Changes changes) {
        table.end(id, new Rows(changes));
    }

    /**
     * Begins a call: renews its session, and deletes the stored outcomes that the client acknowledges with this call.
     * Returns an outcome if the command must not be executed: the stored one for a retry, or an error.
     */
    Optional<KvOutcome> begin(SessionCall call, Changes changes) {
        Session session = table.renew(call.session(), call.acknowledged(), new Rows(changes));
        if (session == null) {
            return Optional.of(new KvOutcome.Rejected(new KvError.SessionExpired(call.session())));
        }
        Bytes outcome = session.outcome(call.sequence());
        if (outcome != null) {
            Bytes key = Layout.outcome(session.id(), call.sequence());
            return Optional.of(KvOperationCodec.decodeOutcome(
                    outcome.isEmpty() ? changes.get(Layout.FAMILY, key).orElseThrow() : outcome));
        }
        return table.isInWindow(session, call.sequence())
                ? Optional.empty()
                : Optional.of(new KvOutcome.Rejected(
                        new KvError.BadSequence(session.id(), call.sequence(), session.acknowledged())));
    }

    /** Stores the outcome of a call that was executed, unless the command ended its own session. */
    void finish(SessionCall call, KvOutcome outcome, Changes changes) {
        if (table.contains(call.session())) {
            Bytes encoded = KvOperationCodec.encode(outcome);
            addOutcome(call.session(), call.sequence(), encoded);
            changes.putReadable(Layout.outcome(call.session(), call.sequence()), encoded);
        }
    }

    /**
     * Ends a part of a {@link MergedCall} that has run. A small reply is not stored: the call counts as acknowledged,
     * so the session rejects a retry, whose reply is in {@link #recent}.
     */
    void finishMerged(SessionCall call, KvOutcome outcome, Changes changes) {
        if (outcome instanceof KvOutcome.Replied replied && replied.reply().size() <= RecentReplies.REPLY_BYTES_MAX) {
            table.renew(call.session(), call.sequence(), new Rows(changes));
            recent.put(call, replied);
        } else {
            finish(call, outcome, changes);
        }
    }

    /** Ends a batch of commands: writes each session that it has changed, once. */
    void finishBatch(Changes changes) {
        unwritten.forEach((id, session) -> changes.put(Layout.session(id), session.encode()));
        unwritten.clear();
    }

    RecentReplies recent() {
        return recent;
    }
}
