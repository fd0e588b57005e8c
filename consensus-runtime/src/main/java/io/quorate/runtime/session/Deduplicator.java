package io.quorate.runtime.session;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.session.SessionTable;
import io.quorate.runtime.Invariant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/**
 * Applies session commands, so that each submitted command reaches the application's state once.
 *
 * <p>Invariant: the sessions and keys depend on the applied commands alone, not on their batching.
 * Only the apply thread changes them.
 */
final class Deduplicator {

    /** Receives the outcome of each call, on the apply thread. */
    interface Listener {
        void onOutcome(long session, long sequence, Bytes outcome);
    }

    private final SessionRows rows;
    private final Listener listener;
    private final LongConsumer onBlank;
    private final SessionTable sessions = new SessionTable(SessionCommand.WINDOW_SIZE);
    private final IdempotencyKeys keys;

    /** The group's time, for other threads; 0 until the first session is opened. */
    private volatile long timeMillis;

    private volatile boolean hasPlainCommands;

    /**
     * @param onBlank receives the position of each blank command
     */
    Deduplicator(SessionRows rows, Listener listener, LongConsumer onBlank) {
        this.onBlank = onBlank;
        this.rows = rows;
        this.listener = listener;
        this.keys = new IdempotencyKeys(rows);
    }

    /** The group's time; 0 if no session was ever opened. Any thread may call this. */
    long timeMillis() {
        return timeMillis;
    }

    /** Whether a session was ever opened. Any thread may call this. */
    boolean isInUse() {
        return timeMillis != 0;
    }

    /**
     * Whether the state may contain commands that were proposed directly. Any thread may call this.
     */
    boolean hasPlainCommands() {
        return hasPlainCommands;
    }

    /** Records that the state may contain commands that were proposed directly. */
    void onPlainCommands() {
        if (!hasPlainCommands) {
            hasPlainCommands = true;
        }
    }

    /**
     * Applies a decision, and returns its result.
     *
     * @param state applies an application's command
     */
    Bytes apply(Decision decision, Function<Decision, Bytes> state) {
        if (!SessionCommand.isMarked(decision.command())) {
            onPlainCommands();
            return state.apply(decision);
        }
        SessionCommand command = SessionCommand.decode(decision.command());
        if (command instanceof SessionCommand.Call call) {
            Bytes outcome = call(call, decision, state);
            listener.onOutcome(call.session(), call.sequence(), outcome);
            return outcome;
        }
        if (command instanceof SessionCommand.Open open) {
            return open(open, decision.position()).encode();
        }
        onBlank.accept(decision.position());
        return Bytes.EMPTY;
    }

    private Outcome open(SessionCommand.Open open, long id) {
        advance(Math.max(1, open.timeMillis()));
        return sessions.open(id, open.timeoutMillis(), rows)
                ? new Outcome(Outcome.Kind.OPENED, Bytes.utf8(Long.toString(id)))
                : Outcome.retry("the group has " + SessionTable.SESSIONS_MAX + " sessions");
    }

    private void advance(long millis) {
        sessions.advance(millis, rows);
        keys.expire(sessions.nowMillis());
        if (timeMillis != sessions.nowMillis()) {
            timeMillis = sessions.nowMillis();
            rows.putTime(sessions.nowMillis());
        }
    }

    private Bytes call(
            SessionCommand.Call call, Decision decision, Function<Decision, Bytes> state) {
        // Skipping the call would let this replica diverge from those that have the sessions.
        Invariant.check(
                isInUse(),
                "position %d uses session %d, but the state has lost its session rows",
                decision.position(),
                call.session());
        advance(call.timeMillis());
        SessionTable.Session session = sessions.renew(call.session(), call.acknowledged(), rows);
        if (session == null) {
            return Outcome.of(Outcome.Kind.SESSION_EXPIRED).encode();
        }
        Bytes known = session.outcome(call.sequence());
        if (known != null) {
            return known;
        }
        if (!sessions.isInWindow(session, call.sequence())) {
            return Outcome.retry("the command was already acknowledged").encode();
        }
        Decision inner = new Decision(decision.position(), decision.epoch(), call.command());
        SessionCommand.Key key = call.key();
        Bytes outcome =
                key == null
                        ? execute(inner, state)
                        : keys.executeOnce(
                                key,
                                call.command(),
                                sessions.nowMillis(),
                                () -> execute(inner, state));
        sessions.addOutcome(call.session(), call.sequence(), outcome);
        rows.putOutcome(call.session(), call.sequence(), outcome);
        return outcome;
    }

    private static Bytes execute(Decision decision, Function<Decision, Bytes> state) {
        return Outcome.applied(state.apply(decision)).encode();
    }

    /** Captures all rows. Another thread may read them later. */
    Iterable<Map.Entry<Bytes, Bytes>> captureRows() {
        List<Map.Entry<Bytes, Bytes>> captured = new ArrayList<>();
        captured.add(Map.entry(SessionRows.TIME_KEY, SessionRows.encodeTime(sessions.nowMillis())));
        for (SessionTable.Session session : sessions.sessions()) {
            captured.add(Map.entry(SessionRows.sessionKey(session.id()), session.encode()));
            session.forEachOutcome(
                    (outcome, sequence) ->
                            captured.add(
                                    Map.entry(
                                            SessionRows.outcomeKey(session.id(), sequence),
                                            outcome)));
        }
        List<UsedKey> usedKeys = keys.copy();
        // There may be millions of keys, so they are encoded later, off the apply thread.
        return () ->
                Stream.concat(captured.stream(), usedKeys.stream().map(Deduplicator::rowOf))
                        .iterator();
    }

    private static Map.Entry<Bytes, Bytes> rowOf(UsedKey key) {
        return Map.entry(SessionRows.keyKey(key.name()), key.encode());
    }

    /** Replaces the sessions and keys with stored ones. */
    void load(Map<Bytes, Bytes> stored) {
        Bytes time = stored.get(SessionRows.TIME_KEY);
        sessions.reset(time == null ? 0 : SessionRows.decodeTime(time));
        keys.clear();
        forEach(
                stored,
                SessionRows.SESSION,
                (key, value) -> sessions.loadSession(SessionRows.number(key, 0), value));
        forEach(
                stored,
                SessionRows.OUTCOME,
                (key, value) ->
                        sessions.addOutcome(
                                SessionRows.number(key, 0), SessionRows.number(key, 1), value));
        forEach(
                stored,
                SessionRows.KEY,
                (key, value) -> keys.load(UsedKey.decode(key.slice(1, key.size()), value)));
        timeMillis = sessions.nowMillis();
    }

    private static void forEach(
            Map<Bytes, Bytes> stored, byte kind, BiConsumer<Bytes, Bytes> visitor) {
        stored.forEach(
                (key, value) -> {
                    if (key.get(0) == kind) {
                        visitor.accept(key, value);
                    }
                });
    }
}
