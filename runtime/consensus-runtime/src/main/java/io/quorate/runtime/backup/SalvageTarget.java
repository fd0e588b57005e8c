package io.quorate.runtime.backup;

import io.quorate.api.Bytes;
import io.quorate.api.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.util.OptionalLong;

/** Internal: where a salvage builds its state, and how the times of that state are read. */
public interface SalvageTarget {

    /** Discards the state, and returns an empty one. The methods below concern that one. */
    StateMachine emptied() throws IOException;

    /** Gives the state a snapshot, and returns the snapshot's Unix time, if that is known. */
    OptionalLong restore(long position, InputStream snapshot) throws IOException;

    /** The Unix time of the command that the state gets next, if it has one. */
    OptionalLong timeOf(Bytes command);

    /** Whether a command without a time is one of the library, which no user misses or regrets. */
    default boolean isInternal(Bytes command) {
        return false;
    }

    /** Whether {@link #timeOf} may read later commands differently once this one is applied. */
    default boolean shiftsTime(Bytes command) {
        return false;
    }
}
