package io.quorate.support.session;

import io.quorate.support.SavedCounter;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a node tells a client about its cluster, when its {@link ClusterCheck} refuses a call. Internal.
 *
 * @param history an ID of the cluster's history; empty if the node has joined none
 * @param counter the newest position or version, which a restore raises as {@link SavedCounter} says
 * @param clockMillis the Unix time at the node
 * @param origin what the cluster was restored from, separated by commas: the IDs of the saved history, or else
 *     {@link #originNamed the saved name}. Empty if the node knows of no restore
 * @hidden
 */
public record ClusterIdentity(String name, String history, long counter, long clockMillis, String origin) {

    /** Later releases may append further parts. */
    private static final Pattern TEXT =
            Pattern.compile("([\\w.-]{1,64})/([\\w-]{0,128})/(\\d{1,18})/(\\d{1,15})(?:/|$)([^/]*).*");

    /** Reads the text of {@link #toString}; empty for any other. */
    public static Optional<ClusterIdentity> find(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        return Optional.of(new ClusterIdentity(
                parts.group(1),
                parts.group(2),
                Long.parseLong(parts.group(3)),
                Long.parseLong(parts.group(4)),
                parts.group(5)));
    }

    /** The origin of a cluster whose backup records only this name. */
    public static String originNamed(String name) {
        return "@" + name;
    }

    /** The parts of the {@link #origin}. */
    public List<String> origins() {
        return origin.isEmpty() ? List.of() : List.of(origin.split(",", -1));
    }

    /** What a call names that only this cluster may serve. */
    public String key() {
        return name + "/" + history;
    }

    /** Whether the cluster has begun from a backup, later than this Unix time. */
    public boolean wasRestoredAfter(long millis) {
        return SavedCounter.wasResumedAfter(counter, millis);
    }

    /** The cluster in words. */
    public String describe() {
        return "cluster " + name + (history.isEmpty() ? " (not joined yet)" : " (history " + history + ")");
    }

    @Override
    public String toString() {
        return key() + "/" + counter + "/" + clockMillis + (origin.isEmpty() ? "" : "/" + origin);
    }
}
