package io.quorate.runtime.application;

import io.quorate.api.StateMachine;
import io.quorate.api.TypedAccess;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The boundary between a replica and its application. Every call of the application's code passes it: the state
 * machine, codecs, queries, callbacks, listeners and elections. Thread-safe. Internal.
 *
 * <p>Invariants: the code runs with the context class loader that the replica was started with. A checked exception
 * that its method does not declare, as Kotlin and Scala throw them, comes out as the cause of a
 * {@link CompletionException}. So callers can rely on Java's rules, and a future that fails with it shows the original.
 *
 * @hidden
 */
public final class ApplicationCode {

    /**
     * Code that reads or writes a snapshot. Internal.
     *
     * @hidden
     */
    public interface IoSupplier<T> {
        T get() throws IOException;
    }

    /**
     * As {@link IoSupplier}, without a result. Internal.
     *
     * @hidden
     */
    public interface IoRunnable {
        void run() throws IOException;
    }

    private final @Nullable ClassLoader loader = Thread.currentThread().getContextClassLoader();

    /** The query that has locked the replica's state; null if none has. */
    private final AtomicReference<@Nullable LockingQuery> lockingQuery = new AtomicReference<>();

    private ApplicationCode() {}

    /**
     * A boundary for the replica that the current thread is starting. Each of its parts may have one; queries and their
     * futures must share that of {@link Callbacks#code}.
     */
    public static ApplicationCode ofStartingThread() {
        return new ApplicationCode();
    }

    /** The state machine with all its calls, and those of its snapshots, behind this boundary. */
    public StateMachine wrap(StateMachine state) {
        return new ApplicationStateMachine(state, this);
    }

    public <T> T get(Supplier<T> code) {
        ClassLoader outer = enter();
        try {
            return code.get();
        } catch (Throwable e) {
            throw TypedAccess.unchecked(e);
        } finally {
            setLoader(outer);
        }
    }

    public void run(Runnable code) {
        ClassLoader outer = enter();
        try {
            code.run();
        } catch (Throwable e) {
            throw TypedAccess.unchecked(e);
        } finally {
            setLoader(outer);
        }
    }

    public void runIo(IoRunnable code) throws IOException {
        getIo(() -> {
            code.run();
            return true;
        });
    }

    public <T> T getIo(IoSupplier<T> code) throws IOException {
        ClassLoader outer = enter();
        try {
            return code.get();
        } catch (IOException e) {
            throw e;
        } catch (Throwable e) {
            throw TypedAccess.unchecked(e);
        } finally {
            setLoader(outer);
        }
    }

    /** Runs a callback or a listener, as {@link #runQuery} does. */
    public void runCallback(Runnable callback) {
        boolean wasInterrupted = Thread.currentThread().isInterrupted();
        try {
            run(callback);
        } finally {
            clearInterruptUnless(wasInterrupted);
        }
    }

    /**
     * Runs a query. An interrupt that it leaves behind is cleared, since it would hit whatever runs next on the
     * replica's thread.
     */
    public <T> T runQuery(Supplier<T> query) {
        boolean wasInterrupted = Thread.currentThread().isInterrupted();
        try {
            return get(query);
        } finally {
            clearInterruptUnless(wasInterrupted);
        }
    }

    /** As {@link #runQuery}, while the caller holds the lock of the state. */
    public <T> T runLockingQuery(Supplier<T> query) {
        lockingQuery.setRelease(new LockingQuery());
        try {
            return runQuery(query);
        } finally {
            lockingQuery.setRelease(null);
        }
    }

    /** The query that has locked the state, if the current thread runs it; else null. */
    @Nullable
    LockingQuery currentQuery() {
        LockingQuery running = lockingQuery.get();
        return running != null && running.runsHere() ? running : null;
    }

    /** The query that has locked the state; null if there is none. */
    public @Nullable LockingQuery runningQuery() {
        return lockingQuery.get();
    }

    public boolean isRunning(LockingQuery query) {
        return query.equals(lockingQuery.get());
    }

    /** A future for the result of a call of the replica; see {@link CallResult}. */
    public <T> CompletableFuture<T> newResult(Callbacks callbacks) {
        return CallResult.of(this, callbacks);
    }

    private static void clearInterruptUnless(boolean wasInterrupted) {
        if (!wasInterrupted) {
            Thread.interrupted();
        }
    }

    private @Nullable ClassLoader enter() {
        ClassLoader outer = Thread.currentThread().getContextClassLoader();
        setLoader(loader);
        return outer;
    }

    // The identity of the loader matters, not its contents.
    @SuppressWarnings("ReferenceEquality")
    private static void setLoader(@Nullable ClassLoader wanted) {
        Thread thread = Thread.currentThread();
        if (thread.getContextClassLoader() != wanted) {
            thread.setContextClassLoader(wanted);
        }
    }
}
