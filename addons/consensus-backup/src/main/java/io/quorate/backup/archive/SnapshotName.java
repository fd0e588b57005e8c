package io.quorate.backup.archive;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a {@link SnapshotIndex}. Names sort by position, and then by time.
 *
 * @param timeMillis all of the snapshot's commands were applied by then
 * @param node the node that took it
 */
public record SnapshotName(long position, long timeMillis, int node) {
    static final String FOLDER = "snapshots/";

    private static final Pattern NAME = Pattern.compile("snapshots/([0-8]\\d{18})-(\\d{15})-([1-9]\\d{0,8})\\.txt");

    static Optional<SnapshotName> parse(String path) {
        Matcher name = NAME.matcher(path);
        return name.matches()
                ? Optional.of(new SnapshotName(
                        Long.parseLong(name.group(1)), Long.parseLong(name.group(2)), Integer.parseInt(name.group(3))))
                : Optional.empty();
    }

    /** The name within the archive. */
    public String path() {
        return String.format(Locale.ROOT, "%s%s-%015d-%d.txt", FOLDER, Archive.digits(position), timeMillis, node);
    }
}
