package io.quorate.kv.resp.batch;

import io.netty.util.concurrent.EventExecutor;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.Backoff;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.v1.ErrorDetail;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Repeats a call until it has an answer, or the time is over. An attempt that stays silent is
 * joined by another, since its leader may hang; the first answer counts.
 *
 * <p>A write fails with an unknown outcome unless every attempt was refused.
 */
final class Retry<A> {

    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final long FIRST_SILENCE_MILLIS = 500;
    private static final Backoff BACKOFF = Backoff.fixed(Duration.ofMillis(20));

    private static final Set<String> LASTING =
            Set.of(
                    KvErrorCode.SESSION_EXPIRED,
                    KvErrorCode.SEQUENCE_ERROR,
                    KvErrorCode.PROGRAM_MISSING,
                    KvErrorCode.DISK_FULL,
                    KvErrorCode.DIVERGED,
                    KvErrorCode.CORRUPT,
                    KvErrorCode.INTERNAL);

    private static final ErrorDetail SILENCE =
            ErrorDetail.newBuilder()
                    .setCode(KvErrorCode.TIMEOUT)
                    .setMessage("no majority has answered")
                    .build();

    private final EventExecutor loop;
    private final Supplier<CompletionStage<A>> call;
    private final boolean writes;
    private final long silenceMillis;
    private final long deadlineNanos;
    private final CompletableFuture<A> outcome = new CompletableFuture<>();
    private Future<?> timer = CompletableFuture.completedFuture(null);
    private ErrorDetail lastFailure = SILENCE;
    private int unanswered;
    private int failedAttempts;
    private boolean anyUnknown;

    private Retry(
            EventExecutor loop,
            Supplier<CompletionStage<A>> call,
            boolean writes,
            long silenceMillis) {
        this.loop = loop;
        this.call = call;
        this.writes = writes;
        this.silenceMillis = silenceMillis;
        this.deadlineNanos = loop.ticker().nanoTime() + PATIENCE.toNanos();
    }

    /** A call that changes no data of clients. */
    static <A> CompletionStage<A> harmless(EventExecutor loop, Supplier<CompletionStage<A>> call) {
        return new Retry<>(loop, call, false, FIRST_SILENCE_MILLIS).start();
    }

    /** A read that may take long. A second attempt beside it would only slow it down. */
    static <A> CompletionStage<A> slow(EventExecutor loop, Supplier<CompletionStage<A>> call) {
        return new Retry<>(loop, call, false, PATIENCE.toMillis()).start();
    }

    /** A call with the mark of a session. */
    static <A> CompletionStage<A> write(EventExecutor loop, Supplier<CompletionStage<A>> call) {
        return new Retry<>(loop, call, true, FIRST_SILENCE_MILLIS).start();
    }

    static boolean isTransient(ErrorDetail why) {
        return !why.getCode().startsWith(KvErrorCode.INVALID) && !LASTING.contains(why.getCode());
    }

    private CompletionStage<A> start() {
        attempt();
        return outcome;
    }

    private void attempt() {
        if (loop.ticker().nanoTime() - deadlineNanos >= 0) {
            fail(
                    lastFailure.toBuilder()
                            .setMessage(
                                    "gave up after "
                                            + PATIENCE.toSeconds()
                                            + " s: "
                                            + lastFailure.getMessage()
                                            + "; see 'quorate status'"));
            return;
        }
        unanswered++;
        attemptAfter(silenceMillis * unanswered);
        call.get().whenCompleteAsync(this::answered, loop);
    }

    private void attemptAfter(long millis) {
        timer.cancel(false);
        timer = loop.schedule(this::attempt, millis, TimeUnit.MILLISECONDS);
    }

    private void answered(A reply, @Nullable Throwable failure) {
        unanswered--;
        if (failure == null) {
            timer.cancel(false);
            outcome.complete(reply);
        } else if (!outcome.isDone()) {
            failed(KvFailure.of(failure).detail());
        }
    }

    private void failed(ErrorDetail why) {
        lastFailure = why;
        anyUnknown |= why.getOutcomeUnknown() || why.getCode().equals(KvErrorCode.INTERNAL);
        if (isTransient(why)) {
            attemptAfter(BACKOFF.delayMillis(++failedAttempts));
        } else if (!isInDoubt()) {
            fail(why.toBuilder());
        } else if (!anyUnknown) {
            // The open attempts decide; further ones would keep the doubt alive.
            attemptAfter(
                    TimeUnit.NANOSECONDS.toMillis(deadlineNanos - loop.ticker().nanoTime()) + 1);
        }
    }

    private boolean isInDoubt() {
        return writes && (anyUnknown || unanswered > 0);
    }

    private void fail(ErrorDetail.Builder why) {
        timer.cancel(false);
        outcome.completeExceptionally(KvFailure.answer(why.setOutcomeUnknown(isInDoubt()).build()));
    }
}
