package io.quorate.kv.protocol.batch;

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
import org.jspecify.annotations.Nullable;

/**
 * Retries a program call until it succeeds, fails permanently or times out. If an attempt of a read gets no response, a
 * second (hedged) attempt is started in parallel; the first reply counts. A write, which may be large, is sent again
 * only after its attempt has failed: the node fails one that is lost, or whose leader is replaced.
 *
 * <p>A write fails with an unknown outcome unless every attempt was refused, or a refusal was stored in the session as
 * the write's result. It is not repeated once no client waits for it.
 */
final class HedgedCall<A> {

    static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** The code of the failure of a call that no client waits for. No client gets it. */
    private static final String ABANDONED = "ABANDONED";

    /**
     * How long an abandoned write waits for its attempts in flight, whose reply tells its caller what to undo. Other
     * writes wait behind it, so this is little more than it takes to replace a leader that hangs.
     */
    private static final Duration ABANDONED_TIMEOUT = Duration.ofSeconds(2);

    private static final long HEDGE_DELAY_MILLIS = 500;
    private static final long LONG_CALL_POLL_MILLIS = 100;
    private static final Duration LONG_READ_MAX = Duration.ofMinutes(10);
    private static final Backoff BACKOFF = Backoff.fixed(Duration.ofMillis(20));

    private static final Set<String> PERMANENT = Set.of(
            ABANDONED,
            KvErrorCode.SESSION_EXPIRED,
            KvErrorCode.SEQUENCE_ERROR,
            KvErrorCode.PROGRAM_MISSING,
            KvErrorCode.DISK_FULL,
            KvErrorCode.DIVERGED,
            KvErrorCode.CORRUPT,
            KvErrorCode.INTERNAL);

    private static final ErrorDetail NO_RESPONSE = ErrorDetail.newBuilder()
            .setCode(KvErrorCode.TIMEOUT)
            .setMessage("no majority has answered")
            .build();

    /** Makes the attempts of a call. */
    interface Attempts<A> {

        CompletionStage<A> send();

        /**
         * Runs before each attempt, and returns whether a client still waits for the call.
         *
         * @param mayHaveRun whether an earlier attempt may take effect, or has
         */
        default boolean prepare(boolean mayHaveRun) {
            return true;
        }
    }

    private final CallLoop loop;
    private final Attempts<A> call;
    private final boolean writes;
    private final long hedgeDelayMillis;

    /** How long the call is retried while its outcome is unknown. */
    private final Duration unknownTimeout;

    private final CompletableFuture<A> outcome = new CompletableFuture<>();
    private Future<?> timer = CompletableFuture.completedFuture(null);
    private ErrorDetail lastFailure = NO_RESPONSE;
    private long startNanos;

    /** The call that the node was applying when this one last looked. */
    private long seenCall;

    private int unanswered;
    private int failedAttempts;
    private boolean anyUnknown;

    private HedgedCall(
            CallLoop loop, Attempts<A> call, boolean writes, long hedgeDelayMillis, Duration unknownTimeout) {
        this.unknownTimeout = unknownTimeout;
        this.loop = loop;
        this.call = call;
        this.writes = writes;
        this.hedgeDelayMillis = hedgeDelayMillis;
        this.startNanos = loop.nanoTime();
    }

    /** Runs a call that changes no user data, so its outcome is never unknown. */
    static <A> CompletionStage<A> readOnly(CallLoop loop, Attempts<A> call) {
        return new HedgedCall<>(loop, call, false, HEDGE_DELAY_MILLIS, TIMEOUT).start();
    }

    /** Runs a read that may take long. It is not hedged, since a second attempt would only slow it down. */
    static <A> CompletionStage<A> slow(CallLoop loop, Attempts<A> call) {
        return new HedgedCall<>(loop, call, false, TIMEOUT.toMillis(), TIMEOUT).start();
    }

    /** As {@link #slow}, for a read that may run beyond the timeout. That then bounds only its retries. */
    static <A> CompletionStage<A> longRead(CallLoop loop, Attempts<A> call) {
        return new HedgedCall<>(loop, call, false, LONG_READ_MAX.toMillis(), TIMEOUT).start();
    }

    /** Runs a write that carries a session id and a sequence number. */
    static <A> CompletionStage<A> write(CallLoop loop, Duration unknownTimeout, Attempts<A> call) {
        return new HedgedCall<>(loop, call, true, HEDGE_DELAY_MILLIS, unknownTimeout).start();
    }

    static boolean isTransient(ErrorDetail why) {
        return !why.getCode().startsWith(KvErrorCode.INVALID) && !PERMANENT.contains(why.getCode());
    }

    private CompletionStage<A> start() {
        attempt();
        return outcome;
    }

    private void attempt() {
        if (waitsForLongCall()) {
            attemptAfter(LONG_CALL_POLL_MILLIS);
            return;
        }
        Duration timeout = isOutcomeUnknown() ? unknownTimeout : TIMEOUT;
        if (elapsedNanos() >= timeout.toNanos()) {
            fail(lastFailure.toBuilder()
                    .setOutcomeUnknown(isOutcomeUnknown())
                    .setMessage("gave up after "
                            + timeout.toSeconds()
                            + " s: "
                            + lastFailure.getMessage()
                            + "; see 'quorate status'"));
            return;
        }
        if (!call.prepare(isOutcomeUnknown())) {
            onAbandoned();
            return;
        }
        if (writes && unanswered > 0) {
            attemptAfter(hedgeDelayMillis);
            return;
        }
        unanswered++;
        attemptAfter(hedgeDelayMillis * unanswered);
        call.send().whenCompleteAsync(this::onResponse, loop);
    }

    /**
     * Whether the node has been applying one call, such as a long script, since the last look. The cluster is then busy
     * rather than unreachable: another attempt would only queue up, and the timeout restarts.
     */
    private boolean waitsForLongCall() {
        long before = seenCall;
        seenCall = loop.callBeingApplied();
        if (seenCall == 0 || seenCall != before) {
            return false;
        }
        startNanos = loop.nanoTime();
        return true;
    }

    private void onAbandoned() {
        if (unanswered > 0 && elapsedNanos() < ABANDONED_TIMEOUT.toNanos()) {
            attemptAfter(HEDGE_DELAY_MILLIS);
        } else {
            fail(ErrorDetail.newBuilder()
                    .setCode(ABANDONED)
                    .setMessage("its clients have given up")
                    .setOutcomeUnknown(isOutcomeUnknown()));
        }
    }

    private void attemptAfter(long millis) {
        timer.cancel(false);
        timer = loop.schedule(this::attempt, millis, TimeUnit.MILLISECONDS);
    }

    private void onResponse(A reply, @Nullable Throwable failure) {
        unanswered--;
        if (failure == null) {
            timer.cancel(false);
            outcome.complete(reply);
        } else if (!outcome.isDone()) {
            onFailure(KvFailure.of(failure).detail());
        }
    }

    private void onFailure(ErrorDetail why) {
        lastFailure = why;
        anyUnknown |= why.getOutcomeUnknown() || why.getCode().equals(KvErrorCode.INTERNAL);
        if (why.getRecorded()) {
            fail(why.toBuilder());
        } else if (isTransient(why)) {
            attemptAfter(BACKOFF.delayMillis(++failedAttempts));
        } else if (!isOutcomeUnknown()) {
            fail(why.toBuilder());
        } else if (why.getCode().startsWith(KvErrorCode.INVALID)) {
            // This attempt was refused as invalid, as every retry would be, so no retry can reveal
            // whether an earlier attempt took effect. Give up now, since other writes are waiting.
            fail(why.toBuilder().setOutcomeUnknown(true));
        }
    }

    private long elapsedNanos() {
        return loop.nanoTime() - startNanos;
    }

    private boolean isOutcomeUnknown() {
        return writes && (anyUnknown || unanswered > 0);
    }

    private void fail(ErrorDetail.Builder why) {
        timer.cancel(false);
        outcome.completeExceptionally(KvFailure.answer(why.build()));
    }
}
