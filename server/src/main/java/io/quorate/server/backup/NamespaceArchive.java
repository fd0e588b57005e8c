package io.quorate.server.backup;

import io.quorate.backup.archive.ArchiveId;
import io.quorate.kv.state.KeptWindow;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a namespace's scheduled backups: {@code HISTORY_NAME_ID_VERSIONS_BYTES}. It has all that a restore needs
 * to know of the namespace, so a restore needs no catalog.
 *
 * @param history the ID of the cluster's history
 * @param window that of the namespace, without which its commands would have other results
 */
public record NamespaceArchive(String history, String name, long id, KeptWindow window) {
    private static final Pattern FORMAT =
            Pattern.compile("([^_]+)_([a-z0-9-]+)_([0-9a-f]{16})_([1-9]\\d{0,17})_([1-9]\\d{0,17})");

    /** Empty for the archive of {@code default}, or of an application. */
    public static Optional<NamespaceArchive> of(ArchiveId archive) {
        Matcher parts = FORMAT.matcher(archive.history());
        return parts.matches()
                ? Optional.of(new NamespaceArchive(
                        parts.group(1),
                        parts.group(2),
                        HexFormat.fromHexDigitsToLong(parts.group(3)),
                        new KeptWindow(Long.parseLong(parts.group(4)), Long.parseLong(parts.group(5)))))
                : Optional.empty();
    }

    @Override
    public String toString() {
        return history
                + "_"
                + name
                + "_"
                + HexFormat.of().toHexDigits(id)
                + "_"
                + window.versionsMax()
                + "_"
                + window.bytesMax();
    }
}
