package io.quorate.api;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;

/** A state at one position, held fast until it is closed. Used by one thread. */
public interface StateSnapshot extends AutoCloseable {

    /** The position of the newest decision it contains. */
    long position();

    /**
     * Writes the state. Equal states need not give equal bytes.
     *
     * <p>After it returned, a crash no longer sets the state machine back below {@link #position}.
     *
     * @param out buffered by the caller; not closed here
     * @throws IOException if the state cannot be read or {@code out} fails
     */
    void writeTo(OutputStream out) throws IOException;

    /**
     * The state as files, which stay until {@link #close}. A storage that keeps checkpoints calls
     * this first, and {@link #writeTo} only if it is empty. It may block.
     *
     * <p>After it returned a checkpoint, a crash no longer sets the state machine back below {@link
     * #position}.
     *
     * @throws IOException if the files cannot be written
     */
    default Optional<Checkpoint> checkpoint() throws IOException {
        return Optional.empty();
    }

    /** Releases the fixed state. Never throws, and has no effect the second time. */
    @Override
    void close();
}
