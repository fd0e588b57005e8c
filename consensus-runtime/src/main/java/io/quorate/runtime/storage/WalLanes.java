package io.quorate.runtime.storage;

import java.util.concurrent.Executor;

/**
 * The executors of a storage. Each runs one task at a time, in order; all may be the same.
 *
 * @param commit writes, syncs and informs listeners
 * @param commitLater the same, after a pause
 * @param files creates and removes files
 * @param filesLater the same, after the time without appends that makes a log idle
 */
record WalLanes(Executor commit, Executor commitLater, Executor files, Executor filesLater) {

    /** One executor for all. It has no clock, so the log never counts as idle. */
    static WalLanes of(Executor lane) {
        return new WalLanes(lane, lane, lane, task -> {});
    }
}
