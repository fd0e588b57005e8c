package io.quorate.runtime.session;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.runtime.forward.Run;
import io.quorate.runtime.host.QueuedLanes;
import io.quorate.support.observe.CallOutcome;
import io.quorate.support.observe.CallStep;
import io.quorate.support.observe.CallTracer;
import io.quorate.support.observe.ObservedKind;
import io.quorate.support.observe.Observers;
import io.quorate.support.observe.TraceHeaders;
import io.quorate.support.observe.TracePlace;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

class TracedCommandsRaceTest {

    @RaceTest(
            @Planted(
                    in = TracedCommands.class,
                    right = "!isClosed && entries.size() < COUNT_MAX",
                    wrong = "entries.size() < COUNT_MAX"))
    void aTraceThatArrivesWhileItsReplicaClosesEndsOnceAndIsNotKept() {
        explore(60, () -> {
            Spans spans = new Spans();
            Observers observers = new Observers(1, 0);
            observers.setTracer(spans);
            TracedCommands traces = new TracedCommands(observers, new QueuedLanes(), Duration.ofSeconds(10));
            concurrently(
                    () -> traces.onReceived(Run.of(5, 1, TraceHeaders.NONE.encode())),
                    () -> traces.take(5, 1),
                    traces::close);
            check(traces.isEmpty(), "no trace is left");
            check(spans.ended.get() == 1, "the wait for the quorum has ended once");
        });
    }

    /** Stands for every span, and counts their ends. */
    private static final class Spans implements CallTracer, TracePlace {
        final AtomicInteger ended = new AtomicInteger();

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
            ended.incrementAndGet();
        }
    }
}
