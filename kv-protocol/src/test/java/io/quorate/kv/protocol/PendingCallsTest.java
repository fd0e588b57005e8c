package io.quorate.kv.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.KvErrorCode;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class PendingCallsTest {

    private static final long HOUR = TimeUnit.HOURS.toNanos(1);

    private final ScheduledExecutorService loop = Executors.newSingleThreadScheduledExecutor();
    private final List<Call> notSent = new CopyOnWriteArrayList<>();
    private final PendingCalls<Call> calls =
            new PendingCalls<>(loop, new Callbacks(), this::send, notSent::add);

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
        loop.submit(() -> {}).get();
        assertThat(sent.failure()).isSameAs(lost);
        assertThat(notSent).containsExactly(unsent, late);
    }

    @Test
    void handsBackACallOnceTheEventLoopHasStopped() {
        loop.shutdown();
        Call call = submit(HOUR);
        assertThat(notSent).containsExactly(call);
    }
}
