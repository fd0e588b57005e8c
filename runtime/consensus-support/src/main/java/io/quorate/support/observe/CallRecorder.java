package io.quorate.support.observe;

import io.quorate.support.session.CallerFailure;

/** Hears of calls, on the threads that serve them. Its methods must be quick and thread-safe. */
public interface CallRecorder {

    /** Executions up to this time are not told apart. */
    long SHORT_EXECUTION_NANOS = 10_000;

    default void onCall(ObservedKind kind, CallOutcome outcome, long nanos) {}

    /**
     * The state machine has executed commands. Several come together only if each was short, or if the state machine
     * has taken them in one call.
     *
     * @param nanos the time of all of them
     */
    default void onExecuted(CallOutcome outcome, int count, long nanos) {}

    /** The log has written and synced a batch of records. */
    default void onSync(long nanos) {}

    /** A remote client sends a call again. */
    default void onRetry(ObservedKind kind) {}

    /** A client port has refused a request, a feed or a connection. */
    default void onRefusal(CallerFailure.Code code) {}
}
