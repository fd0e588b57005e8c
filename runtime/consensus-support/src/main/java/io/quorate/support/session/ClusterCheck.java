package io.quorate.support.session;

import io.quorate.api.ClusterId;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Compares a node's cluster with the one that a call is meant for. Thread-safe. Internal.
 *
 * <p>A call names its cluster as {@code NAME} or {@code NAME/HISTORY}, where an empty part fits all clusters. With
 * {@link #ASK} at the end, the call is refused even if it fits. That is how a client learns the
 * {@link ClusterIdentity}, at no cost with nodes that know no such check.
 *
 * @hidden
 */
public final class ClusterCheck {

    public static final String ASK = "?";

    /** As {@link #ASK}, but a node that has not joined its cluster refuses the call too. */
    public static final String PROBE = ASK + ASK;

    private final String name;
    private final Supplier<List<String>> ids;
    private final String origin;
    private final LongSupplier counter;
    private final LongSupplier wallMillis;

    /** The last text with a history that has fitted, which spares most calls the comparison. */
    private volatile String fitting = "";

    /**
     * @param ids the present ID of the node's history, and then its others; none while the node has no history. It must
     *     not block, and must never lose an ID
     * @param origin see {@link ClusterIdentity#origin}
     * @param counter see {@link ClusterIdentity#counter}
     */
    public ClusterCheck(
            ClusterId cluster,
            Supplier<List<String>> ids,
            String origin,
            LongSupplier counter,
            LongSupplier wallMillis) {
        this.name = cluster.name();
        this.ids = ids;
        this.origin = origin;
        this.counter = counter;
        this.wallMillis = wallMillis;
    }

    /**
     * This node's cluster, if the node must refuse the call.
     *
     * @param expected the cluster that the call names
     * @param isAboutData false for a call of an operator, who also needs the nodes that have not joined their cluster
     *     yet
     */
    public Optional<ClusterIdentity> refusal(String expected, boolean isAboutData) {
        if (expected.isEmpty() || expected.equals(fitting)) {
            return Optional.empty();
        }
        boolean asks = expected.endsWith(ASK);
        String[] parts = (asks ? expected.substring(0, expected.indexOf(ASK)) : expected).split("/", 2);
        String history = parts.length == 2 ? parts[1] : "";
        boolean hasName = parts[0].isEmpty() || parts[0].equals(name);
        List<String> own = ids.get();
        if (own.isEmpty()) {
            boolean fits = hasName && (history.isEmpty() || !isAboutData);
            return fits && !expected.endsWith(PROBE) ? Optional.empty() : identity("");
        }
        boolean hasHistory = own.contains(history);
        if (asks || !hasName || !(hasHistory || history.isEmpty())) {
            return identity(hasHistory ? history : own.get(0));
        }
        if (hasHistory) {
            fitting = expected;
        }
        return Optional.empty();
    }

    /** Whether the refusal of a call is the answer that its caller has asked for, from a cluster of the right name. */
    public static boolean isAnswer(String expected, ClusterIdentity own) {
        String name = expected.split("[/?]", 2)[0];
        return expected.endsWith(ASK) && (name.isEmpty() || name.equals(own.name()));
    }

    private Optional<ClusterIdentity> identity(String history) {
        return Optional.of(new ClusterIdentity(name, history, counter.getAsLong(), wallMillis.getAsLong(), origin));
    }

    /** The message of a refusal. */
    public static String message(ClusterIdentity own) {
        return "this node belongs to " + own.describe();
    }
}
