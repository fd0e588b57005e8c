package io.quorate.runtime.application;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.Positioned;
import io.quorate.api.ProposalResult;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Where a replica runs its application's queries and callbacks. Internal.
 *
 * @hidden
 */
public interface Callbacks {

    /** Runs them on whichever thread completes a call. */
    Callbacks IN_PLACE = () -> (task, bytes) -> task.run();

    /**
     * Runs what follows one call. Internal.
     *
     * @hidden
     */
    interface Target extends Executor {

        /** @param bytes the size of the result that waits with the task */
        void run(Runnable task, int bytes);

        @Override
        default void execute(Runnable task) {
            run(task, 0);
        }

        /** Creates the future that the application gets for the call. */
        default <T> CompletableFuture<T> newResult() {
            return new CompletableFuture<>();
        }

        /**
         * Returns a stage that completes here, as {@code source} does. A caller who completes that stage first, and so
         * gives up, cancels the source.
         */
        default <T> CompletionStage<T> deliver(CompletionStage<T> source) {
            return deliver(source, newResult());
        }

        /** As {@link #deliver(CompletionStage)}, through the given future. */
        default <T> CompletionStage<T> deliver(CompletionStage<T> source, CompletableFuture<T> outer) {
            CompletableFuture<T> inner = source.toCompletableFuture();
            if (inner.isDone()) {
                return inner;
            }
            inner.whenComplete((value, failure) -> run(
                    () -> {
                        if (failure == null) {
                            outer.complete(value);
                        } else {
                            outer.completeExceptionally(failure);
                        }
                    },
                    sizeOf(value)));
            outer.whenComplete((value, failure) -> inner.cancel(false));
            return outer;
        }

        /** The bytes that a result holds. */
        static int sizeOf(@Nullable Object value) {
            if (value instanceof Positioned<?> positioned) {
                return sizeOf(positioned.value());
            }
            Object result = value instanceof ProposalResult.Decided decided ? decided.result() : value;
            return result instanceof Bytes bytes ? bytes.size() : 0;
        }
    }

    /** The target for a call that the current thread makes now. */
    Target forCall();

    /** Whether the current thread makes its call on behalf of a remote caller. */
    default boolean isCalledRemotely() {
        return false;
    }

    /** An executor for callbacks that run in order, and hold up no others however slow they are. */
    default Executor newLane() {
        return Runnable::run;
    }

    /** The boundary behind which the callbacks run. The replica asks once, while it starts. */
    default ApplicationCode code() {
        return ApplicationCode.ofStartingThread();
    }

    /** Runs a task as a callback if a call has not completed after a delay. */
    default void onTimeout(CompletableFuture<?> call, Duration delay, Runnable task) {}

    /** Why a new call must be refused: earlier callbacks do not keep up. Null if it need not. */
    default @Nullable ConsensusError refusal() {
        return null;
    }
}
