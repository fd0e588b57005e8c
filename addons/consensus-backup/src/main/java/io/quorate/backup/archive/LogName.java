package io.quorate.backup.archive;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a {@link LogObject}. It has all that nodes need, since they cannot decrypt. Names sort by {@code last}.
 * Objects may overlap, if several nodes have uploaded the same commands.
 *
 * @param after the object has all commands after this position, up to {@code last}
 * @param last the position of its last command
 * @param timeMillis the time of that command
 * @param firstFingerprint the {@link LoggedCommand#fingerprint} of its first command
 * @param isDestructive whether a command in it deletes or replaces much at once
 */
public record LogName(
        long after, long last, long timeMillis, int firstFingerprint, int lastFingerprint, boolean isDestructive) {
    static final String FOLDER = "log/";

    private static final Pattern NAME = Pattern.compile(
            "log/\\d{12}/\\d{3}/([0-8]\\d{18})-(\\d{1,18})-(\\d{1,15})-([0-9a-f]{8})([0-9a-f]{8})(-d)?\\.age");

    /** @param commands at least one */
    public static LogName of(long after, List<LoggedCommand> commands, boolean isDestructive) {
        LoggedCommand last = commands.get(commands.size() - 1);
        return new LogName(
                after,
                last.position(),
                last.timeMillis(),
                commands.get(0).fingerprint(),
                last.fingerprint(),
                isDestructive);
    }

    static Optional<LogName> parse(String path) {
        Matcher name = NAME.matcher(path);
        if (!name.matches()) {
            return Optional.empty();
        }
        return Optional.of(new LogName(
                        Long.parseLong(name.group(2)),
                        Long.parseLong(name.group(1)),
                        Long.parseLong(name.group(3)),
                        Integer.parseUnsignedInt(name.group(4), 16),
                        Integer.parseUnsignedInt(name.group(5), 16),
                        name.group(6) != null))
                .filter(parsed -> parsed.path().equals(path));
    }

    /** Sorts before the names of all objects that end at this position or later. */
    static String prefixOf(long last) {
        // Two levels of folders keep each folder of a file system small.
        String digits = Archive.digits(last);
        return FOLDER + digits.substring(0, 12) + "/" + digits.substring(12, 15) + "/" + digits;
    }

    /** Whether the object has the next command after a position. */
    public boolean continues(long position) {
        return after <= position && position < last;
    }

    /** The name within the archive. */
    public String path() {
        return "%s-%s-%s-%08x%08x%s.age"
                .formatted(
                        prefixOf(last),
                        after,
                        timeMillis,
                        firstFingerprint,
                        lastFingerprint,
                        isDestructive ? "-d" : "");
    }
}
