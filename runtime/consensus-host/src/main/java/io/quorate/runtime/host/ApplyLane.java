package io.quorate.runtime.host;

/** An engine that lets another part of its group use the state machine between two batches. */
public interface ApplyLane {

    /**
     * Runs a task on the apply lane, guarded and watched like any call of the state machine. It wakes no sleeping
     * group. The task is dropped if the engine is using the state or has stopped, so the caller asks again as long as
     * it needs to. May be called on any thread.
     */
    void runIfIdle(Runnable task);
}
