package io.quorate.runtime.storage;

import io.quorate.api.Bytes;
import io.quorate.api.LogFormat;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.IntFunction;

/** Names the logs of a storage that its one group still needs, and their formats. */
@FunctionalInterface
public interface LogFormats {

    /**
     * The formats by the number of the log. Logs below the lowest number are given up. Empty if an
     * engine has no format.
     *
     * @param owner the engine that the storage belongs to
     * @param notes the notes of the storage
     */
    SortedMap<Integer, LogFormat> byLog(String owner, IntFunction<Optional<Bytes>> notes);
}
