package io.quorate.api;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;

/**
 * Reads the stored copies of a {@link Checkpoint}. A storage finds it by name on the class path, so
 * it can restore and send a checkpoint without the state machine that created it.
 *
 * <p>Any thread may call its methods. They receive a map from the names of the original files to
 * the paths of the copies, and must not modify the copies.
 */
public interface CheckpointFormat extends Provider {

    /**
     * Checks the copied files before they replace the previous snapshot. If an original file was
     * damaged, the previous snapshot may be the only intact one.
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
