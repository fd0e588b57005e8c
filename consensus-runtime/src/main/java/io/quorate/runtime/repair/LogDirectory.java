package io.quorate.runtime.repair;

import io.quorate.api.LogFormat;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;

/**
 * The logs in use on a node with many groups. Each log has two numbers: its <em>name</em>, which is
 * the same on all nodes, and the number under which this node's storage keeps it. Thread-safe.
 */
public interface LogDirectory {

    /** The format of each log in use, by its name. */
    SortedMap<Integer, LogFormat> formats();

    /** The format of one log, as in {@link #formats}. */
    Optional<LogFormat> format(int name);

    /** The storage's number for a log; empty if it is not in use. */
    OptionalInt stored(int name);

    /**
     * A number that distinguishes the log called {@code name} from earlier logs that had the same
     * name. Never negative.
     */
    int tag(int name);

    /** The gaps of a log; empty unless it awaits its repair. */
    Optional<LogGaps> gaps(int name);
}
