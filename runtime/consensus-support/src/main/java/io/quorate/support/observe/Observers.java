package io.quorate.support.observe;

import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.support.session.CallerFailure;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Those who time and trace the calls of one replica, node, client port or remote client. The observers of a whole, such
 * as a node, also see the calls of its parts. Thread-safe.
 *
 * <p>Invariants: without an observer, a call reads no clock and allocates nothing here. What an observer throws reaches
 * no caller.
 */
public final class Observers {

    /** The node of a remote client, or the group of what serves all groups. */
    public static final int NONE = -1;

    private static final CallRecorder[] NO_LISTENERS = {};

    private final int node;
    private final int group;
    private final CompletableFuture<PortLevels> port = new CompletableFuture<>();
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    // The array is replaced, never changed.
    @SuppressWarnings("VolatileArrayField")
    private volatile CallRecorder[] listeners = NO_LISTENERS;

    private volatile @Nullable CallTracer tracer;
    private volatile @Nullable Observers whole;

    /** Spans name this node and this group, unless they are {@link #NONE}. */
    public Observers(int node, int group) {
        this.node = node;
        this.group = group;
    }

    /** The observers of a replica. One that the runtime has not made, such as a test's mock, reports nothing. */
    public static Observers of(Replica replica) {
        return replica instanceof Observed observed ? observed.observers() : new Observers(NONE, NONE);
    }

    /** As {@link #of(Replica)}, for all groups of a node. */
    public static Observers of(ReplicaNode node) {
        return node instanceof Observed observed ? observed.observers() : new Observers(NONE, NONE);
    }

    // ---- for observers ----

    public synchronized void add(CallRecorder listener) {
        listeners = Stream.concat(Stream.of(listeners), Stream.of(listener)).toArray(CallRecorder[]::new);
    }

    public synchronized void remove(CallRecorder listener) {
        listeners = Stream.of(listeners).filter(each -> !each.equals(listener)).toArray(CallRecorder[]::new);
    }

    /** Replaces an earlier tracer. */
    public void setTracer(CallTracer next) {
        tracer = next;
    }

    /** Completes once a client port serves the replica or the node. */
    public CompletionStage<PortLevels> port() {
        return port;
    }

    // ---- for what is observed ----

    public void becomePartOf(Observers next) {
        whole = next;
    }

    public void onPortOpened(PortLevels levels) {
        port.complete(levels);
    }

    public boolean isTimed() {
        Observers outer = whole;
        return listeners.length > 0 || (outer != null && outer.isTimed());
    }

    public boolean isTraced() {
        return tracer() != null;
    }

    private @Nullable CallTracer tracer() {
        CallTracer own = tracer;
        Observers outer = whole;
        return own != null || outer == null ? own : outer.tracer();
    }

    /** Begins a call in the context of this thread. Returns null if nobody observes it. */
    public @Nullable ObservedCall begin(ObservedKind kind) {
        CallTracer found = tracer();
        boolean isTimed = isTimed();
        if (found == null && !isTimed) {
            return null;
        }
        TracePlace caller = found == null ? null : ask(found::current);
        TracePlace span = caller == null ? null : start(() -> caller.start(kind));
        if (span == null) {
            return isTimed ? new ObservedCall(this, kind, null, null) : null;
        }
        return new ObservedCall(this, isTimed ? kind : null, caller, span);
    }

    /** Traces a call of another process, but does not time it. Returns null if it is not traced. */
    public @Nullable ObservedCall join(ObservedKind kind, TraceHeaders headers) {
        CallTracer found = tracer();
        TracePlace span =
                found == null ? null : start(() -> found.remote(headers).start(kind));
        return span == null ? null : new ObservedCall(this, null, null, span);
    }

    /** Stands for a call at another replica, so that steps here join its trace. Returns null if none are traced. */
    public @Nullable ObservedCall join(TraceHeaders headers) {
        CallTracer found = tracer();
        TracePlace remote = found == null ? null : ask(() -> found.remote(headers));
        return remote == null ? null : new ObservedCall(this, null, null, remote);
    }

    /** Reports a call that has failed before it could begin. */
    public void refuse(ObservedKind kind, Throwable failure) {
        ObservedCall call = begin(kind);
        if (call != null) {
            call.end(CallOutcome.ofFailure(failure));
        }
    }

    public void onCall(ObservedKind kind, CallOutcome outcome, long nanos) {
        for (Observers each = this; each != null; each = each.whole) {
            for (CallRecorder listener : each.listeners) {
                try {
                    listener.onCall(kind, outcome, nanos);
                } catch (Throwable e) {
                    warn(e);
                }
            }
        }
    }

    public void onExecuted(CallOutcome outcome, int count, long nanos) {
        tell(listener -> listener.onExecuted(outcome, count, nanos));
    }

    public void onSync(long nanos) {
        if (isTimed()) {
            tell(listener -> listener.onSync(nanos));
        }
    }

    public void onRefusal(CallerFailure.Code code) {
        if (isTimed()) {
            tell(listener -> listener.onRefusal(code));
        }
    }

    void tell(Consumer<CallRecorder> news) {
        for (Observers each = this; each != null; each = each.whole) {
            for (CallRecorder listener : each.listeners) {
                run(() -> news.accept(listener));
            }
        }
    }

    /** Starts a span that says where it runs. */
    @Nullable
    TracePlace start(Supplier<@Nullable TracePlace> starter) {
        TracePlace span = ask(starter);
        if (span != null && node != NONE) {
            run(() -> span.note("quorate.node", node));
        }
        if (span != null && group != NONE) {
            run(() -> span.note("quorate.group", group));
        }
        return span;
    }

    /** Runs an observer's code; returns null if that throws. */
    <T> @Nullable T ask(Supplier<? extends @Nullable T> code) {
        try {
            return code.get();
        } catch (Throwable e) {
            warn(e);
            return null;
        }
    }

    /** Runs an observer's code. */
    void run(Runnable code) {
        try {
            code.run();
        } catch (Throwable e) {
            warn(e);
        }
    }

    private void warn(Throwable failure) {
        if (hasWarned.compareAndSet(false, true)) {
            System.getLogger(Observers.class.getName())
                    .log(
                            System.Logger.Level.WARNING,
                            "recording a metric or a span has failed; calls go on, and further failures are not logged",
                            failure);
        }
    }
}
