package io.quorate.kv.client;

import static io.quorate.kv.client.Requests.bytes;
import static io.quorate.kv.client.Requests.proto;

import io.quorate.api.Bytes;
import io.quorate.kv.KvChange;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.Backoff;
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
 * The writes under a prefix, from a version on: each change once, in the order of the versions. If
 * a node fails, the watch continues at another one from the same place.
 *
 * <p>It keeps only some pages of about a MiB in memory, and requests further ones only as changes
 * are taken. A watch that falls so far behind that the next changes are no longer kept ends with
 * {@link #COMPACTED}.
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
 * <p>Used by one thread, except {@link #close}.
 */
public final class KvWatch implements AutoCloseable {

    /** The code of the end of a watch whose next changes are no longer kept. */
    public static final String COMPACTED = KvErrorCode.COMPACTED;

    /** Nodes send something every second. */
    private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** How often a wait checks whether the watch was closed. */
    private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final Duration LONGEST = Duration.ofDays(365);

    private final Calls calls;
    private final String columnFamily;
    private final Bytes prefix;
    private final long silenceNanos;
    private final LinkedBlockingQueue<WatchArrival> arrivals = new LinkedBlockingQueue<>();
    private final ArrayDeque<KvChange> page = new ArrayDeque<>();

    /** When the serving node last answered, or was first asked. */
    private long silentSinceNanos;

    private String endpoint;
    private long nextVersion;

    /** The number of streams that have failed since the last reply of any node. */
    private int failedAttempts;

    private long failingSinceNanos;

    /** How many nodes in a row have brought nothing new. */
    private int failures;

    /** No node is asked before this. */
    private long retryAtNanos = System.nanoTime();

    private volatile @Nullable WatchStream stream;
    private volatile boolean closed;

    KvWatch(Calls calls, String columnFamily, Bytes prefix, long fromVersion) {
        this(calls, columnFamily, prefix, fromVersion, SILENCE_NANOS);
    }

    /**
     * The same with another patience.
     *
     * @param silenceNanos how long a node may be silent before another one is asked
     */
    KvWatch(Calls calls, String columnFamily, Bytes prefix, long fromVersion, long silenceNanos) {
        this.calls = calls;
        this.silenceNanos = silenceNanos;
        this.columnFamily = columnFamily;
        this.prefix = prefix;
        this.nextVersion = fromVersion;
        this.endpoint = calls.routes().target();
    }

    /**
     * The version from which another watch continues this one. If some of that version's changes
     * were taken already, the other watch brings them again.
     */
    public long nextVersion() {
        return page.isEmpty() ? nextVersion : page.getFirst().version();
    }

    /** The same as {@link #next(Duration)}, but waits as long as it takes. */
    public KvChange next() throws InterruptedException {
        while (true) {
            Optional<KvChange> change = next(Duration.ofHours(1));
            if (change.isPresent()) {
                return change.get();
            }
        }
    }

    /**
     * Waits for a change, for a while; empty if none came.
     *
     * @throws KvClientException with the code {@link #COMPACTED} if the next changes are no longer
     *     kept; {@code INVALID_CF} if the column family is not there, or was not at the first
     *     version; {@code CLOSED}; or another one if no node serves the watch for the client's
     *     timeout: then this may be called again, and the watch continues
     */
    public Optional<KvChange> next(Duration timeout) throws InterruptedException {
        long patience = timeout.compareTo(LONGEST) < 0 ? timeout.toNanos() : LONGEST.toNanos();
        long since = System.nanoTime();
        while (page.isEmpty()) {
            requireOpen();
            long now = System.nanoTime();
            long left = patience - (now - since);
            long pause = stream == null ? retryAtNanos - now : 0;
            if (pause > 0) {
                arrivals.poll(
                        Math.max(0, Math.min(Math.min(left, pause), STEP_NANOS)),
                        TimeUnit.NANOSECONDS);
                if (pause >= left && left <= STEP_NANOS) {
                    return Optional.empty();
                }
                continue;
            }
            WatchStream current = stream == null ? open() : stream;
            long quiet = silenceNanos - (now - silentSinceNanos);
            WatchArrival arrival =
                    arrivals.poll(Math.max(0, Math.min(left, quiet)), TimeUnit.NANOSECONDS);
            requireOpen();
            if (arrival != null) {
                if (arrival.stream() == current) {
                    silentSinceNanos = System.nanoTime();
                    take(current, arrival);
                }
            } else if (quiet <= left) {
                moveOn(
                        current,
                        KvFailure.silence(KvErrorCode.UNAVAILABLE, "it says nothing", true));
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
        WatchStream opened =
                WatchStream.open(
                        calls.connection(endpoint),
                        WatchRequest.newBuilder()
                                .setColumnFamily(columnFamily)
                                .setPrefix(proto(prefix))
                                .setFromVersion(nextVersion)
                                .build(),
                        arrivals);
        stream = opened;
        if (closed) {
            opened.cancel();
        }
        return opened;
    }

    private void take(WatchStream current, WatchArrival arrival) {
        WatchReply reply = arrival.reply();
        if (reply == null) {
            moveOn(current, Objects.requireNonNull(arrival.failure()));
            return;
        }
        failedAttempts = 0;
        if (reply.getThroughVersion() >= nextVersion) {
            failures = 0;
        }
        for (Change change : reply.getChangesList()) {
            page.add(
                    new KvChange(
                            change.getVersion(),
                            bytes(change.getKey()),
                            change.hasValue()
                                    ? Optional.of(bytes(change.getValue()))
                                    : Optional.empty()));
        }
        nextVersion = reply.getThroughVersion() + 1;
        current.takesOneMore();
    }

    /**
     * Continues at another node, unless the error is final or no node has answered for too long.
     */
    private void moveOn(WatchStream from, KvFailure failure) {
        from.cancel();
        stream = null;
        requireOpen();
        KvClientException error = error(failure);
        if (error.isFinal() || error.code().equals(COMPACTED)) {
            throw error;
        }
        long now = System.nanoTime();
        if (failedAttempts++ == 0) {
            failingSinceNanos = now;
        }
        endpoint = calls.followsLeader() ? calls.routes().after(endpoint) : endpoint;
        Backoff backoff = calls.backoff(RetryPolicy.Operation.WATCH);
        if (!backoff.allowsRetry(failedAttempts)
                || now - failingSinceNanos > calls.timeoutNanos()) {
            failedAttempts = 0;
            throw error;
        }
        failures++;
        retryAtNanos = now + TimeUnit.MILLISECONDS.toNanos(backoff.delayMillis(failures));
    }

    private KvClientException error(KvFailure failure) {
        String code = failure.isAnswer() ? failure.detail().getCode() : KvErrorCode.UNAVAILABLE;
        String message = failure.detail().getMessage();
        return code.equals(KvErrorCode.TOO_OLD)
                ? new KvClientException(
                        COMPACTED,
                        "the changes from version "
                                + nextVersion
                                + " on are not all kept any more: "
                                + message)
                : new KvClientException(code, message, !failure.isAnswer());
    }

    /** Ends it, and a wait for its next change. */
    @Override
    public void close() {
        closed = true;
        WatchStream current = stream;
        if (current != null) {
            current.cancel();
            // For the thread that waits.
            current.end();
        }
    }
}
