package io.quorate.kv.program;

import io.quorate.api.Bytes;
import java.util.List;

/**
 * A listener that also learns which keys of its program's {@link ProgramTable}s are written, deleted or expired. Unlike
 * an event, that costs the program no work. Internal.
 *
 * @hidden
 */
public interface KeyListener extends ProgramListener {

    /** Whether the listener needs keys now. */
    boolean wantsKeys();

    /** Receives the keys that one command has changed in a table, after the command's events. */
    void onKeys(long version, String table, List<Bytes> keys);
}
