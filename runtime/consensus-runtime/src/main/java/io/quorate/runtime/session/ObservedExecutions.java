package io.quorate.runtime.session;

import io.quorate.api.AbstractTypedStateMachine;
import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.StateMachine;
import io.quorate.support.observe.CallOutcome;
import io.quorate.support.observe.CallRecorder;
import io.quorate.support.observe.CallStep;
import io.quorate.support.observe.ObservedCall;
import io.quorate.support.observe.Observers;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Times the commands that the state machine executes, and runs each within its trace. It changes no batch. Only the
 * apply thread uses it.
 *
 * <p>The clock is read once for each command, whose end is the beginning of the next. Short commands that succeed are
 * reported together, when their batch ends.
 */
final class ObservedExecutions implements BiFunction<Decision, Function<Decision, Bytes>, Bytes> {

    private final Observers observers;
    private final boolean isTyped;

    /** Null for a state that belongs to no replica. */
    private final @Nullable TracedCommands traces;

    /** The decisions from the call that is being applied on; empty outside a call, or if no command is traced. */
    private List<Decision> run = List.of();

    private long session;
    private long firstSequence;

    /** The index in {@link #run} from which the next command is looked for. */
    private int next;

    private boolean isTimed;
    private long lastNanos;
    private int shortCount;
    private long shortNanos;

    ObservedExecutions(StateMachine state, Observers observers, @Nullable TracedCommands traces) {
        this.observers = observers;
        this.isTyped = state instanceof AbstractTypedStateMachine<?, ?>;
        this.traces = traces;
    }

    /** For a state that belongs to no replica. */
    static ObservedExecutions unobserved(StateMachine state) {
        return new ObservedExecutions(state, new Observers(Observers.NONE, Observers.NONE), null);
    }

    /** The first of these decisions is this call. Those that are executed with it have the next sequence numbers. */
    void beginCalls(SessionCommand.Call first, List<Decision> decisions) {
        run = traces == null || traces.isEmpty() ? List.of() : decisions;
        session = first.session();
        firstSequence = first.sequence();
        next = 0;
    }

    /** Those calls have these outcomes, whether they were executed or not. */
    void endCalls(List<Bytes> outcomes) {
        if (traces != null && !run.isEmpty()) {
            run = List.of();
            for (int i = 0; i < outcomes.size(); i++) {
                traces.onApplied(session, firstSequence + i, outcomes.get(i));
            }
        }
    }

    /** Call it before the state machine gets commands, and {@link #endBatch} after that, also if it throws. */
    void beginBatch() {
        isTimed = observers.isTimed();
        if (isTimed) {
            lastNanos = System.nanoTime();
        }
    }

    void endBatch() {
        if (shortCount > 0) {
            observers.onExecuted(CallOutcome.OK, shortCount, shortNanos);
            shortCount = 0;
            shortNanos = 0;
        }
    }

    /** Whether the commands of this batch must run through this object. */
    boolean isObserved() {
        return isTimed || !run.isEmpty();
    }

    /** Executes one command. */
    @Override
    public Bytes apply(Decision decision, Function<Decision, Bytes> code) {
        ObservedCall step = stepOf(decision);
        CallOutcome outcome = CallOutcome.FAILED;
        try {
            Bytes result = step == null ? code.apply(decision) : step.within(() -> code.apply(decision));
            outcome = isTyped ? CallOutcome.ofStored(result) : CallOutcome.OK;
            return result;
        } finally {
            onEnd(step, outcome, 1);
        }
    }

    /** Executes commands that a state machine on plain bytes takes in one call. They share its time equally. */
    List<Bytes> applyTogether(List<Decision> decisions, StateMachine state) {
        if (!isObserved()) {
            return state.apply(decisions);
        }
        ObservedCall step = decisions.size() == 1 ? stepOf(decisions.getFirst()) : null;
        CallOutcome outcome = CallOutcome.FAILED;
        try {
            List<Bytes> results = step == null ? state.apply(decisions) : step.within(() -> state.apply(decisions));
            outcome = CallOutcome.OK;
            return results;
        } finally {
            onEnd(step, outcome, decisions.size());
        }
    }

    /** Begins the step of a command's call; null if it has no trace here. */
    private @Nullable ObservedCall stepOf(Decision decision) {
        while (next < run.size() && run.get(next).position() < decision.position()) {
            next++;
        }
        if (traces == null || next >= run.size() || run.get(next).position() != decision.position()) {
            return null;
        }
        ObservedCall call = traces.take(session, firstSequence + next);
        if (call == null) {
            return null;
        }
        ObservedCall step = call.begin(CallStep.EXECUTE, observers);
        step.note("quorate.position", decision.position());
        return step;
    }

    private void onEnd(@Nullable ObservedCall step, CallOutcome outcome, int count) {
        if (step != null) {
            step.end(outcome);
        }
        if (outcome == CallOutcome.FAILED) {
            // The failure passes endCalls by, and the replay that undoes it has other commands.
            run = List.of();
        }
        if (!isTimed) {
            return;
        }
        long now = System.nanoTime();
        long nanos = now - lastNanos;
        lastNanos = now;
        if (outcome == CallOutcome.OK && nanos <= CallRecorder.SHORT_EXECUTION_NANOS) {
            shortCount += count;
            shortNanos += nanos;
        } else {
            observers.onExecuted(outcome, count, nanos);
        }
    }
}
