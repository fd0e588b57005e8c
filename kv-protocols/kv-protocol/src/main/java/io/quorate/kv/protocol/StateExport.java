package io.quorate.kv.protocol;

import io.quorate.kv.program.PinnedPrograms;
import java.io.IOException;
import java.io.OutputStream;

/**
 * Writes the data of a front end's program as a file of another system. Internal.
 *
 * @hidden
 */
@FunctionalInterface
public interface StateExport {

    /**
     * Runs on a thread that may block. A {@link KvFailure} that it throws reaches the receiver as it is.
     *
     * @param out blocks while the receiver has no room, and fails if that has gone or stalls
     */
    void write(PinnedPrograms state, OutputStream out) throws IOException;
}
