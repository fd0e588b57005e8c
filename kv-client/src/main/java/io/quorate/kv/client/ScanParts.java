package io.quorate.kv.client;

import static io.quorate.kv.client.Requests.freshness;

import io.quorate.api.ReadMode;
import io.quorate.kv.KvEntry;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.Backoff;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.v1.RangeReply;
import io.quorate.kv.v1.RangeRequest;
import io.quorate.kv.v1.ReadVersionRequest;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a scan, which may come from several nodes. Guarded by itself; the lock is not held
 * during calls of nodes or the user.
 *
 * <p>It has at most one stream at a time. If that fails, it requests {@link #rest} from another
 * node.
 */
final class ScanParts {

    /** The most parts that are requested or received, and not taken. */
    private static final int PARTS_MAX = 2;

    private static final long PATIENCE_NANOS_MIN = TimeUnit.SECONDS.toNanos(1);
    private static final long PATIENCE_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);
    private static final long CHECK_MILLIS_MIN = 50;

    private final Calls calls;
    private final ReadMode mode;
    private final long patienceNanos;
    private final ArrayDeque<RangeReply> parts = new ArrayDeque<>();

    /** The request for the parts that have not come yet. */
    private RangeRequest rest;

    /** Whether all parts have come. */
    private boolean complete;

    private boolean hasMore;

    /** Whether any part has come. */
    private boolean hasBrought;

    /** The number of streams that have failed since the last page arrived. */
    private int failedAttempts;

    /** The entries that the user waits for; null if it does not. */
    private @Nullable CompletableFuture<List<KvEntry>> asked;

    private @Nullable ScanStream stream;
    private @Nullable RuntimeException failure;

    /** Whether a node is being looked for. */
    private boolean reaching;

    /** Whether a check for the node's silence is scheduled. */
    private boolean watching;

    /** Since when the user waits; if it does not, when a node was last looked for. */
    private long waitingSinceNanos;

    /** Since when the node has been silent while the user waits. */
    private long silentSinceNanos;

    /**
     * Makes no call yet.
     *
     * @param patienceNanos how long a node may be silent before another one is asked
     */
    ScanParts(Calls calls, RangeRequest request, ReadMode mode, long patienceNanos) {
        this.calls = calls;
        this.rest = request;
        this.mode = mode;
        this.patienceNanos = patienceNanos;
    }

    /** How long a node may be silent, so that another one can be asked within the timeout. */
    static long patienceNanos(long timeoutNanos) {
        return Math.max(PATIENCE_NANOS_MIN, Math.min(PATIENCE_NANOS_MAX, timeoutNanos / 2));
    }

    /** See {@link KvScan#next}. */
    CompletableFuture<List<KvEntry>> next() {
        CompletableFuture<List<KvEntry>> next;
        ScanStream current = null;
        synchronized (this) {
            if (asked != null) {
                throw new IllegalStateException("the entries before are still on the way");
            }
            RangeReply part = parts.poll();
            if (part != null) {
                next = CompletableFuture.completedFuture(Requests.entries(part));
                current = stream;
            } else if (failure != null) {
                return CompletableFuture.failedFuture(failure);
            } else if (complete) {
                return CompletableFuture.completedFuture(List.of());
            } else {
                next = new CompletableFuture<>();
                asked = next;
                waitingSinceNanos = System.nanoTime();
                silentSinceNanos = waitingSinceNanos;
            }
        }
        // Not under the lock, which the thread that brings a part takes.
        if (current != null) {
            current.askForMore();
        }
        goOn();
        watchSilence();
        return next;
    }

    /** The version of all entries; absent as long as none have come. */
    synchronized OptionalLong version() {
        return rest.hasVersion() ? OptionalLong.of(rest.getVersion()) : OptionalLong.empty();
    }

    /** Whether the range holds more entries than its limit allows; known when all have come. */
    synchronized boolean hasMore() {
        return hasMore;
    }

    /** Finds a node, unless there is one. */
    private void goOn() {
        synchronized (this) {
            if (stream != null || reaching || complete || failure != null) {
                return;
            }
            reaching = true;
            if (asked == null) {
                waitingSinceNanos = System.nanoTime();
            }
        }
        reach();
    }

    /** Finds a node that serves, and the version if there is none yet; then opens the stream. */
    private void reach() {
        ReadVersionRequest request =
                ReadVersionRequest.newBuilder().setFreshness(freshness(mode)).build();
        long since = waitingSince();
        calls.read(KvMethod.READ_VERSION, request, since + calls.timeoutNanos())
                .whenComplete(
                        (reply, problem) -> {
                            if (reply != null) {
                                open(reply.getVersion());
                            } else {
                                retry(error(problem), since == waitingSince());
                            }
                        });
    }

    private synchronized long waitingSince() {
        return waitingSinceNanos;
    }

    private static KvClientException error(@Nullable Throwable problem) {
        Throwable cause = problem == null ? Calls.closedException() : FutureFailure.of(problem);
        return cause instanceof KvClientException error
                ? error
                : new KvClientException(KvErrorCode.INTERNAL, String.valueOf(cause));
    }

    private void open(long version) {
        String endpoint = calls.routes().target();
        ScanStream opened = new ScanStream(this, endpoint);
        RangeRequest request;
        int free;
        synchronized (this) {
            reaching = false;
            if (failure != null) {
                return;
            }
            if (!rest.hasVersion()) {
                rest = rest.toBuilder().setVersion(version).build();
            }
            rest = rest.toBuilder().setFreshness(freshness(mode)).build();
            request = rest;
            stream = opened;
            free = Math.max(1, PARTS_MAX - parts.size());
            silentSinceNanos = System.nanoTime();
        }
        opened.follow(
                calls.connection(endpoint).open(KvMethod.RANGE_STREAM, request, free, opened));
    }

    void take(ScanStream from, RangeReply part) {
        CompletableFuture<List<KvEntry>> waiting = null;
        synchronized (this) {
            if (stream != from) {
                return;
            }
            Optional<RangeRequest> next = KvMethod.RANGE_STREAM.next(rest, part);
            rest = next.orElse(rest);
            complete = next.isEmpty();
            hasMore = complete && part.getHasMore();
            hasBrought = true;
            failedAttempts = 0;
            if (asked != null && (complete || part.getEntriesCount() > 0)) {
                waiting = asked;
                asked = null;
            } else if (part.getEntriesCount() > 0) {
                parts.add(part);
            }
        }
        if (waiting != null) {
            from.askForMore();
            waiting.complete(Requests.entries(part));
        }
    }

    void failed(ScanStream from, KvFailure problem) {
        synchronized (this) {
            if (stream != from) {
                return;
            }
            stream = null;
            if (complete || failure != null) {
                return;
            }
            reaching = true;
        }
        if (calls.followsLeader()) {
            calls.routes().avoid(from.endpoint());
        }
        retry(KvClientException.of(problem), false);
    }

    /**
     * Continues from the same place, unless the error is final or the user has waited for too long.
     * If the user does not wait, it continues when the user asks for more.
     *
     * @param isTried whether nodes were tried for as long as the user waits
     */
    private void retry(KvClientException error, boolean isTried) {
        boolean ends = isFinal(error) || !calls.followsLeader();
        Backoff backoff = calls.backoff(RetryPolicy.Operation.SCAN);
        long delayMillis;
        synchronized (this) {
            if (!ends && asked == null) {
                reaching = false;
                return;
            }
            failedAttempts++;
            ends |= isTried || isLate() || !backoff.allowsRetry(failedAttempts);
            long nanosLeft = waitingSinceNanos + calls.timeoutNanos() - System.nanoTime();
            delayMillis =
                    Math.min(
                            backoff.delayMillis(failedAttempts),
                            TimeUnit.NANOSECONDS.toMillis(nanosLeft) + 1);
        }
        if (ends) {
            end(error);
            return;
        }
        calls.pause(delayMillis)
                .whenComplete(
                        (over, closed) -> {
                            if (closed == null) {
                                reach();
                            } else {
                                end(error(closed));
                            }
                        });
    }

    /** Another node may not have reached the version yet that the last one has brought parts of. */
    private synchronized boolean isFinal(KvClientException error) {
        return error.isFinal() && !(hasBrought && error.code().equals(KvErrorCode.VERSION_AHEAD));
    }

    private boolean isLate() {
        return System.nanoTime() - waitingSinceNanos >= calls.timeoutNanos();
    }

    /** Checks for silence as long as the user waits. */
    private void watchSilence() {
        long pauseNanos;
        synchronized (this) {
            if (watching || asked == null) {
                return;
            }
            watching = true;
            long now = System.nanoTime();
            pauseNanos =
                    Math.min(
                            silentSinceNanos + patienceNanos - now,
                            waitingSinceNanos + calls.timeoutNanos() - now);
        }
        long pauseMillis = TimeUnit.NANOSECONDS.toMillis(pauseNanos) + 1;
        calls.pause(Math.max(CHECK_MILLIS_MIN, pauseMillis))
                .whenComplete(
                        (over, closed) -> {
                            synchronized (this) {
                                watching = false;
                            }
                            if (closed == null) {
                                leaveIfSilent();
                                watchSilence();
                            } else {
                                end(error(closed));
                            }
                        });
    }

    /** Abandons a node that is silent while the user waits. */
    private void leaveIfSilent() {
        ScanStream current;
        synchronized (this) {
            boolean isSilent = System.nanoTime() - silentSinceNanos >= patienceNanos;
            current = asked != null && (isSilent || isLate()) ? stream : null;
        }
        if (current != null) {
            failed(current, KvFailure.silence(KvErrorCode.UNAVAILABLE, "it says nothing", false));
            current.cancel();
        }
    }

    /** Ends the scan: the user gets {@code why} and no more parts. */
    void end(RuntimeException why) {
        CompletableFuture<List<KvEntry>> waiting;
        ScanStream current;
        synchronized (this) {
            if (failure != null || (complete && parts.isEmpty())) {
                return;
            }
            failure = why;
            parts.clear();
            waiting = asked;
            asked = null;
            current = stream;
            stream = null;
        }
        if (current != null) {
            current.cancel();
        }
        if (waiting != null) {
            waiting.completeExceptionally(why);
        }
    }
}
