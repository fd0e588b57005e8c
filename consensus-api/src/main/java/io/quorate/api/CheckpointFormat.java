package io.quorate.api;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;

/**
 * Reads the stored copies of a {@link Checkpoint}. A storage finds the format by name on the class path, so the storage
 * can restore and send a checkpoint without the state machine that created it.
 *
 * <p>Any thread may call the methods. They receive a map from the names of the original files to the paths of the
 * copies, and must not modify the copies.
 */
public interface CheckpointFormat extends Provider {

    /**
     * Checks the copied files before they replace the previous snapshot. The copy of a damaged file is damaged too, and
     * must not replace what may be the only intact snapshot.
     *
     * @param copied the names of the files that no earlier call has checked
     * @throws IOException if they are damaged, or are not the state at {@code position}
     */
    void verify(long position, Map<String, Path> files, Set<String> copied) throws IOException;

    /**
     * Writes the state as {@link StateSnapshot#writeTo} would have.
     *
     * @param out not closed here
     * @throws IOException if the files cannot be read or {@code out} fails
     */
    void export(long position, Map<String, Path> files, OutputStream out) throws IOException;
}
