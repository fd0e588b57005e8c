package io.quorate.kv.resp.subscriber;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.enrolment.EnrolledWriter;
import io.quorate.kv.resp.enrolment.Enrolment;
import io.quorate.kv.resp.program.pubsub.SubscriptionKind;
import io.quorate.kv.resp.program.wire.Text;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps this node's numbers of subscribers in the replicated state. It writes in rounds, each with the numbers that
 * have changed since the last. Thread-safe.
 *
 * <p>Invariant: a name whose number differs from the stored one is dirty, or in the running round.
 */
public final class SubscriberCounts implements Enrolment.Tenant {

    private static final int WRITE_BYTES_MAX = 256 << 10;
    private static final int NAME_BYTES = 128;
    private static final int UNKNOWN = -1;
    private static final CompletableFuture<Boolean> AT_ONCE = CompletableFuture.completedFuture(true);

    /** It has an order so that a hash map stays fast for names with equal hashes. */
    private record Name(SubscriptionKind kind, Bytes name) implements Comparable<Name> {
        @Override
        public int compareTo(Name other) {
            return kind == other.kind ? name.compareTo(other.name) : kind.compareTo(other.kind);
        }
    }

    private static final class Tally {
        int subscribers;
        int stored;
    }

    private final EnrolledWriter enrolment;
    private final Map<Name, Tally> tallies = new HashMap<>();
    private Set<Name> dirty = new LinkedHashSet<>();
    private Set<Name> running = Set.of();
    private CompletableFuture<Boolean> runningRound = AT_ONCE;

    /** Null unless another round is due. */
    private @Nullable CompletableFuture<Boolean> nextRound;

    /** The round that stores the latest change of a pattern. */
    private CompletableFuture<Boolean> patternRound = AT_ONCE;

    private int writesLeft;
    private long drops;
    private boolean hasRoundFailed;
    private volatile boolean isBehind;
    private volatile boolean isChanging;

    public SubscriberCounts(EnrolledWriter enrolment) {
        this.enrolment = enrolment;
    }

    /**
     * Whether the numbers cannot be stored at present: during an upgrade, on a full disk, or without a leader. Nobody
     * waits for them then.
     */
    public boolean isBehind() {
        return isBehind;
    }

    /** Whether anybody would have to wait for {@link #whenStored}. */
    public boolean isChanging() {
        return isChanging && !isBehind;
    }

    /** Completes once all changes so far are stored, or the numbers are {@link #isBehind behind}. */
    public synchronized CompletableFuture<?> whenStored() {
        return isBehind ? AT_ONCE : nextRound == null ? runningRound : nextRound;
    }

    /** As {@link #whenStored()}, but only if a change may concern a message to a channel. */
    public synchronized CompletableFuture<?> whenStored(SubscriptionKind kind, Bytes channel) {
        Name name = new Name(kind, channel);
        boolean isConcerned = dirty.contains(name)
                || running.contains(name)
                || (kind == SubscriptionKind.CHANNEL && !patternRound.isDone());
        return isConcerned ? whenStored() : AT_ONCE;
    }

    synchronized void add(SubscriptionKind kind, Bytes subscribed, int change) {
        Name name = new Name(kind, subscribed);
        Tally tally = tallies.computeIfAbsent(name, absent -> new Tally());
        tally.subscribers += change;
        review(name, tally);
        if (!isBehind) {
            CompletableFuture<Boolean> round = requestRound();
            patternRound = kind == SubscriptionKind.PATTERN ? round : patternRound;
        }
    }

    private void review(Name name, Tally tally) {
        if (tally.subscribers != tally.stored || running.contains(name)) {
            dirty.add(name);
        } else {
            dirty.remove(name);
            if (tally.subscribers == 0) {
                tallies.remove(name);
            }
        }
    }

    private CompletableFuture<Boolean> requestRound() {
        CompletableFuture<Boolean> round = nextRound;
        if (round == null) {
            round = new CompletableFuture<>();
            nextRound = round;
            isChanging = true;
            enrolment.execute(this::beginRound);
        }
        return round;
    }

    private synchronized void beginRound() {
        if (writesLeft > 0 || nextRound == null) {
            return;
        }
        runningRound = nextRound;
        nextRound = null;
        List<Map<Name, Integer>> writes = divide(dirty);
        running = dirty;
        dirty = new LinkedHashSet<>();
        hasRoundFailed = false;
        writesLeft = writes.size();
        writes.forEach(this::write);
        if (writes.isEmpty()) {
            endRound();
        }
    }

    private List<Map<Name, Integer>> divide(Set<Name> names) {
        List<Map<Name, Integer>> writes = new ArrayList<>();
        long bytes = WRITE_BYTES_MAX;
        for (Name name : names) {
            bytes += NAME_BYTES + name.name().size();
            if (bytes > WRITE_BYTES_MAX) {
                writes.add(new LinkedHashMap<>());
                bytes = (long) NAME_BYTES + name.name().size();
            }
            writes.get(writes.size() - 1).put(name, tally(name).subscribers);
        }
        return writes;
    }

    private Tally tally(Name name) {
        return Objects.requireNonNull(tallies.get(name));
    }

    private void write(Map<Name, Integer> counts) {
        List<Bytes> arguments = new ArrayList<>();
        counts.forEach((name, count) -> arguments.addAll(
                List.of(Text.bytes(String.valueOf(name.kind().letter())), name.name(), Text.bytes(count))));
        long dropsBefore = drops;
        enrolment.write(new Enrolment.Write(
                0,
                false,
                "count",
                arguments,
                reply -> onWritten(
                        counts, (tally, count) -> tally.stored = drops == dropsBefore ? count : UNKNOWN, false),
                refusal -> onWritten(counts, (tally, count) -> {}, true),
                () -> onWritten(counts, (tally, count) -> tally.stored = UNKNOWN, true)));
    }

    private synchronized void onWritten(
            Map<Name, Integer> counts, BiConsumer<Tally, Integer> outcome, boolean hasFailed) {
        counts.forEach((name, count) -> {
            outcome.accept(tally(name), count);
            running.remove(name);
            review(name, tally(name));
        });
        hasRoundFailed |= hasFailed;
        if (--writesLeft == 0) {
            endRound();
        }
    }

    private void endRound() {
        isBehind = hasRoundFailed;
        if (isBehind) {
            stopWaiting();
        } else if (nextRound != null) {
            enrolment.execute(this::beginRound);
        } else if (!dirty.isEmpty()) {
            requestRound();
        }
        isChanging = nextRound != null;
        runningRound.complete(true);
    }

    private void stopWaiting() {
        isBehind = true;
        runningRound.complete(true);
        if (nextRound != null) {
            nextRound.complete(true);
            nextRound = null;
        }
    }

    @Override
    public synchronized void onDropped() {
        drops++;
        for (Name name : List.copyOf(tallies.keySet())) {
            tally(name).stored = 0;
            review(name, tally(name));
        }
        requestRound();
    }

    @Override
    public synchronized boolean isIdle() {
        return tallies.isEmpty() && !isBehind && !isChanging;
    }

    @Override
    public synchronized void onCheck() {
        if (isChanging && enrolment.isCutOff()) {
            stopWaiting();
        } else if (isBehind && enrolment.isAvailable()) {
            requestRound();
        }
    }
}
