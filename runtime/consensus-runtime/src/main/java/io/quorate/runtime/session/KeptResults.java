package io.quorate.runtime.session;

import io.quorate.api.Bytes;
import io.quorate.api.EncodedResult;
import io.quorate.runtime.support.ShortBatch;
import io.quorate.support.session.SessionTable;

/**
 * Bounds the heap of the large results that sessions keep until they are acknowledged. A result without room is
 * {@linkplain SpilledResults spilled}, and its sender is told to try again. It thereby acknowledges the results that
 * have arrived meanwhile, and gets this one once there is room. So the room also bounds the results on their way to a
 * sender. Apply thread only.
 *
 * <p>Invariant: nothing here decides whether a command runs. The size of a result may differ between replicas, as with
 * the text of an exception, or a codec that an upgrade has changed.
 */
final class KeptResults {

    static final long SESSION_BYTES_MAX = 16 << 20;

    /** For the sessions of all remote callers together. They take no room from the replicas. */
    static final long CALLERS_BYTES_MAX = 2 * SESSION_BYTES_MAX;

    /** From this size of the callers' results on, room is short. */
    static final long SHORT_BYTES = CALLERS_BYTES_MAX / 4 * 3;

    /** Once room is short, the results of a caller who has had no new one for this long make way. */
    static final long STALE_MILLIS = 2_000;

    /** The answer while a spilled result waits for room. */
    static final Outcome WAITING =
            Outcome.retry("the command has run, and its result waits for earlier ones to be read");

    /** Stands for a spilled result in its session, and is the answer where the result is gone. */
    static final Bytes ABSENT = Outcome.retry("the command has run, but this replica had no room for its result")
            .encode();

    private final SessionTable sessions;
    private final boolean isTyped;
    private final SpilledResults spilled = new SpilledResults();

    /** No results are stale before this time. It only saves searches. */
    private long searchMillis;

    KeptResults(SessionTable sessions, boolean isTyped) {
        this.isTyped = isTyped;
        this.sessions = sessions;
    }

    SpilledResults spilled() {
        return spilled;
    }

    /** The spilled results stay: an undo loads the sessions too, and these may still need them. */
    void onLoaded() {
        searchMillis = 0;
    }

    /** A rejection is never withheld, because the replicas compare which answers are rejections. */
    boolean mayWithhold(Bytes outcome) {
        return outcome.size() > SessionTable.SMALL_BYTES_MAX
                && !(isTyped && EncodedResult.parse(outcome).kind() == EncodedResult.Kind.THROWN);
    }

    /** Makes way for the results of a call. */
    void makeRoom(SessionTable.Session session) {
        if (CallerIds.isSession(session.id())
                && (sessions.largeCallerBytes() >= SHORT_BYTES || session.largeBytes() >= SESSION_BYTES_MAX)
                && sessions.nowMillis() >= searchMillis) {
            spillStale();
        }
    }

    /** Adds a new outcome to its session, and returns what stands there. */
    Bytes add(SessionTable.Session session, long sequence, Bytes outcome) {
        Bytes kept = outcome;
        if (mayWithhold(outcome) && !hasRoom(session, sequence)) {
            spilled.put(session.id(), sequence, outcome);
            ShortBatch.onWithheld(outcome.size());
            kept = ABSENT;
        }
        sessions.addOutcome(session.id(), sequence, kept);
        return kept;
    }

    /** The answer to a call whose session has this outcome. */
    Bytes answer(SessionTable.Session session, long sequence, Bytes kept) {
        if (!kept.equals(ABSENT) || !spilled.contains(session.id(), sequence)) {
            return kept;
        }
        if (!hasRoom(session, sequence)) {
            return WAITING.encode();
        }
        Bytes outcome = spilled.take(session.id(), sequence).orElse(ABSENT);
        sessions.replaceOutcome(session, sequence, outcome);
        return outcome;
    }

    private boolean hasRoom(SessionTable.Session session, long sequence) {
        // The results of later calls cannot be acknowledged before the oldest one is.
        return (session.largeBytes() < SESSION_BYTES_MAX || sequence == session.acknowledged() + 1)
                && (!CallerIds.isSession(session.id()) || sessions.largeCallerBytes() < CALLERS_BYTES_MAX);
    }

    private void spillStale() {
        searchMillis = sessions.nowMillis() + STALE_MILLIS;
        for (SessionTable.Session session : sessions.sessions()) {
            if (!CallerIds.isSession(session.id()) || session.largeBytes() == 0) {
                continue;
            }
            long staleMillis = session.largeMillis() + STALE_MILLIS;
            if (staleMillis > sessions.nowMillis()) {
                searchMillis = Math.min(searchMillis, staleMillis);
                continue;
            }
            session.forEachOutcome((outcome, sequence) -> {
                if (mayWithhold(outcome)) {
                    spilled.put(session.id(), sequence, outcome);
                    sessions.replaceOutcome(session, sequence, ABSENT);
                }
            });
        }
    }

    /** Frees the spilled results that are acknowledged, or whose sessions have ended. */
    void onBatchEnd() {
        spilled.dropUpTo(id -> {
            SessionTable.Session session = sessions.get(id);
            return session == null ? Long.MAX_VALUE : session.acknowledged();
        });
    }
}
