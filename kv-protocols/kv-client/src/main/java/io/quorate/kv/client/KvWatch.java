package io.quorate.kv.client;

import static io.quorate.kv.client.Requests.bytes;
import static io.quorate.kv.client.Requests.proto;

import io.quorate.api.Bytes;
import io.quorate.calls.Resumption;
import io.quorate.kv.KvChange;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.v1.Change;
import io.quorate.kv.v1.WatchReply;
import io.quorate.kv.v1.WatchRequest;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Delivers the changes under a key prefix, starting at a version: each change once, in version order. If a node fails,
 * the watch resumes at another node.
 *
 * <p>It buffers only a few pages of about 64 KiB each, and requests more only as changes are consumed. A watch that
 * falls so far behind that its next changes are no longer retained fails with {@link #COMPACTED}.
 *
 * <p>For example, the changes of users from a version on:
 *
 * <pre>{@code
 * try (KvWatch watch = client.watch("default", Bytes.utf8("user-"), from)) {
 *     while (seen.size() < count) {
 *         seen.add(watch.next());
 *     }
 * }
 * }</pre>
 *
 * <p>Not thread-safe, except for {@link #close}.
 */
public final class KvWatch implements AutoCloseable {

    /** The error code of a watch whose next changes are no longer retained. */
    public static final String COMPACTED = KvErrorCode.COMPACTED;

    /** How often a wait checks whether the watch was closed. */
    private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final Duration LONGEST = Duration.ofDays(365);

    private final Calls calls;
    private final String columnFamily;
    private final Bytes prefix;
    private final long silenceNanos;
    private final Resumption resumption;
    private final LinkedBlockingQueue<WatchEvent> events = new LinkedBlockingQueue<>();
    private final ArrayDeque<KvChange> page = new ArrayDeque<>();

    /** When the current stream last delivered a reply, or was opened. */
    private long silentSinceNanos;

    private long nextVersion;

    private volatile @Nullable WatchStream stream;
    private volatile boolean closed;

    KvWatch(Calls calls, String columnFamily, Bytes prefix, long fromVersion) {
        this(calls, columnFamily, prefix, fromVersion, Resumption.SILENCE_NANOS);
    }

    /** @param silenceNanos how long a node may be silent before the watch moves to another */
    KvWatch(Calls calls, String columnFamily, Bytes prefix, long fromVersion, long silenceNanos) {
        this.calls = calls;
        this.silenceNanos = silenceNanos;
        this.columnFamily = columnFamily;
        this.prefix = prefix;
        this.nextVersion = fromVersion;
        this.resumption =
                new Resumption(calls.routes(), calls.retries(RetryPolicy.Operation.WATCH), calls.timeoutNanos());
    }

    /**
     * The version at which a new watch would resume this one. If some changes of that version were already consumed,
     * the new watch delivers them again.
     */
    public long nextVersion() {
        return page.isEmpty() ? nextVersion : page.getFirst().version();
    }

    /** Like {@link #next(Duration)}, but without a timeout. */
    public KvChange next() throws InterruptedException {
        while (true) {
            Optional<KvChange> change = next(Duration.ofHours(1));
            if (change.isPresent()) {
                return change.get();
            }
        }
    }

    /**
     * Waits for the next change; returns empty if none arrives within the timeout.
     *
     * @throws KvClientException with the code {@link #COMPACTED} if the next changes are no longer retained;
     *     {@code INVALID_CF} if the column family does not exist, or did not at the first version; or {@code CLOSED}.
     *     Any other code means that no node served the watch within the client's timeout and {@link RetryPolicy};
     *     calling this method again then resumes the watch
     */
    public Optional<KvChange> next(Duration timeout) throws InterruptedException {
        long timeoutNanos = timeout.compareTo(LONGEST) < 0 ? timeout.toNanos() : LONGEST.toNanos();
        long since = System.nanoTime();
        while (page.isEmpty()) {
            requireOpen();
            long now = System.nanoTime();
            long left = timeoutNanos - (now - since);
            long pause = stream == null ? resumption.retryAtNanos() - now : 0;
            if (pause > 0) {
                events.poll(Math.max(0, Math.min(Math.min(left, pause), STEP_NANOS)), TimeUnit.NANOSECONDS);
                if (pause >= left && left <= STEP_NANOS) {
                    return Optional.empty();
                }
                continue;
            }
            WatchStream current = stream == null ? open() : stream;
            long quiet = silenceNanos - (now - silentSinceNanos);
            WatchEvent event = events.poll(Math.max(0, Math.min(left, quiet)), TimeUnit.NANOSECONDS);
            requireOpen();
            if (event != null) {
                if (event.stream() == current) {
                    silentSinceNanos = System.nanoTime();
                    onEvent(current, event);
                }
            } else if (quiet <= left) {
                failOver(current, KvFailure.silence(KvErrorCode.UNAVAILABLE, "its stream has stalled", true));
            } else {
                return Optional.empty();
            }
        }
        return Optional.of(page.removeFirst());
    }

    private void requireOpen() {
        if (closed) {
            throw new KvClientException(KvErrorCode.CLOSED, "the watch is closed");
        }
        if (calls.isClosed()) {
            throw Calls.closedException();
        }
    }

    private WatchStream open() {
        silentSinceNanos = System.nanoTime();
        WatchStream opened = WatchStream.open(
                calls.connection(resumption.endpoint()),
                WatchRequest.newBuilder()
                        .setColumnFamily(columnFamily)
                        .setPrefix(proto(prefix))
                        .setFromVersion(nextVersion)
                        .build(),
                events);
        stream = opened;
        if (closed) {
            close();
        }
        return opened;
    }

    private void onEvent(WatchStream current, WatchEvent event) {
        WatchReply reply = event.reply();
        if (reply == null) {
            failOver(current, Objects.requireNonNull(event.failure()));
            return;
        }
        resumption.onReply(reply.getThroughVersion() >= nextVersion);
        for (Change change : reply.getChangesList()) {
            page.add(new KvChange(
                    change.getVersion(),
                    bytes(change.getKey()),
                    change.hasValue() ? Optional.of(bytes(change.getValue())) : Optional.empty()));
        }
        nextVersion = reply.getThroughVersion() + 1;
        current.requestReply();
    }

    /**
     * Schedules a new stream at the next node. Throws if the error is permanent, or if the timeout or the attempt limit
     * is reached.
     */
    private void failOver(WatchStream from, KvFailure failure) {
        from.cancel();
        stream = null;
        requireOpen();
        KvClientException error = error(failure);
        boolean isFinal =
                !resumption.judge(KvRequest.classify(failure, !error.isFinal())).isRetryable();
        if (isFinal || error.code().equals(COMPACTED) || !resumption.failOver()) {
            throw error;
        }
    }

    private KvClientException error(KvFailure failure) {
        String code = failure.isAnswer() ? failure.detail().getCode() : KvErrorCode.UNAVAILABLE;
        String message = failure.detail().getMessage();
        return code.equals(KvErrorCode.TOO_OLD)
                ? new KvClientException(
                        COMPACTED,
                        "the changes from version " + nextVersion + " on are not all kept any more: " + message)
                : new KvClientException(code, message, !failure.isAnswer());
    }

    /** Cancels the watch, and makes a blocked {@link #next} throw. */
    @Override
    public void close() {
        closed = true;
        WatchStream current = stream;
        if (current != null) {
            current.cancel();
            // Wakes the thread that is blocked in next().
            current.end();
        }
    }
}
