package io.quorate.runtime.backup;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.runtime.support.ShortBatch;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The state of a salvage, which takes nothing beyond a point: it throws {@link Beyond} instead, after it has applied
 * all that comes before.
 */
final class StateUpTo implements StateMachine {

    /** Ends a replay. */
    static final class Beyond extends RuntimeException {
        private static final long serialVersionUID = 1;

        private Beyond() {
            super(null, null, false, false);
        }
    }

    /** A position, and the time of the state there if that is known. */
    record Moment(long position, OptionalLong timeMillis) {
        @Override
        public String toString() {
            return "position "
                    + position
                    + (timeMillis.isPresent() ? " (" + Instant.ofEpochMilli(timeMillis.getAsLong()) + ")" : "");
        }
    }

    private final SalvageTarget target;
    private final StateMachine state;
    private final RestorePoint point;
    private final boolean appliesCommands;
    private long position;
    private OptionalLong timeMillis = OptionalLong.empty();
    private @Nullable Moment first;
    private boolean isTooLate;

    /** The first command without a time since the last one that has a time; 0 if there is none. */
    private long untimed;

    private StateUpTo(SalvageTarget target, RestorePoint point, boolean appliesCommands) throws IOException {
        this.target = target;
        this.state = target.emptied();
        this.point = point;
        this.appliesCommands = appliesCommands;
    }

    /** Begins with an empty state. */
    static StateUpTo of(SalvageTarget target, RestorePoint point) throws IOException {
        return new StateUpTo(target, point, true);
    }

    /** Only follows the positions and times of the commands. */
    static StateUpTo survey(SalvageTarget target) throws IOException {
        return new StateUpTo(target, RestorePoint.LATEST, false);
    }

    /** Where the state stood with its snapshot, or else its first command; empty without both. */
    Optional<Moment> first() {
        return Optional.ofNullable(first);
    }

    /** Whether the snapshot has turned out to contain a command beyond the point. */
    boolean isTooLate() {
        return isTooLate;
    }

    /** The time of the last command that has one. */
    OptionalLong timeMillis() {
        return timeMillis;
    }

    /** The position of a command that may have been sent after {@link #timeMillis}, at any time. */
    OptionalLong untimed() {
        return untimed == 0 ? OptionalLong.empty() : OptionalLong.of(untimed);
    }

    @Override
    public void restore(long snapshotPosition, InputStream in) throws IOException {
        timeMillis = target.restore(snapshotPosition, in);
        position = snapshotPosition;
        first = new Moment(position, timeMillis);
        if (!point.includes(position, timeMillis.orElse(Long.MIN_VALUE))) {
            throw new Beyond();
        }
    }

    /** Learns the time of the snapshot from one of its last commands. */
    void onContained(Decision decision) {
        OptionalLong known = timeMillis;
        if (!admits(decision)) {
            isTooLate = true;
            throw new Beyond();
        }
        if (known.isPresent() && known.getAsLong() > timeMillis.getAsLong()) {
            timeMillis = known;
        }
        if (first != null && first.position() == position) {
            first = new Moment(position, timeMillis);
        }
    }

    @Override
    public List<Bytes> apply(List<Decision> decisions) {
        List<Decision> admitted = new ArrayList<>();
        for (Decision decision : decisions) {
            if (!admits(decision)) {
                flush(admitted);
                throw new Beyond();
            }
            if (first == null) {
                first = new Moment(decision.position(), timeMillis);
            }
            admitted.add(decision);
            if (target.shiftsTime(decision.command())) {
                flush(admitted);
            }
        }
        flush(admitted);
        return Collections.nCopies(decisions.size(), Bytes.EMPTY);
    }

    private boolean admits(Decision decision) {
        OptionalLong time = target.timeOf(decision.command());
        if (!point.includes(decision.position(), time.orElse(Long.MIN_VALUE))) {
            return false;
        }
        if (time.isPresent()) {
            timeMillis = time;
            untimed = 0;
        } else if (untimed == 0 && !target.isInternal(decision.command())) {
            untimed = decision.position();
        }
        return true;
    }

    private void flush(List<Decision> admitted) {
        if (!admitted.isEmpty()) {
            if (appliesCommands) {
                ShortBatch.replay(state, List.copyOf(admitted));
            }
            position = admitted.get(admitted.size() - 1).position();
            admitted.clear();
        }
    }

    @Override
    public void skipTo(long skipped) {
        if (!point.includes(skipped, Long.MIN_VALUE)) {
            throw new Beyond();
        }
        state.skipTo(skipped);
        position = skipped;
    }

    @Override
    public long lastApplied() {
        return position;
    }

    @Override
    public StateSnapshot prepareSnapshot() {
        throw new UnsupportedOperationException("a salvage takes no snapshot");
    }

    /** Does nothing: the target owns the state. */
    @Override
    public void close() {}
}
