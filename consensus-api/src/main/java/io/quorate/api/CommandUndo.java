package io.quorate.api;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * How a replica takes back what a failed command has left in a typed state machine. Used by the thread that applies
 * commands. Internal.
 *
 * @hidden
 */
public abstract class CommandUndo {

    /**
     * A failure whose cause may be the command or this machine. Internal.
     *
     * @param position that of the command; 0 for a timer
     * @param isShortage whether the machine has lacked disk space or file descriptors
     * @hidden
     */
    public record Blame(long position, Throwable thrown, boolean isShortage) {}

    private boolean isExpected;
    private @Nullable Blame blame;

    CommandUndo() {}

    /** Says whether {@link #end} will follow a failure. Queries then wait for it. */
    public final void expect(boolean willUndo) {
        isExpected = willUndo;
        blame = null;
        if (willUndo) {
            HeapReserve.renew();
        } else {
            onBatchEnd();
        }
    }

    void onBatchEnd() {}

    final boolean isExpected() {
        return isExpected;
    }

    /** Null unless a command or a timer has failed since {@link #expect}. */
    public final @Nullable Blame blame() {
        return blame;
    }

    final void setBlame(Blame found) {
        blame = found;
    }

    /**
     * Makes the state machine usable after a failure. A state on disk returns to its last commit. One in memory must
     * get a snapshot next.
     */
    public abstract void rollBack() throws IOException;

    /**
     * Lets queries go on.
     *
     * @param isIntact whether the state is whole again, and no older than any that was visible
     */
    public abstract void end(boolean isIntact);
}
