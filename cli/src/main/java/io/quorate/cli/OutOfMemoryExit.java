package io.quorate.cli;

import io.quorate.cli.command.ExitCode;
import io.quorate.cli.local.ExitReason;
import java.io.PrintWriter;
import org.jspecify.annotations.Nullable;

/**
 * Ends the process of a node when one of its threads dies of an {@link OutOfMemoryError}, since the node would
 * otherwise seem alive while that thread's work is not done. The JVM's {@code ExitOnOutOfMemoryError} covers the heap,
 * but not direct buffers or a failure to start a thread.
 */
final class OutOfMemoryExit implements Thread.UncaughtExceptionHandler, AutoCloseable {

    private final ExitReason reason;
    private final PrintWriter err;
    private final Thread.@Nullable UncaughtExceptionHandler previous = Thread.getDefaultUncaughtExceptionHandler();

    OutOfMemoryExit(ExitReason reason, PrintWriter err) {
        this.reason = reason;
        this.err = err;
    }

    /** Makes this the handler for uncaught exceptions of all threads, until {@link #close}. */
    void install() {
        Thread.setDefaultUncaughtExceptionHandler(this);
    }

    @Override
    public void uncaughtException(Thread thread, Throwable failure) {
        try {
            err.print("Exception in thread \"" + thread.getName() + "\" ");
            failure.printStackTrace(err);
            if (failure instanceof OutOfMemoryError) {
                String message = "the node has run out of memory; give it more, and start it again: " + failure;
                err.println("quorate: " + message);
                reason.record(message);
            }
            err.flush();
        } finally {
            if (failure instanceof OutOfMemoryError) {
                // Halt at once: an orderly close would need memory, and might need the dead thread.
                Runtime.getRuntime().halt(ExitCode.STOPPED);
            }
        }
    }

    @Override
    public void close() {
        Thread.setDefaultUncaughtExceptionHandler(previous);
    }
}
