package io.quorate.runtime.application;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The future of a replica's call, and of the stages that depend on it. A query that has locked the state cannot wait
 * for it, since the call needs that state.
 *
 * <p>Such a query may still make a call without waiting. So {@code join} and {@code get} throw at once, and for any
 * other way to wait, such as a latch or a coroutine, the call fails once its query is found waiting.
 */
final class CallResult<T> extends CompletableFuture<T> {

    private static final Duration WAIT_CHECK = Duration.ofSeconds(1);

    private final ApplicationCode code;

    private CallResult(ApplicationCode code) {
        this.code = code;
    }

    static <T> CallResult<T> of(ApplicationCode code, Callbacks callbacks) {
        CallResult<T> result = new CallResult<>(code);
        LockingQuery caller = code.currentQuery();
        if (caller != null) {
            callbacks.onTimeout(result, WAIT_CHECK, () -> result.failIfAwaitedBy(caller, callbacks));
        }
        return result;
    }

    private void failIfAwaitedBy(LockingQuery caller, Callbacks callbacks) {
        boolean isWaiting = caller.isWaiting();
        if (isDone() || !code.isRunning(caller)) {
            return;
        }
        if (isWaiting) {
            completeExceptionally(caller.deadlock());
        } else {
            callbacks.onTimeout(this, WAIT_CHECK, () -> failIfAwaitedBy(caller, callbacks));
        }
    }

    private void checkMayWait() {
        LockingQuery waiter = isDone() ? null : code.currentQuery();
        if (waiter != null) {
            throw waiter.deadlock();
        }
    }

    @Override
    public T join() {
        checkMayWait();
        return super.join();
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
        checkMayWait();
        return super.get();
    }

    @Override
    public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        checkMayWait();
        return super.get(timeout, unit);
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        return new CallResult<>(code);
    }
}
