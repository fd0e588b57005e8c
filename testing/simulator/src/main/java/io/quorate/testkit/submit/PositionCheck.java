package io.quorate.testkit.submit;

import io.quorate.api.Bytes;
import io.quorate.api.FeedEvent;
import io.quorate.api.FeedPlace;
import io.quorate.api.Position;
import io.quorate.api.Positioned;
import io.quorate.testkit.submit.Executions.Cause;
import io.quorate.testkit.submit.Executions.Execution;
import io.quorate.testkit.submit.Executions.Step;
import java.util.Optional;
import java.util.function.Consumer;

/** Compares feeds, and reads at positions, with the {@link Executions} of a world. */
record PositionCheck(Executions executions, Consumer<String> violations) implements FeedReaders.Check<Step> {

    @Override
    public Step onEvent(Step reached, FeedEvent<Bytes, Bytes> event) {
        Step place = stepOf(event.place());
        Step passed = reached;
        if (!(event instanceof FeedEvent.Advance<Bytes, Bytes>)) {
            Optional<Execution> due = executions.after(reached).filter(next -> is(next, event));
            if (due.isEmpty()) {
                violations.accept("a feed has " + event + " after " + reached + ", wrongly");
                return place;
            }
            passed = due.get().step();
        }
        if (place.compareTo(passed) < 0) {
            violations.accept("a feed goes back from " + passed + " to " + event.place());
        }
        requireNoneBetween(passed, place, "a feed at " + event.place());
        return place;
    }

    private static Step stepOf(FeedPlace place) {
        long index = place.position().index();
        return place.timers() == 0 ? Step.after(index) : new Step(index, place.timers());
    }

    private static boolean is(Execution execution, FeedEvent<Bytes, Bytes> event) {
        if (event instanceof FeedEvent.Command<Bytes, Bytes> applied) {
            return execution.cause().equals(new Cause.Command(applied.command()))
                    && execution.result().equals(applied.result());
        }
        return execution.cause().equals(new Cause.Timer(((FeedEvent.Timer<Bytes, Bytes>) event).name()));
    }

    @Override
    public Step onState(Positioned<Step> state) {
        Step claimed = Step.after(state.position().index());
        requireNoneBetween(state.value(), claimed, "a state at " + state.position());
        requireNoneBetween(claimed, state.value(), "the position " + state.position());
        return claimed;
    }

    void onRead(Position wanted, Positioned<Step> state) {
        onState(state);
        if (wanted.isAfter(state.position())) {
            violations.accept("a read at " + wanted + " sees only " + state.position());
        }
    }

    private void requireNoneBetween(Step from, Step to, String what) {
        executions
                .after(from)
                .filter(next -> next.step().compareTo(to) <= 0)
                .ifPresent(next -> violations.accept(what + " lacks " + next.step()));
    }
}
