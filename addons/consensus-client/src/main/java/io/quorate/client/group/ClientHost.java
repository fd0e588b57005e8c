package io.quorate.client.group;

import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;

/**
 * What a remote client runs on: threads and sockets, or the simulator. Its tasks run one after the other on the
 * <em>loop</em>, to which all other classes of this package are confined.
 */
public interface ClientHost extends Executor {

    /** Runs a task on the loop, after those that this thread has given before. Any thread may call this. */
    @Override
    void execute(Runnable task);

    /** Runs the user's code, which may block, off the loop. Any thread may call this. */
    void runCallback(Runnable callback);

    /** Runs a task on the loop after a delay, and returns what cancels it. */
    Runnable after(long delayNanos, Runnable task);

    long nanoTime();

    RandomGenerator random();

    /** Whether the client can call an endpoint, and may show its token there. */
    boolean mayCall(String endpoint);

    /** Creates a connection, which connects on first use and after each failure. */
    Connection connect(String endpoint);

    /** Waits briefly for the last callbacks, and ends all threads. Not for the loop. */
    void close();
}
