package io.quorate.runtime.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.runtime.session.CallerAttempts.Applied;
import io.quorate.support.session.CallerFailure;
import java.util.concurrent.CompletableFuture;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

class CallerOrderTest {

    private static final long SESSION = -1;
    private static final Applied RAN = new Applied(1, Outcome.applied(Bytes.EMPTY));

    private final CallerOrder order = new CallerOrder();

    private static CallerCommand call(long sequence, long acknowledged) {
        return new CallerCommand(Bytes.EMPTY, "", "s", sequence, acknowledged, true);
    }

    private CompletableFuture<Applied> pass(long sequence, long acknowledged) {
        CompletableFuture<Applied> attempt = new CompletableFuture<>();
        order.pass(SESSION, call(sequence, acknowledged), () -> attempt);
        return attempt;
    }

    private static void assertRefusedForGood(ThrowingCallable call) {
        assertThatThrownBy(call)
                .matches(thrown -> thrown instanceof CallerFailure failure
                        && failure.code() == CallerFailure.Code.OUT_OF_ORDER
                        && !failure.isOutcomeUnknown());
    }

    @Test
    void whatFollowsARefusedCommandIsRefusedUntilTheCallerHasItsAnswers() {
        CompletableFuture<Applied> first = pass(1, 0);
        pass(2, 0).completeExceptionally(new ConsensusError.Overloaded("a queue", 1).asException());

        assertRefusedForGood(() -> pass(3, 0));

        first.complete(RAN);
        order.check(SESSION, call(3, 0));
    }

    @Test
    void anAcknowledgementIsNewOnce() {
        assertThat(order.acknowledgesMore(SESSION, call(1, 0))).isFalse();
        assertThat(order.acknowledgesMore(SESSION, call(5, 4))).isTrue();
        pass(5, 4);
        assertThat(order.acknowledgesMore(SESSION, call(6, 4))).isFalse();
        assertThat(order.acknowledgesMore(SESSION, call(6, 5))).isTrue();
    }

    @Test
    void whatWaitsBehindASpilledResultIsRefusedAtItsTurn() {
        CompletableFuture<Applied> first = pass(1, 0);
        pass(2, 0);
        order.check(SESSION, call(2, 0));

        first.complete(new Applied(1, KeptResults.WAITING));

        assertRefusedForGood(() -> order.check(SESSION, call(2, 0)));
        order.check(SESSION, call(2, 1));
    }
}
