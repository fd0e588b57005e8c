package io.quorate.runtime.session;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EncodedResult;
import io.quorate.runtime.support.Fields;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What the applied {@link RejectedCommand}s keep from the application. The last of them is a row of the state, so a
 * replica that gets a snapshot knows whether it has missed a verdict. Apply thread only.
 */
final class SkippedSteps {

    /** What the caller of a shed command gets. */
    static final ConsensusError SHED =
            new ConsensusError.Overloaded("the percentage of time for undoing failed commands", 50);

    private static final Bytes SHED_RESULT = EncodedResult.thrown(ConsensusException.class.getName(), SHED.message())
            .stored();

    private final SessionRows rows;

    /** The results of the rejected steps at the position of {@link #last}, by their indexes. */
    private final Map<Integer, Bytes> results = new HashMap<>();

    private Step last = Step.NONE;
    private long shedUpTo;

    SkippedSteps(SessionRows rows) {
        this.rows = rows;
    }

    /** The last step that the state has skipped by a verdict. */
    Step last() {
        return last;
    }

    void add(long position, RejectedCommand verdict) {
        if (position != last.position()) {
            results.clear();
        }
        results.put(verdict.index(), verdict.result());
        last = last.orLater(new Step(position, verdict.index()));
        shedUpTo = Math.max(shedUpTo, verdict.shedUpTo());
        rows.putRejection(encode());
    }

    /** Whether the command at this position is refused, since it has followed a flood. */
    boolean sheds(long position) {
        return position <= shedUpTo && position != last.position();
    }

    boolean skipsTimer(long position, int index) {
        return position == last.position() && results.containsKey(index);
    }

    /** The result of a command that the application must not get; null for any other. */
    @Nullable
    Bytes resultAt(long position) {
        if (position == last.position()) {
            return results.get(0);
        }
        return sheds(position) ? SHED_RESULT : null;
    }

    /** Empty if nothing was ever rejected. */
    Optional<Bytes> row() {
        return last.equals(Step.NONE) ? Optional.empty() : Optional.of(encode());
    }

    private Bytes encode() {
        return Fields.write(out -> {
            last.writeTo(out);
            out.writeLong(shedUpTo);
        });
    }

    void load(Map<Bytes, Bytes> stored) {
        Bytes row = stored.get(SessionRows.REJECTION_KEY);
        Map.Entry<Step, Long> loaded = row == null
                ? Map.entry(Step.NONE, 0L)
                : Fields.read(row, in -> Map.entry(Step.readFrom(in), in.readLong()));
        results.clear();
        last = loaded.getKey();
        shedUpTo = loaded.getValue();
    }
}
