package io.quorate.runtime.storage;

import io.quorate.api.Bytes;
import io.quorate.api.LogFormat;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.IntFunction;

/**
 * Determines which logs of a single-group storage are still needed, and their formats. Such a storage has one log for
 * each generation.
 */
@FunctionalInterface
public interface LogFormats {

    /**
     * The format of each needed log, by log number. Logs below the lowest number were released. Empty if any of the
     * engines has no format.
     *
     * @param owner the engine name in the storage's manifest
     * @param notes reads the storage's metadata record of a group
     */
    SortedMap<Integer, LogFormat> byLog(String owner, IntFunction<Optional<Bytes>> notes);
}
