package io.quorate.runtime.repair;

import io.quorate.api.Bytes;
import io.quorate.api.LogFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;

/**
 * The logs in use on a node with many groups. Each log has two numbers: its <em>name</em>, which is the same on all
 * nodes, and the number under which this node's storage keeps it. Thread-safe.
 */
public interface LogDirectory {

    /** The format of each log in use, by its name. */
    SortedMap<Integer, LogFormat> formats();

    /** The format of one log, as in {@link #formats}. */
    Optional<LogFormat> format(int name);

    /** The storage's number for a log; empty if it is not in use. */
    OptionalInt stored(int name);

    /**
     * A number that distinguishes the log called {@code name} from earlier logs that had the same name. Never negative.
     */
    int tag(int name);

    /**
     * Whether the log with this storage number must keep its records although it is not in use. Such a log holds no
     * commands.
     */
    boolean isKept(int stored);

    /**
     * The new contents of each log that lists other logs, such as the catalog of groups. The keys are storage numbers,
     * and the values are the records with which a repair rewrites those logs.
     */
    Map<Integer, List<Bytes>> listings();

    /** Advice for an operator: which group the log belongs to, and what to do if no peer can repair it. */
    String advice(int name);

    /**
     * The gaps of a log; empty unless it awaits its repair. Internal.
     *
     * @hidden
     */
    default Optional<LogGaps> gaps(int name) {
        return Optional.empty();
    }
}
