package io.quorate.cli;

import io.quorate.cli.command.ExitCode;
import io.quorate.cli.local.ExitReason;
import java.io.PrintWriter;
import org.jspecify.annotations.Nullable;

/**
 * Ends the process of a node when one of its threads dies of an {@link OutOfMemoryError}, since the
 * node would look alive without doing that thread's work. Java's own option for this covers the
 * heap, but neither direct buffers nor threads that cannot be started.
 */
final class OutOfMemoryExit implements Thread.UncaughtExceptionHandler, AutoCloseable {

    private final ExitReason reason;
    private final PrintWriter err;
    private final Thread.@Nullable UncaughtExceptionHandler previous =
            Thread.getDefaultUncaughtExceptionHandler();

    OutOfMemoryExit(ExitReason reason, PrintWriter err) {
        this.reason = reason;
        this.err = err;
    }

    /** Handles the uncaught exceptions of all threads, until it is closed. */
    void install() {
        Thread.setDefaultUncaughtExceptionHandler(this);
    }

    @Override
    public void uncaughtException(Thread thread, Throwable failure) {
        try {
            err.print("Exception in thread \"" + thread.getName() + "\" ");
            failure.printStackTrace(err);
            if (failure instanceof OutOfMemoryError) {
                String message =
                        "the node has run out of memory; give it more, and start it again: "
                                + failure;
                err.println("quorate: " + message);
                reason.record(message);
            }
            err.flush();
        } finally {
            if (failure instanceof OutOfMemoryError) {
                // Closing the node would need memory, and the thread that has died.
                Runtime.getRuntime().halt(ExitCode.STOPPED);
            }
        }
    }

    @Override
    public void close() {
        Thread.setDefaultUncaughtExceptionHandler(previous);
    }
}
