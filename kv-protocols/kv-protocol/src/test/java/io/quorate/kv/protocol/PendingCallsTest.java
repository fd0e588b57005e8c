package io.quorate.kv.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.KvErrorCode;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class PendingCallsTest {

    private static final long HOUR = TimeUnit.HOURS.toNanos(1);

    private final ScheduledExecutorService loop = Executors.newSingleThreadScheduledExecutor();
    private final BlockingQueue<Call> notSent = new LinkedBlockingQueue<>();
    private final AtomicLong nanos = new AtomicLong();
    private final Callbacks callbacks = new Callbacks(nanos::get);
    private final PendingCalls<Call> calls = new PendingCalls<>(loop, callbacks, this::send, notSent::add);

    /** The number of accepted calls at each attempt to send. */
    private final BlockingQueue<Long> sends = new LinkedBlockingQueue<>();

    /** How many calls the network accepts. */
    private volatile int window;

    private static final class Call extends PendingCall<String> {
        Call(long timeoutNanos) {
            super(timeoutNanos);
        }

        KvFailure failure() {
            return future().handle((reply, failure) -> KvFailure.of(failure)).join();
        }
    }

    private void send() {
        sends.add(calls.acceptedCount());
        while (calls.acceptedCount() - calls.unsent().size() < window
                && !calls.unsent().isEmpty()) {
            calls.markSent(calls.unsent().remove());
        }
    }

    private Call submit(long timeoutNanos) {
        Call call = new Call(timeoutNanos);
        calls.submit(call);
        return call;
    }

    @AfterEach
    void stop() {
        loop.shutdownNow();
    }

    @Test
    void onlyASentCallTimesOutWithAnUnknownOutcome() throws Exception {
        window = 1;
        Call sent = submit(1);
        Call unsent = submit(1);
        assertThat(sent.failure().detail().getOutcomeUnknown()).isTrue();
        assertThat(unsent.failure().detail().getOutcomeUnknown()).isFalse();
        assertThat(unsent.failure().detail().getCode()).isEqualTo(KvErrorCode.DEADLINE_EXCEEDED);
        assertThat(loop.submit(calls::isEmpty).get()).isTrue();
    }

    @Test
    void closingFailsSentCallsAndHandsBackAllOthers() throws Exception {
        window = 1;
        Call sent = submit(HOUR);
        Call unsent = submit(HOUR);
        KvFailure lost = KvFailure.silence(KvErrorCode.UNAVAILABLE, "", true);
        loop.submit(() -> calls.close(lost)).get();
        Call late = submit(HOUR);
        assertThat(sent.failure()).isSameAs(lost);
        assertThat(List.of(notSent.take(), notSent.take())).containsExactly(unsent, late);
    }

    /** Returns once a callback waits for {@code end}, with another one behind it. */
    private void beginDelivery(CompletableFuture<Void> end) {
        CompletableFuture<Void> begun = new CompletableFuture<>();
        callbacks.add(() -> {
            begun.complete(null);
            end.join();
        });
        callbacks.add(() -> {});
        callbacks.wake();
        begun.join();
    }

    @Test
    void callsOfOtherThreadsShareABatchWhileRepliesAreDelivered() throws Exception {
        CompletableFuture<Void> end = new CompletableFuture<>();
        beginDelivery(end);
        for (int i = 0; i < 3; i++) {
            submit(HOUR);
            loop.submit(() -> {}).get();
        }
        end.complete(null);

        assertThat(sends.take()).isEqualTo(3);
    }

    @Test
    void aCallbackThatBlocksHoldsUpNoCall() throws Exception {
        CompletableFuture<Void> end = new CompletableFuture<>();
        beginDelivery(end);
        submit(HOUR);
        nanos.set(HOUR);

        assertThat(sends.take()).isEqualTo(1);
        end.complete(null);
    }

    @Test
    void handsBackACallOnceTheEventLoopHasStopped() {
        loop.shutdown();
        Call call = submit(HOUR);
        assertThat(notSent).containsExactly(call);
    }
}
