package io.quorate.bench.load;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** What is counted for an operation, besides time. Each count is a total of all nodes. */
public enum Cost {
    /** The envelopes that the nodes' transports have sent to each other. */
    MESSAGES("messages", "messages"),

    /** Their bytes after compression, without the overhead of HTTP, TLS and TCP. */
    SENT_BYTES("sentBytes", "B sent"),

    /** The times that a log has reported records as durable. */
    SYNCS("syncs", "syncs"),

    /**
     * The voluntary context switches of the nodes' processes: a thread has waited for another one, a socket, a timer or
     * the disk. A thread that finds its next work waiting adds none.
     */
    HAND_OVERS("handOvers", "hand-overs"),

    /** What the Java threads of the nodes' processes have allocated on the heap. */
    ALLOCATED_BYTES("allocatedBytes", "B allocated"),

    /** The records that the engines have appended to their logs. */
    LOGGED_BYTES("loggedBytes", "B logged"),

    /** The puts and deletes that the servers have handed to their stores. */
    STORED_ROWS("storedRows", "rows stored"),

    /** The size of their keys and values. */
    STORED_BYTES("storedBytes", "B stored");

    private final String field;
    private final String heading;

    Cost(String field, String heading) {
        this.field = field;
        this.heading = heading;
    }

    /** A figure for every cost, in their order. NaN stands for one that is unknown. */
    public static Map<Cost, Double> each(ToDoubleFunction<Cost> figure) {
        Map<Cost, Double> all = new EnumMap<>(Cost.class);
        for (Cost cost : values()) {
            all.put(cost, figure.applyAsDouble(cost));
        }
        return Collections.unmodifiableMap(all);
    }

    /** This cost's figure; NaN if it is unknown. */
    public double in(Map<Cost, Double> figures) {
        return figures.getOrDefault(this, Double.NaN);
    }

    public String heading() {
        return heading;
    }

    /** The name of its field in JSON. */
    @Override
    public String toString() {
        return field;
    }
}
