package io.quorate.kv.protocol;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.kv.KvErrorCode;
import io.quorate.kv.fake.ManualLoop;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

class PendingCallsRaceTest {

    @RaceTest(
            @Planted(
                    in = PendingCalls.class,
                    right = "submitted.add(call); accept.request();",
                    wrong = "accept.request(); submitted.add(call);"))
    void everyCallCompletesAlthoughTheConnectionCloses() {
        explore(80, () -> {
            Link link = new Link();
            Call first = new Call();
            Call second = new Call();
            concurrently(() -> link.calls.submit(first), () -> link.calls.submit(second), () -> {
                link.loop.runDue();
                link.calls.close(KvFailure.silence(KvErrorCode.UNAVAILABLE, "", true));
                link.loop.shutdown();
                link.loop.runDue();
            });
            link.threads.join();
            for (Call call : List.of(first, second)) {
                check(call.future().isDone(), "every call completes");
                check(call.fates.get() == 1, "a call is either sent or handed back");
            }
        });
    }

    private static final class Call extends PendingCall<String> {
        final AtomicInteger fates = new AtomicInteger();

        Call() {
            super(TimeUnit.DAYS.toNanos(1));
        }
    }

    private static final class Link {
        final ManualLoop loop = new ManualLoop();
        final CallbackThreads threads = new CallbackThreads();
        final Callbacks callbacks = new Callbacks(() -> 0, threads, check -> {});
        final PendingCalls<Call> calls = new PendingCalls<>(loop, callbacks, this::send, this::handBack);

        void send() {
            while (!calls.unsent().isEmpty()) {
                Call call = calls.unsent().remove();
                call.fates.incrementAndGet();
                calls.markSent(call);
            }
        }

        void handBack(Call call) {
            call.fates.incrementAndGet();
            callbacks.add(call);
        }
    }
}
