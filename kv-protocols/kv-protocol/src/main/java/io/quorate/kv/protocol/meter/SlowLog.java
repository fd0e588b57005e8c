package io.quorate.kv.protocol.meter;

import io.quorate.api.Bytes;
import io.quorate.kv.protocol.access.Requester;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The newest slow requests of one protocol at one node. Thread-safe.
 *
 * <p>A write that takes long to apply makes all writes behind it slow too. Such a {@link Culprit} is marked, and its
 * victims do not push it out of the log. The node learns of it twice, in either order: when it has applied it, and, if
 * the client is its own, when it sends the reply.
 */
public final class SlowLog {

    public static final Duration DEFAULT_THRESHOLD = Duration.ofMillis(100);

    private static final int DEFAULT_LENGTH = 128;
    private static final int LENGTH_MAX = 10_000;
    private static final int ARGUMENTS_MAX = 32;
    private static final int ARGUMENT_BYTES_MAX = 128;
    private static final int SUSPECTS_MAX = 2_048;

    /** How far apart the two reports of one culprit may be. */
    private static final long MATCH_MILLIS = 30_000;

    private final String protocol;
    private final RequestMeter.Host host;
    private final Deque<SlowRequest> others = new ArrayDeque<>();
    private final Deque<SlowRequest> culprits = new ArrayDeque<>();

    /**
     * The first slow writes that ended while this node was still applying. A culprit ends before most of its victims.
     */
    private final List<SlowRequest> suspects = new ArrayList<>();

    private volatile long thresholdNanos = DEFAULT_THRESHOLD.toNanos();
    private int lengthMax = DEFAULT_LENGTH;
    private long nextId;

    SlowLog(String protocol, RequestMeter.Host host) {
        this.protocol = protocol;
        this.host = host;
    }

    public long thresholdMicros() {
        return thresholdNanos / 1_000;
    }

    /** Sets from which time on a request is slow, until the node stops. If negative, none is. */
    public void setThresholdMicros(long micros) {
        thresholdNanos = TimeUnit.MICROSECONDS.toNanos(micros);
    }

    public boolean isSlow(long nanos) {
        long threshold = thresholdNanos;
        return nanos >= threshold && threshold >= 0;
    }

    public synchronized int lengthMax() {
        return lengthMax;
    }

    /** Sets how many entries are kept, until the node stops. At most 10,000 are. */
    public synchronized void setLengthMax(long entries) {
        lengthMax = (int) Math.max(0, Math.min(entries, LENGTH_MAX));
        trim();
    }

    /** The entries, newest first. */
    public synchronized List<SlowRequest> entries() {
        return Stream.concat(culprits.stream(), others.stream())
                .sorted(Comparator.comparingLong(SlowRequest::id).reversed())
                .toList();
    }

    public synchronized void reset() {
        others.clear();
        culprits.clear();
        suspects.clear();
    }

    void add(String command, MeteredRequest request, RequestKind kind, RequestOutcome outcome, long nanos) {
        KeyName key = request.key();
        Optional<Requester> requester = Optional.of(request.requester());
        List<Bytes> arguments = shorten(request.arguments());
        boolean writes = kind == RequestKind.WRITE;
        long fingerprint = writes ? request.fingerprint() : 0;
        SlowRequest entry;
        synchronized (this) {
            entry = new SlowRequest(
                    nextId++,
                    host.millis(),
                    nanos,
                    0,
                    0,
                    protocol,
                    command,
                    key,
                    outcome,
                    requester,
                    arguments,
                    fingerprint);
            SlowRequest applied = writes ? unclaimedCulprit(entry) : null;
            if (applied != null) {
                culprits.remove(applied);
                entry = entry.asCulprit(applied);
            } else if (writes && host.isApplying()) {
                suspect(entry);
            }
            keep(entry);
        }
        host.onSlow(entry);
    }

    /** Records that this node took long to apply a request, whichever node has its client. */
    public void addCulprit(Culprit culprit, long position, long applyNanos) {
        SlowRequest entry;
        synchronized (this) {
            SlowRequest applied = new SlowRequest(
                    nextId++,
                    host.millis(),
                    applyNanos,
                    applyNanos,
                    position,
                    protocol,
                    culprit.command(),
                    culprit.key(),
                    RequestOutcome.OK,
                    Optional.empty(),
                    List.of(),
                    culprit.fingerprint());
            Optional<SlowRequest> answered = Stream.concat(suspects.stream(), others.stream())
                    .filter(each -> isSame(applied, each))
                    .findFirst();
            answered.ifPresent(others::remove);
            suspects.clear();
            entry = answered.map(request -> request.asCulprit(applied)).orElse(applied);
            keep(entry);
        }
        host.onSlow(entry);
    }

    private @Nullable SlowRequest unclaimedCulprit(SlowRequest answered) {
        for (SlowRequest applied : culprits) {
            // The request must have arrived before it was applied.
            long sinceMillis = answered.endMillis() - applied.endMillis();
            if (applied.requester().isEmpty()
                    && isSame(applied, answered)
                    && TimeUnit.MILLISECONDS.toNanos(sinceMillis) <= answered.nanos()) {
                return applied;
            }
        }
        return null;
    }

    /** Whether an answered request is the applied one. The leader may have been faster. */
    private static boolean isSame(SlowRequest applied, SlowRequest answered) {
        return applied.fingerprint() == answered.fingerprint()
                && applied.key().equals(answered.key())
                && (applied.fingerprint() != 0 || applied.command().equals(answered.command()))
                && answered.nanos() >= applied.applyNanos() / 8
                && Math.abs(applied.endMillis() - answered.endMillis()) <= MATCH_MILLIS;
    }

    private void suspect(SlowRequest entry) {
        if (!suspects.isEmpty() && entry.endMillis() - suspects.get(0).endMillis() > MATCH_MILLIS) {
            suspects.clear();
        }
        if (suspects.size() < SUSPECTS_MAX) {
            suspects.add(entry);
        }
    }

    private void keep(SlowRequest entry) {
        (entry.isCulprit() ? culprits : others).add(entry);
        trim();
    }

    /** Culprits are entitled to half of the log. */
    private void trim() {
        while (culprits.size() + others.size() > lengthMax) {
            boolean dropsCulprit = others.isEmpty() || culprits.size() > (lengthMax + 1) / 2;
            (dropsCulprit ? culprits : others).remove();
        }
    }

    /** Copies the start of the first arguments, and says what is left out, as Redis does. */
    private static List<Bytes> shorten(List<Bytes> arguments) {
        int kept = arguments.size() <= ARGUMENTS_MAX ? arguments.size() : ARGUMENTS_MAX - 1;
        List<Bytes> shortened = new ArrayList<>(kept + 1);
        for (Bytes each : arguments.subList(0, kept)) {
            int more = each.size() - ARGUMENT_BYTES_MAX;
            shortened.add(
                    more <= 0
                            ? Bytes.wrap(each.toByteArray())
                            : each.slice(0, ARGUMENT_BYTES_MAX).concat(Bytes.utf8("... (" + more + " more bytes)")));
        }
        if (kept < arguments.size()) {
            shortened.add(Bytes.utf8("... (" + (arguments.size() - kept) + " more arguments)"));
        }
        return shortened;
    }
}
