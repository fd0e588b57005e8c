package io.quorate.runtime.session;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.runtime.forward.Run;
import io.quorate.runtime.platform.Lanes;
import io.quorate.support.observe.CallOutcome;
import io.quorate.support.observe.CallStep;
import io.quorate.support.observe.ObservedCall;
import io.quorate.support.observe.Observers;
import io.quorate.support.observe.TraceHeaders;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The traces of the commands on their way through the log, by session and sequence number. A trace is no part of its
 * command, so only the replica that has taken the command and the leader know it. Thread-safe.
 *
 * <p>Invariant: a trace is dropped when this replica applies its command, when the attempt is refused, or else after
 * the timeout. A command that finds the table full is executed outside its trace.
 */
final class TracedCommands {

    static final int COUNT_MAX = 8_192;

    /** A command that is about to be sent, and its call. */
    record Sent(long sequence, ObservedCall call) {}

    private record Id(long session, long sequence) {}

    /** @param waiting the step that lasts until the attempt has an outcome, or its turn has come */
    private record Entry(ObservedCall call, ObservedCall waiting, long expiryNanos) {}

    private final Observers observers;
    private final Lanes lanes;
    private final long timeoutNanos;

    /** Spares the calls of a replica without traces the lock. */
    private volatile boolean isEmpty = true;

    // The following fields are guarded by this.

    /** In the order of their expiry. */
    private final Map<Id, Entry> entries = new LinkedHashMap<>();

    private boolean isExpiryScheduled;
    private boolean isClosed;

    TracedCommands(Observers observers, Lanes lanes, Duration timeout) {
        this.observers = observers;
        this.lanes = lanes;
        this.timeoutNanos = timeout.toNanos();
    }

    /** Adds a command to a list if its call is traced. An empty list may be immutable, and is replaced. */
    static List<Sent> add(List<Sent> traced, long sequence, @Nullable ObservedCall call) {
        if (call == null || !call.isTraced()) {
            return traced;
        }
        List<Sent> grown = traced.isEmpty() ? new ArrayList<>() : traced;
        grown.add(new Sent(sequence, call));
        return grown;
    }

    boolean isEmpty() {
        return isEmpty;
    }

    /** This replica proposes its own commands. */
    void onProposed(long session, List<Sent> commands) {
        for (Sent command : commands) {
            put(new Id(session, command.sequence), command.call, command.call.begin(CallStep.QUORUM, observers));
        }
    }

    /** This replica forwards commands. Returns the items that tell the leader their traces. */
    List<Run> onForwarded(long session, List<Sent> commands, NodeId leader) {
        List<Run> items = new ArrayList<>(commands.size());
        for (Sent command : commands) {
            ObservedCall forward = command.call.begin(CallStep.FORWARD, observers);
            forward.note("quorate.leader", leader.value());
            put(new Id(session, command.sequence), command.call, forward);
            items.add(Run.of(session, command.sequence, forward.headers().encode()));
        }
        return items;
    }

    /** A follower has sent the traces of the commands that follow. */
    void onReceived(Run items) {
        for (int i = 0; i < items.bodies().size() && observers.isTraced(); i++) {
            ObservedCall call =
                    observers.join(TraceHeaders.decode(items.bodies().get(i)));
            if (call != null) {
                put(new Id(items.session(), items.first() + i), call, call.begin(CallStep.QUORUM, observers));
            }
        }
    }

    private void put(Id id, ObservedCall call, ObservedCall waiting) {
        Entry replaced;
        boolean isKept;
        synchronized (this) {
            replaced = entries.remove(id);
            isKept = !isClosed && entries.size() < COUNT_MAX;
            if (isKept) {
                entries.put(id, new Entry(call, waiting, lanes.nanoTime() + timeoutNanos));
                isEmpty = false;
                scheduleExpiry();
            }
        }
        if (replaced != null) {
            replaced.waiting.end(CallOutcome.FAILED);
        }
        if (!isKept) {
            waiting.end(CallOutcome.OVERLOADED);
        }
    }

    /** The leader has answered attempts. A follower keeps the trace of a decided command until it executes it too. */
    void onOutcomes(Run outcomes) {
        for (int i = 0; i < outcomes.bodies().size() && !isEmpty; i++) {
            Id id = new Id(outcomes.session(), outcomes.first() + i);
            boolean isRefused = isRefusal(outcomes.bodies().get(i));
            Entry entry = isRefused ? remove(id) : get(id);
            if (entry != null) {
                entry.waiting.end(isRefused ? CallOutcome.FAILED : CallOutcome.OK);
            }
        }
    }

    /** A command's turn has come. Returns its call; null if that is not known here. */
    @Nullable
    ObservedCall take(long session, long sequence) {
        Entry entry = remove(new Id(session, sequence));
        if (entry == null) {
            return null;
        }
        entry.waiting.end(CallOutcome.OK);
        return entry.call;
    }

    /** This replica has applied a copy of a command. A refused copy may be older than the attempt that is traced. */
    void onApplied(long session, long sequence, Bytes outcome) {
        if (!isEmpty && !isRefusal(outcome)) {
            take(session, sequence);
        }
    }

    private static boolean isRefusal(Bytes outcome) {
        Outcome.Kind kind = Outcome.decode(outcome).kind();
        return kind == Outcome.Kind.RETRY || kind == Outcome.Kind.OUT_OF_ORDER;
    }

    private synchronized @Nullable Entry get(Id id) {
        return entries.get(id);
    }

    private synchronized @Nullable Entry remove(Id id) {
        Entry entry = entries.remove(id);
        isEmpty = entries.isEmpty();
        return entry;
    }

    private void scheduleExpiry() {
        if (!isExpiryScheduled && !entries.isEmpty()) {
            isExpiryScheduled = true;
            long delayNanos = entries.values().iterator().next().expiryNanos - lanes.nanoTime();
            // Under load, the oldest entry is gone long before its time, so a few looks in each timeout are enough.
            lanes.loopAfter(Math.max(delayNanos, timeoutNanos / 8), this::expire);
        }
    }

    private void expire() {
        List<Entry> expired = new ArrayList<>();
        synchronized (this) {
            long now = lanes.nanoTime();
            for (Iterator<Entry> oldest = entries.values().iterator(); oldest.hasNext(); ) {
                Entry entry = oldest.next();
                if (entry.expiryNanos - now > 0) {
                    break;
                }
                expired.add(entry);
                oldest.remove();
            }
            isEmpty = entries.isEmpty();
            isExpiryScheduled = false;
            scheduleExpiry();
        }
        expired.forEach(entry -> entry.waiting.end(CallOutcome.TIMEOUT));
    }

    /** Drops all traces, and keeps no further ones. */
    void close() {
        List<Entry> all;
        synchronized (this) {
            isClosed = true;
            all = List.copyOf(entries.values());
            entries.clear();
            isEmpty = true;
        }
        all.forEach(entry -> entry.waiting.end(CallOutcome.FAILED));
    }
}
