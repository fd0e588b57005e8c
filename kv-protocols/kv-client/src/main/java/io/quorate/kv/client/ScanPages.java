package io.quorate.kv.client;

import static io.quorate.kv.client.Requests.freshness;

import io.quorate.api.ReadMode;
import io.quorate.api.internal.FutureFailure;
import io.quorate.calls.Refusals;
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
 * Fetches and buffers the pages of a {@link KvScan}, which may come from several nodes. The state is guarded by
 * {@code this}; the lock is never held while calling a connection or the user.
 *
 * <p>At most one stream is open at a time. If it fails, the remaining range is requested from another node.
 */
final class ScanPages {

    /** The maximum number of pages that are requested or buffered. */
    private static final int PAGES_MAX = 2;

    private static final long SILENCE_NANOS_MIN = TimeUnit.SECONDS.toNanos(1);
    private static final long SILENCE_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);
    private static final long CHECK_MILLIS_MIN = 50;

    private final Calls calls;
    private final ReadMode mode;
    private final long silenceTimeoutNanos;
    private final ArrayDeque<RangeReply> pages = new ArrayDeque<>();

    private final Refusals refusals;

    /** The request for the pages that have not arrived yet. */
    private RangeRequest rest;

    /** Whether the last page has arrived. */
    private boolean complete;

    private boolean hasMore;

    /** Whether any page has arrived. */
    private boolean receivedPage;

    /** The number of streams that have failed since the last page arrived. */
    private int failedAttempts;

    /**
     * The last refusal since the last page arrived; null if there was none. It says more than a later silence, since
     * the timeout may leave the last attempt no time for its answer.
     */
    private @Nullable KvClientException lastRefusal;

    /** The future that the user is waiting for; null if the user is not waiting. */
    private @Nullable CompletableFuture<List<KvEntry>> pending;

    private @Nullable ScanStream stream;
    private @Nullable RuntimeException failure;

    /** Whether a new stream is being opened. */
    private boolean opening;

    /** Whether a silence check is scheduled. */
    private boolean checkScheduled;

    /**
     * The time from which the client's timeout is measured: when the user started to wait for a page or, if the user is
     * not waiting, when the last attempt to open a stream started.
     */
    private long waitingSinceNanos;

    /** The start of the current node's silence, counted only while the user is waiting. */
    private long silentSinceNanos;

    /**
     * Creates the scan's state; no call is made yet.
     *
     * @param silenceTimeoutNanos how long a node may be silent before the scan moves to another
     */
    ScanPages(Calls calls, RangeRequest request, ReadMode mode, long silenceTimeoutNanos) {
        this.calls = calls;
        this.refusals = new Refusals(calls.routes());
        this.rest = request;
        this.mode = mode;
        this.silenceTimeoutNanos = silenceTimeoutNanos;
    }

    /**
     * The default for how long a node may be silent before the scan moves to another node. It leaves time to try that
     * other node within the client's timeout.
     */
    static long silenceTimeoutNanos(long timeoutNanos) {
        return Math.max(SILENCE_NANOS_MIN, Math.min(SILENCE_NANOS_MAX, timeoutNanos / 2));
    }

    /** See {@link KvScan#next}. */
    CompletableFuture<List<KvEntry>> next() {
        CompletableFuture<List<KvEntry>> next;
        ScanStream current = null;
        synchronized (this) {
            if (pending != null) {
                throw new IllegalStateException("the previous call of next() has not completed");
            }
            RangeReply page = pages.poll();
            if (page != null) {
                next = CompletableFuture.completedFuture(Requests.entries(page));
                current = stream;
            } else if (failure != null) {
                return CompletableFuture.failedFuture(failure);
            } else if (complete) {
                return CompletableFuture.completedFuture(List.of());
            } else {
                next = new CompletableFuture<>();
                pending = next;
                waitingSinceNanos = System.nanoTime();
                silentSinceNanos = waitingSinceNanos;
            }
        }
        // Request the page outside the lock, because the network thread needs the lock to deliver a
        // page.
        if (current != null) {
            current.requestPage();
        }
        ensureStream();
        scheduleSilenceCheck();
        return next;
    }

    /** The version at which all entries are read, once it is known; see {@link KvScan#version}. */
    synchronized OptionalLong version() {
        return rest.hasVersion() ? OptionalLong.of(rest.getVersion()) : OptionalLong.empty();
    }

    /** Whether the range has more entries than the scan's limit allowed; see {@link KvScan#hasMore}. */
    synchronized boolean hasMore() {
        return hasMore;
    }

    /** Opens a stream, unless one is open or being opened, or the scan is over. */
    private void ensureStream() {
        synchronized (this) {
            if (stream != null || opening || complete || failure != null) {
                return;
            }
            opening = true;
            if (pending == null) {
                waitingSinceNanos = System.nanoTime();
            }
        }
        findNode();
    }

    /**
     * Requests a read version, which also finds a node that can serve the scan, and then opens the stream at that node.
     */
    private void findNode() {
        ReadVersionRequest request =
                ReadVersionRequest.newBuilder().setFreshness(freshness(mode)).build();
        long since = waitingSince();
        calls.read(KvMethod.READ_VERSION, request, since + calls.timeoutNanos()).whenComplete((reply, problem) -> {
            if (reply != null) {
                open(reply.getVersion());
            } else {
                KvClientException error = error(problem);
                retry(error, isFinal(error), since == waitingSince());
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
            opening = false;
            if (failure != null) {
                return;
            }
            if (!rest.hasVersion()) {
                rest = rest.toBuilder().setVersion(version).build();
            }
            rest = rest.toBuilder().setFreshness(freshness(mode)).build();
            request = rest;
            stream = opened;
            free = Math.max(1, PAGES_MAX - pages.size());
            silentSinceNanos = System.nanoTime();
        }
        opened.attach(calls.connection(endpoint).open(KvMethod.RANGE_STREAM, request, free, opened));
    }

    void onPage(ScanStream from, RangeReply page) {
        CompletableFuture<List<KvEntry>> waiting = null;
        synchronized (this) {
            if (stream != from) {
                return;
            }
            Optional<RangeRequest> next = KvMethod.RANGE_STREAM.next(rest, page);
            rest = next.orElse(rest);
            complete = next.isEmpty();
            hasMore = complete && page.getHasMore();
            receivedPage = true;
            refusals.clear();
            failedAttempts = 0;
            lastRefusal = null;
            if (pending != null && (complete || page.getEntriesCount() > 0)) {
                waiting = pending;
                pending = null;
            } else if (page.getEntriesCount() > 0) {
                pages.add(page);
            }
        }
        if (waiting != null) {
            from.requestPage();
            waiting.complete(Requests.entries(page));
        }
    }

    void onStreamFailed(ScanStream from, KvFailure problem) {
        KvClientException error = KvClientException.of(problem);
        boolean isFinal;
        synchronized (this) {
            if (stream != from) {
                return;
            }
            stream = null;
            if (complete || failure != null) {
                return;
            }
            opening = true;
            isFinal = !refusals.judge(from.endpoint(), KvRequest.classify(problem, !isFinal(error)))
                    .isRetryable();
        }
        if (calls.followsLeader()) {
            calls.routes().avoid(from.endpoint());
        }
        retry(error, isFinal, false);
    }

    /**
     * Resumes the scan after a backoff, unless the error is permanent, or the timeout or the attempt limit is reached.
     * If the user is not waiting, the scan resumes at the next call of {@link #next} instead.
     *
     * @param timedOut whether the failed call has already used up the user's timeout
     */
    private void retry(KvClientException error, boolean isFinal, boolean timedOut) {
        boolean ends = isFinal || !calls.followsLeader();
        Backoff backoff = calls.backoff(RetryPolicy.Operation.SCAN);
        long delayMillis;
        KvClientException reported;
        synchronized (this) {
            if (!ends && pending == null) {
                opening = false;
                return;
            }
            if (!error.isUnanswered()) {
                lastRefusal = error;
            }
            reported = isFinal || lastRefusal == null ? error : lastRefusal;
            failedAttempts++;
            ends |= timedOut || isTimedOut() || !backoff.allowsRetry(failedAttempts);
            long nanosLeft = waitingSinceNanos + calls.timeoutNanos() - System.nanoTime();
            delayMillis = Math.min(backoff.delayMillis(failedAttempts), TimeUnit.NANOSECONDS.toMillis(nanosLeft) + 1);
        }
        if (ends) {
            end(reported);
            return;
        }
        calls.pause(delayMillis).whenComplete((over, closed) -> {
            if (closed == null) {
                findNode();
            } else {
                end(error(closed));
            }
        });
    }

    /**
     * Whether an error is permanent. {@code VERSION_AHEAD} is not, once a page has arrived: the version exists, and
     * this node has merely not applied it yet.
     */
    private synchronized boolean isFinal(KvClientException error) {
        return error.isFinal() && !(receivedPage && error.code().equals(KvErrorCode.VERSION_AHEAD));
    }

    private boolean isTimedOut() {
        return System.nanoTime() - waitingSinceNanos >= calls.timeoutNanos();
    }

    /** Schedules silence checks for as long as the user is waiting. */
    private void scheduleSilenceCheck() {
        long pauseNanos;
        synchronized (this) {
            if (checkScheduled || pending == null) {
                return;
            }
            checkScheduled = true;
            long now = System.nanoTime();
            pauseNanos = Math.min(
                    silentSinceNanos + silenceTimeoutNanos - now, waitingSinceNanos + calls.timeoutNanos() - now);
        }
        long pauseMillis = TimeUnit.NANOSECONDS.toMillis(pauseNanos) + 1;
        calls.pause(Math.max(CHECK_MILLIS_MIN, pauseMillis)).whenComplete((over, closed) -> {
            synchronized (this) {
                checkScheduled = false;
            }
            if (closed == null) {
                cancelIfSilent();
                scheduleSilenceCheck();
            } else {
                end(error(closed));
            }
        });
    }

    /** Cancels the stream of a node that has been silent too long while the user is waiting. */
    private void cancelIfSilent() {
        ScanStream current;
        synchronized (this) {
            boolean isSilent = System.nanoTime() - silentSinceNanos >= silenceTimeoutNanos;
            current = pending != null && (isSilent || isTimedOut()) ? stream : null;
        }
        if (current != null) {
            onStreamFailed(current, KvFailure.silence(KvErrorCode.UNAVAILABLE, "its stream has stalled", false));
            current.cancel();
        }
    }

    /** Fails the scan with {@code why}, and discards the buffered pages. */
    void end(RuntimeException why) {
        CompletableFuture<List<KvEntry>> waiting;
        ScanStream current;
        synchronized (this) {
            if (failure != null || (complete && pages.isEmpty())) {
                return;
            }
            failure = why;
            pages.clear();
            waiting = pending;
            pending = null;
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
