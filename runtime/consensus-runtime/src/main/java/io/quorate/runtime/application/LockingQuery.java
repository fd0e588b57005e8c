package io.quorate.runtime.application;

/** One run of a query, during which the replica applies no command and serves no read. */
public final class LockingQuery {
    private final Thread thread = Thread.currentThread();

    boolean runsHere() {
        return thread.equals(Thread.currentThread());
    }

    public boolean isWaiting() {
        Thread.State state = thread.getState();
        return state == Thread.State.WAITING || state == Thread.State.TIMED_WAITING;
    }

    /** The failure for a call that this query holds up. Its cause shows where the query is. */
    public IllegalStateException deadlock() {
        Throwable stack = new Throwable("the stack of the query, on thread " + thread.getName());
        stack.setStackTrace(thread.getStackTrace());
        return new IllegalStateException(
                "a query must not wait for its own replica, whose commands and reads wait for that query; make the call after the read, as with thenCompose",
                stack);
    }
}
