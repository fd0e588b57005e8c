package io.quorate.support.observe;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A call, or a step of one, that is timed or traced. Thread-safe. Its methods throw only what the code that they are
 * given throws.
 */
public final class ObservedCall {

    private static final VarHandle HAS_ENDED = hasEndedHandle();

    private final Observers observers;

    /** Null unless it is timed. */
    private final @Nullable ObservedKind timed;

    private final long startNanos;

    /** The context of the thread that has made the call; null unless it is traced, and was made in this process. */
    private final @Nullable TracePlace caller;

    /** Null unless it is traced. */
    private final @Nullable TracePlace span;

    // Only HAS_ENDED uses it, which spares each call an object.
    @SuppressWarnings("UnusedVariable")
    private volatile boolean hasEnded;

    ObservedCall(
            Observers observers, @Nullable ObservedKind timed, @Nullable TracePlace caller, @Nullable TracePlace span) {
        this.observers = observers;
        this.timed = timed;
        this.startNanos = timed == null ? 0 : System.nanoTime();
        this.caller = caller;
        this.span = span;
    }

    private static VarHandle hasEndedHandle() {
        try {
            return MethodHandles.lookup().findVarHandle(ObservedCall.class, "hasEnded", boolean.class);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(e.toString(), e);
        }
    }

    public boolean isTraced() {
        return span != null;
    }

    /** Begins a step of this call at the replica that has these observers. */
    public ObservedCall begin(CallStep step, Observers at) {
        TracePlace parent = span;
        return new ObservedCall(at, null, null, parent == null ? null : at.start(() -> parent.start(step)));
    }

    /** What another process needs to continue the trace. */
    public TraceHeaders headers() {
        TraceHeaders headers = span == null ? null : observers.ask(span::headers);
        return headers == null ? TraceHeaders.NONE : headers;
    }

    /** As {@link TracePlace#note}. */
    public void note(String name, long value) {
        TracePlace own = span;
        if (own != null) {
            observers.run(() -> own.note(name, value));
        }
    }

    /** Reports that a remote client sends this call again. */
    public void onRetry(String endpoint) {
        ObservedKind kind = timed;
        if (kind != null) {
            observers.tell(listener -> listener.onRetry(kind));
        }
        TracePlace own = span;
        if (own != null) {
            observers.run(() -> own.onRetry(endpoint));
        }
    }

    /** Runs code with this span as the current one. */
    public <T extends @Nullable Object> T within(Supplier<T> code) {
        TracePlace.Scope scope = enter(span);
        try {
            return code.get();
        } finally {
            leave(scope);
        }
    }

    /** Returns a query that runs as a step of this call. */
    public <T extends @Nullable Object> Supplier<T> traced(Supplier<T> query) {
        if (span == null) {
            return query;
        }
        return () -> {
            ObservedCall step = begin(CallStep.QUERY, observers);
            try {
                T answer = step.within(query);
                step.end(CallOutcome.ofAnswer(answer));
                return answer;
            } catch (Throwable e) {
                step.end(CallOutcome.ofFailure(e));
                throw e;
            }
        };
    }

    /** Ends the call. Of several outcomes, the first counts. */
    public void end(CallOutcome outcome) {
        if (!HAS_ENDED.compareAndSet(this, false, true)) {
            return;
        }
        if (timed != null) {
            observers.onCall(timed, outcome, System.nanoTime() - startNanos);
        }
        TracePlace own = span;
        if (own != null) {
            observers.run(() -> own.end(outcome));
        }
    }

    /** Ends the call, and then runs its caller's callbacks in the context that the caller had. */
    public void end(CallOutcome outcome, Runnable callbacks) {
        end(outcome);
        asCaller(callbacks);
    }

    /** Runs callbacks in the context that the caller had. */
    public void asCaller(Runnable callbacks) {
        TracePlace.Scope scope = enter(caller);
        try {
            callbacks.run();
        } finally {
            leave(scope);
        }
    }

    /**
     * Ends the call with a stage, and returns the stage for its caller. Completing that cancels the given one, and
     * counts as a timeout.
     */
    public <T extends @Nullable Object> CompletionStage<T> endWith(CompletionStage<T> stage) {
        CompletableFuture<T> inner = stage.toCompletableFuture();
        if (inner.isDone()) {
            inner.whenComplete((answer, failure) -> end(outcomeOf(answer, failure)));
            return stage;
        }
        CompletableFuture<T> outer = inner.newIncompleteFuture();
        inner.whenComplete((answer, failure) -> end(outcomeOf(answer, failure), () -> {
            if (failure == null) {
                outer.complete(answer);
            } else {
                outer.completeExceptionally(failure);
            }
        }));
        outer.whenComplete((answer, failure) -> inner.cancel(false));
        return outer;
    }

    private static CallOutcome outcomeOf(@Nullable Object answer, @Nullable Throwable failure) {
        return failure == null ? CallOutcome.ofAnswer(answer) : CallOutcome.ofFailure(failure);
    }

    private TracePlace.@Nullable Scope enter(@Nullable TracePlace context) {
        return context == null ? null : observers.ask(context::enter);
    }

    private void leave(TracePlace.@Nullable Scope scope) {
        if (scope != null) {
            observers.run(scope::close);
        }
    }
}
