package io.quorate.runtime.repair;

import io.quorate.api.Bytes;
import io.quorate.api.LogFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;

/**
 * The logs in use on a node with many groups. A log has the same <em>name</em> on all nodes, but
 * each storage has its own number for it. Thread-safe.
 */
public interface LogDirectory {

    /** The format of each log in use, by its name. */
    SortedMap<Integer, LogFormat> formats();

    /** One of {@link #formats}. */
    Optional<LogFormat> format(int name);

    /** The storage's number for a log; empty if it is not in use. */
    OptionalInt stored(int name);

    /** Tells a log from those that had its name before. Never negative. */
    int tag(int name);

    /**
     * Whether the log with this number in the storage is not in use, but must keep its records. It
     * holds no commands.
     */
    boolean isKept(int stored);

    /** The new records of the logs that list the others, by their numbers in the storage. */
    Map<Integer, List<Bytes>> listings();

    /** Tells an operator whose log this is, and what to do if no peer can repair it. */
    String advice(int name);
}
