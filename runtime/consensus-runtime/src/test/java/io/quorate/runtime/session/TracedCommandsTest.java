package io.quorate.runtime.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.runtime.forward.Run;
import io.quorate.runtime.host.ManualLanes;
import io.quorate.support.observe.CallOutcome;
import io.quorate.support.observe.CallStep;
import io.quorate.support.observe.CallTracer;
import io.quorate.support.observe.ObservedCall;
import io.quorate.support.observe.ObservedKind;
import io.quorate.support.observe.Observers;
import io.quorate.support.observe.TraceHeaders;
import io.quorate.support.observe.TracePlace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A replica remembers a bounded number of traces, and ends each span however its command ends. */
class TracedCommandsTest {

    private static final long SESSION = 5;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Bytes RESULT = Bytes.utf8("result");

    private final ManualLanes lanes = new ManualLanes();
    private final Observers observers = new Observers(1, 0);
    private final TracedCommands traces = new TracedCommands(observers, lanes, TIMEOUT);
    private final List<CallOutcome> ended = new ArrayList<>();

    TracedCommandsTest() {
        observers.setTracer(new Spans());
    }

    private void receive(long sequence) {
        traces.onReceived(Run.of(SESSION, sequence, TraceHeaders.NONE.encode()));
    }

    @Test
    void aCommandThatNeverComesIsForgottenAfterTheTimeout() {
        receive(1);
        lanes.pass(TIMEOUT.toNanos() / 2);
        receive(2);
        lanes.pass(TIMEOUT.toNanos() / 2);
        lanes.runAll();
        assertThat(ended).containsExactly(CallOutcome.TIMEOUT);

        lanes.pass(TIMEOUT.toNanos() / 2);
        lanes.runAll();
        assertThat(ended).containsExactly(CallOutcome.TIMEOUT, CallOutcome.TIMEOUT);
        assertThat(traces.isEmpty()).isTrue();
    }

    @Test
    void aFullTableKeepsNoFurtherTrace() {
        for (int i = 1; i <= TracedCommands.COUNT_MAX + 1; i++) {
            receive(i);
        }
        assertThat(traces.take(SESSION, TracedCommands.COUNT_MAX + 1)).isNull();
        traces.close();
        receive(1);
        assertThat(ended).hasSize(TracedCommands.COUNT_MAX + 2);
        assertThat(traces.isEmpty()).isTrue();
    }

    @Test
    void aRefusedARepeatedAndAReplacedAttemptEachEnd() {
        receive(1);
        traces.onOutcomes(Run.of(SESSION, 1, Outcome.retry("no leader").encode()));
        assertThat(traces.isEmpty()).isTrue();

        receive(1);
        receive(1);
        traces.onApplied(SESSION, 1, Outcome.of(Outcome.Kind.OUT_OF_ORDER).encode());
        assertThat(traces.isEmpty()).as("an older copy was out of order").isFalse();
        traces.onApplied(SESSION, 1, RESULT);
        assertThat(traces.isEmpty()).isTrue();
        assertThat(ended).containsExactly(CallOutcome.FAILED, CallOutcome.FAILED, CallOutcome.OK);
    }

    @Test
    void aFollowerKeepsTheTraceFromTheLeadersAnswerToItsOwnExecution() {
        ObservedCall call = observers.begin(ObservedKind.SUBMIT);
        traces.onForwarded(SESSION, TracedCommands.add(List.of(), 1, call), NodeId.of(2));
        traces.onOutcomes(Run.of(SESSION, 1, RESULT));
        assertThat(traces.take(SESSION, 1)).isSameAs(call);
        assertThat(ended).containsExactly(CallOutcome.OK);
    }

    /** Stands for every span, and notes how they end. */
    private final class Spans implements CallTracer, TracePlace {
        @Override
        public TracePlace current() {
            return this;
        }

        @Override
        public TracePlace remote(TraceHeaders headers) {
            return this;
        }

        @Override
        public TracePlace start(ObservedKind call) {
            return this;
        }

        @Override
        public TracePlace start(CallStep step) {
            return this;
        }

        @Override
        public TracePlace.Scope enter() {
            return () -> {};
        }

        @Override
        public TraceHeaders headers() {
            return TraceHeaders.NONE;
        }

        @Override
        public void note(String name, long value) {}

        @Override
        public void onRetry(String endpoint) {}

        @Override
        public void end(CallOutcome outcome) {
            ended.add(outcome);
        }
    }
}
