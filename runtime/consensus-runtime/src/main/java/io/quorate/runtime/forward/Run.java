package io.quorate.runtime.forward;

import io.quorate.api.Bytes;
import io.quorate.runtime.Invariant;
import java.util.List;

/**
 * Encoded commands of one session, or their outcomes, with consecutive sequence numbers.
 *
 * @param first the sequence number of the first body
 */
public record Run(long session, long first, List<Bytes> bodies) {

    /**
     * The maximum number of commands in one {@code Run}. It is small because their results are returned together, so
     * the first command waits for the last.
     */
    public static final int LENGTH_MAX = 128;

    public static Run of(long session, long sequence, Bytes body) {
        return new Run(session, sequence, List.of(body));
    }

    /** The bodies from index {@code from} to before {@code to}. */
    public Run slice(int from, int to) {
        return to - from == bodies.size() ? this : new Run(session, first + from, bodies.subList(from, to));
    }

    /** Whether a command or outcome with this session and sequence number may be appended. */
    public boolean isContinuedBy(long nextSession, long sequence) {
        return nextSession == session && sequence == first + bodies.size() && bodies.size() < LENGTH_MAX;
    }

    /** Returns a run with the same session and sequence numbers, which holds one outcome for each command. */
    public Run answeredBy(List<Bytes> outcomes) {
        Invariant.check(
                outcomes.size() == bodies.size(), "%d commands have %d outcomes", bodies.size(), outcomes.size());
        return new Run(session, first, outcomes);
    }
}
