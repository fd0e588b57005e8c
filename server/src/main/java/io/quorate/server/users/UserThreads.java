package io.quorate.server.users;

import io.quorate.admin.v1.Secrets;
import io.quorate.api.Bytes;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvToken;
import io.quorate.kv.protocol.access.Passwords;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.thread.DaemonThreads;
import io.quorate.server.thread.Scheduler;
import jakarta.inject.Singleton;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The two threads on which all namespaces of a node check passwords and change their users. */
@Singleton
public final class UserThreads implements NodeService {

    /** How long one change of a further namespace may go on hashing passwords. */
    private static final long EDIT_MILLIS_MAX = 3_000;

    private final ExecutorService hashing = DaemonThreads.whileNeeded("passwords");
    private final ExecutorService updating = DaemonThreads.whileNeeded("user-changes");
    private final Scheduler scheduler;
    private final Logins logins;

    public UserThreads(Scheduler scheduler) {
        this.scheduler = scheduler;
        this.logins = new Logins(scheduler, this::hash);
    }

    Logins logins() {
        return logins;
    }

    private CompletionStage<KvToken> hash(Secrets secrets, Bytes sha256, BooleanSupplier isTooLate) {
        return on(hashing, () -> {
            if (isTooLate.getAsBoolean()) {
                throw new CancellationException();
            }
            return Passwords.loginToken(secrets, sha256);
        });
    }

    /** Runs a step of a change. It may hash passwords, but must not wait for a group. */
    <T> CompletionStage<T> update(Supplier<T> step) {
        return on(updating, step);
    }

    /** As {@link #update}, and interrupts a step that takes long. */
    <T> CompletionStage<T> updateBriefly(Supplier<T> step) {
        return update(() -> {
            AtomicReference<@Nullable Thread> worker = new AtomicReference<>(Thread.currentThread());
            scheduler.after(EDIT_MILLIS_MAX, () -> end(worker, Thread::interrupt));
            try {
                return step.get();
            } finally {
                end(worker, thread -> {});
                Thread.interrupted();
            }
        });
    }

    /** Under the lock, so that no interrupt reaches the thread's next step. */
    private synchronized void end(AtomicReference<@Nullable Thread> worker, Consumer<Thread> action) {
        Optional.ofNullable(worker.getAndSet(null)).ifPresent(action);
    }

    private static <T> CompletionStage<T> on(Executor thread, Supplier<T> task) {
        try {
            return CompletableFuture.supplyAsync(task, thread);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(KvFailure.answer(KvErrorCode.CLOSED, "this node is stopping", false));
        }
    }

    @Override
    public void stop() {
        hashing.shutdownNow();
        updating.shutdownNow();
        DaemonThreads.awaitTermination(updating);
    }
}
