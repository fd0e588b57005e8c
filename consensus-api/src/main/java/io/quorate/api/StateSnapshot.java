package io.quorate.api;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;

/** An immutable view of the state at one position, valid until it is closed. Used by one thread. */
public interface StateSnapshot extends AutoCloseable {

    /** The position of the newest decision it contains. */
    long position();

    /**
     * Writes the state. Equal states need not produce equal bytes.
     *
     * <p>Once this has returned, a crash must not roll the state machine back below {@link #position}.
     *
     * @param out buffered by the caller; not closed here
     * @throws IOException if the state cannot be read or {@code out} fails
     */
    void writeTo(OutputStream out) throws IOException;

    /**
     * The state as files, which must exist until {@link #close}. A storage that keeps checkpoints calls this first, and
     * {@link #writeTo} only if the result is empty. This method may block.
     *
     * <p>Once this has returned a checkpoint, a crash must not roll the state machine back below {@link #position}.
     *
     * @throws IOException if the files cannot be written
     */
    default Optional<Checkpoint> checkpoint() throws IOException {
        return Optional.empty();
    }

    /** Releases this snapshot's view of the state. Never throws, and has no effect the second time. */
    @Override
    void close();
}
