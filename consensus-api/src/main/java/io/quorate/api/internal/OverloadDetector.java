package io.quorate.api.internal;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Decides when a queue of unsent calls is overloaded, and how many it may then hold. Internal, and not thread-safe.
 *
 * <p>A long queue is no overload: a burst drains, and callers who wait for their answers keep it at one length. It is
 * overloaded once its calls wait long <em>and</em> it keeps growing, or once they are about to time out. It is judged
 * only when calls succeed, so an outage is no overload either. A server that is cold, or has lately paused, may soon be
 * much faster, so its calls may wait longer.
 *
 * <p>An overloaded queue holds just enough to keep its server busy, until it has refused nothing for a while, or has
 * run dry. Either can be chance if calls are few. So a short queue that soon grows again is overloaded again, before
 * its calls have waited long and without refusing them.
 *
 * <p>In figures: a long wait is 1.25 s. It is half of the timeout during the first 1,000 calls, and for 10 s after a
 * pause of 0.5 s. An overload ends after 1.8 s without a refusal, or once the queue has been empty for 0.5 s. If fewer
 * than 16 calls fit into such a lull, only a second lull within 1.8 s ends it. If the queue grows again within 10 s of
 * the last refusal, the overload resumes after about 0.5 s, and the calls that wait by then, at most 3 s of work, are
 * still served. Those 10 s begin anew only if the resumed overload lasts for 5 s.
 *
 * @hidden
 */
public final class OverloadDetector {

    /** A little more than the second of work that a burst may bring. */
    private static final long LONG_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(1_250);

    private static final double TIMEOUT_SHARE_MAX = 0.85;

    /** The JVM compiles code by the number of its runs, however long those take. */
    private static final int COLD_CALLS = 1_000;

    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long UNSTEADY_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Growth lasts once it has taken this many steps, each of a least size and duration. */
    private static final int GROWTH_STEPS = 4;

    private static final double STEP_SECONDS_OF_WORK = 0.3;
    private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(400);

    private static final long CALM_NANOS = TimeUnit.MILLISECONDS.toNanos(1_800);
    private static final long DRAINED_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** A lull that lasts for less than this many calls is chance, unless it recurs. */
    private static final int CHANCE_CALLS = 16;

    /** For this long after a proven overload, fewer steps of growth show that it goes on. */
    private static final long RELAPSE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final int RELAPSE_STEPS = 2;

    /** A shorter relapse may be a mere surge, and so makes no further one likelier. */
    private static final long RELAPSE_PROOF_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A longer queue is a new burst or a new overload, and is judged like any other. */
    private static final double RELAPSE_SECONDS_OF_WORK_MAX = 3;

    private static final double OVERLOADED_SECONDS_OF_WORK = 0.2;
    private static final int OVERLOADED_LENGTH_MIN = 2;

    private final LongSupplier nanoTime;
    private final long waitNanosMax;
    private final long patientWaitNanos;
    private final RecentSum perSecond = new RecentSum(Duration.ofSeconds(1));

    private long succeededNanos;
    private long successes;

    /** When calls began to succeed again after an outage, and after the last pause, which may be much shorter. */
    private long resumedNanos;

    private long pausedNanos;

    /** Whether the queue was empty at the last success, and since when it has been. */
    private boolean isDrained;

    private long drainedNanos;

    private int steps;
    private long steppedNanos;
    private int steppedLength;
    private boolean wasFull;

    /** Whether a steady server would have been overloaded, and calls have waited long ever since. */
    private boolean isSuspect;

    private boolean isOverloaded;
    private int lengthMax;
    private long refusedNanos;

    /** From when the current overload counts as proven, and the last refusal of a proven one. */
    private long provenNanos;

    private long provenRefusalNanos;

    /** The time of {@link #CHANCE_CALLS} at the last refusal. */
    private long chanceNanos;

    /** When the queue last filled again after a lull. */
    private long lullNanos;

    /** @param timeout that of the calls, from their arrival */
    public OverloadDetector(Duration timeout, LongSupplier nanoTime) {
        this(timeout, Math.max(LONG_WAIT_NANOS, timeout.toNanos() / 2), nanoTime);
    }

    /** For a queue that cannot refuse the calls that it holds. Those would time out if it waited for a cold server. */
    public static OverloadDetector withoutPatience(Duration timeout, LongSupplier nanoTime) {
        return new OverloadDetector(timeout, LONG_WAIT_NANOS, nanoTime);
    }

    private OverloadDetector(Duration timeout, long patientWaitNanos, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.waitNanosMax = (long) (TIMEOUT_SHARE_MAX * timeout.toNanos());
        this.patientWaitNanos = patientWaitNanos;
        this.steppedNanos = nanoTime.getAsLong();
        this.succeededNanos = steppedNanos;
        this.resumedNanos = steppedNanos;
        this.pausedNanos = steppedNanos - UNSTEADY_NANOS;
        this.lullNanos = steppedNanos;
        this.provenRefusalNanos = steppedNanos - RELAPSE_NANOS;
    }

    /** Whether a new call may join a queue of this length. */
    public boolean admits(int length) {
        if (!isOverloaded || length < lengthMax) {
            return true;
        }
        long now = nanoTime.getAsLong();
        isOverloaded = !endsWithLull(now) && now - refusedNanos < CALM_NANOS;
        if (isOverloaded) {
            recordRefusal(now);
        }
        isDrained = false;
        return !isOverloaded;
    }

    /** Records the lull before the queue filled, if any, and returns whether it ends the overload. */
    private boolean endsWithLull(long nowNanos) {
        long lastedNanos = nowNanos - drainedNanos;
        if (!isDrained || lastedNanos < DRAINED_NANOS) {
            return false;
        }
        boolean recurs = nowNanos - lullNanos < CALM_NANOS;
        lullNanos = nowNanos;
        return recurs || lastedNanos >= chanceNanos;
    }

    /** Records that a limit of memory has refused a call, without which the queue would grow. */
    public void onFull() {
        wasFull = true;
    }

    /**
     * Records that calls have succeeded, and judges the queue.
     *
     * @param waitedNanos how long its oldest call has waited; 0 if it is empty
     * @return how many of its newest calls must be refused
     */
    public int onSucceeded(int count, int length, long waitedNanos, long nowNanos) {
        perSecond.add(count, nowNanos);
        successes += count;
        recordTimes(length, waitedNanos, nowNanos);
        lengthMax = Math.max(OVERLOADED_LENGTH_MIN, (int) (OVERLOADED_SECONDS_OF_WORK * perSecond.get(nowNanos)));
        boolean isGrowing = takesStep(length, nowNanos) && steps >= GROWTH_STEPS;
        boolean growsLate = isGrowing && waitedNanos > LONG_WAIT_NANOS;
        boolean isSteady = successes >= COLD_CALLS && nowNanos - pausedNanos >= UNSTEADY_NANOS;
        isSuspect = growsLate || (isSuspect && waitedNanos > LONG_WAIT_NANOS);
        boolean waitsTooLong = (waitedNanos > waitNanosMax && nowNanos - resumedNanos > waitNanosMax / 4)
                || (growsLate && isSteady)
                || (isSuspect && waitedNanos > patientWaitNanos);
        if (length <= lengthMax || !(waitsTooLong || hasRelapsed(length, nowNanos))) {
            return 0;
        }
        isOverloaded = true;
        isSuspect = false;
        provenNanos = waitsTooLong ? nowNanos : nowNanos + RELAPSE_PROOF_NANOS;
        recordRefusal(nowNanos);
        forgetGrowth(waitsTooLong ? 0 : length);
        return waitsTooLong ? length - lengthMax : 0;
    }

    /** Whether the calls of a queue wait long, and the recent rate would not serve the last of them in time. */
    public boolean isHopeless(int length, long waitedNanos, long nowNanos) {
        return waitedNanos > LONG_WAIT_NANOS
                && length > perSecond.get(nowNanos) * waitNanosMax / TimeUnit.SECONDS.toNanos(1);
    }

    /**
     * Records that the server behind this queue is overloaded, and so is the queue.
     *
     * @return how many of its newest calls must be refused
     */
    public int onServerOverloaded(int length, long nowNanos) {
        isOverloaded = true;
        isDrained = false;
        lengthMax = Math.max(OVERLOADED_LENGTH_MIN, lengthMax);
        recordRefusal(nowNanos);
        return Math.max(0, length - lengthMax);
    }

    private boolean hasRelapsed(int length, long nowNanos) {
        return !isOverloaded
                && steps >= RELAPSE_STEPS
                && nowNanos - provenRefusalNanos < RELAPSE_NANOS
                && length <= RELAPSE_SECONDS_OF_WORK_MAX * perSecond.get(nowNanos);
    }

    private void recordRefusal(long nowNanos) {
        refusedNanos = nowNanos;
        if (nowNanos - provenNanos >= 0) {
            provenRefusalNanos = nowNanos;
        }
        chanceNanos = (long) (TimeUnit.SECONDS.toNanos(CHANCE_CALLS) / perSecond.get(nowNanos));
    }

    private void recordTimes(int length, long waitedNanos, long nowNanos) {
        if (Math.min(waitedNanos, nowNanos - succeededNanos) >= PAUSE_NANOS) {
            pausedNanos = nowNanos;
        }
        if (nowNanos - succeededNanos > waitNanosMax / 2) {
            resumedNanos = nowNanos;
        }
        succeededNanos = nowNanos;
        if (!isDrained) {
            drainedNanos = nowNanos;
        }
        isDrained = length == 0;
    }

    /** Follows the length, and returns whether it has grown by another step. */
    private boolean takesStep(int length, long nowNanos) {
        double step = 1 + STEP_SECONDS_OF_WORK * perSecond.get(nowNanos);
        if (length == 0 || length < steppedLength - 2 * step) {
            forgetGrowth(length);
            return false;
        }
        if (nowNanos - steppedNanos < STEP_NANOS || !(wasFull || length >= steppedLength + step)) {
            return false;
        }
        steps++;
        steppedNanos = nowNanos;
        steppedLength = length;
        wasFull = false;
        return true;
    }

    private void forgetGrowth(int length) {
        steps = 0;
        steppedLength = length;
        wasFull = false;
    }

    /** The calls that the queue holds in an overload. */
    public int lengthMax() {
        return lengthMax;
    }
}
