package io.quorate.runtime.storage.wal;

import java.util.concurrent.Executor;

/**
 * The serial executors of a storage. They may all be the same executor.
 *
 * @param commit writes and syncs batches, and notifies listeners
 * @param commitLater like {@code commit}, after a short delay; used to retry on a full disk
 * @param commitAndWait like {@code commit}, and returns when the task has run
 * @param files creates and removes files
 * @param filesLater like {@code files}, after the period without appends that makes a log idle
 */
public record WalLanes(
        Executor commit, Executor commitLater, Executor commitAndWait, Executor files, Executor filesLater) {

    /** Uses one executor for everything. There is no timer, so the log never counts as idle. */
    public static WalLanes of(Executor lane) {
        return new WalLanes(lane, lane, Runnable::run, lane, task -> {});
    }
}
