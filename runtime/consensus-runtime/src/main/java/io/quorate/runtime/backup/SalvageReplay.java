package io.quorate.runtime.backup;

import io.quorate.api.NodeId;
import io.quorate.runtime.backup.StateUpTo.Moment;
import io.quorate.runtime.generation.SurvivingState;
import io.quorate.runtime.generation.Survivors;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Internal: builds a state from the files of stopped nodes. It begins with the newest snapshot or store that is not
 * beyond the point, and applies the commands in the logs.
 *
 * <p>The latest state has whatever is left. Any other is exact, or refused: no position before the point is missing,
 * and the files show that nothing else came before it.
 */
public final class SalvageReplay {

    /**
     * The state that the target holds.
     *
     * @param decided the position up to which its commands are known to be decided
     * @param timeMillis the time of its last command that has one
     */
    public record Reached(long decided, OptionalLong timeMillis) {}

    private final Survivors survivors;
    private final SalvageTarget target;
    private final Map<NodeId, Long> applied;
    private final Consumer<String> warnings;

    /** The states to begin with, newest first. */
    private final List<SurvivingState> bases;

    /**
     * @param stores the nodes' own states, if they are kept beside the snapshots and can be used
     * @param applied the positions of those states, also of the ones that are not in {@code stores}
     * @param warnings receives the reason for all that is left out
     */
    public SalvageReplay(
            Survivors survivors,
            SalvageTarget target,
            List<SurvivingState> stores,
            Map<NodeId, Long> applied,
            Consumer<String> warnings) {
        this.survivors = survivors;
        this.target = target;
        this.applied = Map.copyOf(applied);
        this.warnings = warnings;
        List<SurvivingState> empty = survivors.mayHaveInitialData() ? List.of() : List.of(SurvivingState.EMPTY);
        this.bases = Stream.of(stores, survivors.snapshots(), empty)
                .flatMap(List::stream)
                .sorted(Comparator.comparingLong(SurvivingState::position).reversed())
                .toList();
    }

    /** @throws IllegalStateException if the files do not have that state; it says what they have */
    public Reached upTo(RestorePoint point) throws IOException {
        for (SurvivingState base : bases) {
            StateUpTo state = load(base, point).orElse(null);
            if (state == null) {
                continue;
            }
            Optional<Reached> reached =
                    point instanceof RestorePoint.Latest ? Optional.of(replayAll(state)) : replayUpTo(point, state);
            if (reached.isPresent()) {
                return reached.get();
            }
        }
        throw notCovered(point);
    }

    /** Empty if the base is unusable, or beyond the point. */
    private Optional<StateUpTo> load(SurvivingState base, RestorePoint point) throws IOException {
        if (!point.includes(base.position(), Long.MIN_VALUE)) {
            return Optional.empty();
        }
        StateUpTo state = StateUpTo.of(target, point);
        try {
            return base.loader().loadInto(state) ? Optional.of(state) : Optional.empty();
        } catch (StateUpTo.Beyond e) {
            return Optional.empty();
        }
    }

    private Reached replayAll(StateUpTo state) {
        long decided = state.lastApplied();
        survivors
                .replay(state)
                .ifPresent(position -> warnings.accept(
                        "the write at position " + position + " is damaged; it and all later ones are left out"));
        if (state.lastApplied() == 0) {
            throw new IllegalStateException("no node on this machine has any data left");
        }
        return new Reached(decided, state.timeMillis());
    }

    /** Empty if the state's beginning may be beyond the point, so that an older one is needed. */
    private Optional<Reached> replayUpTo(RestorePoint point, StateUpTo state) throws IOException {
        boolean isReached;
        try {
            long end = survivors.replayWithoutGaps(state, applied, state::onContained);
            isReached = !point.includes(end + 1, state.timeMillis().orElse(Long.MIN_VALUE) + 1);
        } catch (StateUpTo.Beyond e) {
            isReached = true;
        }
        if (state.isTooLate()) {
            return Optional.empty();
        }
        if (point instanceof RestorePoint.Time) {
            requireTimes(state);
            if (state.timeMillis().isEmpty()) {
                return Optional.empty();
            }
        }
        if (!isReached || state.first().isEmpty()) {
            throw notCovered(point);
        }
        if (point instanceof RestorePoint.Position exact && state.lastApplied() < exact.last()) {
            state.skipTo(exact.last());
        }
        return Optional.of(new Reached(Math.min(state.lastApplied(), decided()), state.timeMillis()));
    }

    private void requireTimes(StateUpTo state) throws IOException {
        OptionalLong untimed = state.untimed();
        if (untimed.isPresent()) {
            throw new IllegalStateException(
                    "the command at position %s has no time, so name a position instead of a time; %s"
                            .formatted(untimed.getAsLong(), coverage()));
        }
    }

    private long decided() {
        return applied.values().stream().reduce(bases.get(0).position(), Math::max);
    }

    private IllegalStateException notCovered(RestorePoint point) throws IOException {
        return new IllegalStateException(
                "the state at %s is not in these files; %s. Name a point in there, or none for the newest state"
                        .formatted(point, coverage()));
    }

    /** The stretches of the history that can be restored, as a clause. */
    private String coverage() throws IOException {
        List<String> spans = new ArrayList<>();
        long covered = -1;
        for (int i = bases.size() - 1; i >= 0; i--) {
            if (bases.get(i).position() <= covered) {
                continue;
            }
            StateUpTo state = StateUpTo.survey(target);
            if (bases.get(i).loader().loadInto(state)) {
                long end = survivors.replayWithoutGaps(state, applied, state::onContained);
                Moment first = state.first().orElse(null);
                if (first != null) {
                    covered = end;
                    Moment last = new Moment(end, state.timeMillis());
                    spans.add(first.equals(last) ? last.toString() : first + " to " + last);
                }
            }
        }
        return spans.isEmpty() ? "they have no complete state" : "they cover " + String.join(", and ", spans);
    }
}
