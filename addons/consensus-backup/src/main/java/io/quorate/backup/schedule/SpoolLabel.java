package io.quorate.backup.schedule;

import io.quorate.api.internal.DurableFiles;
import io.quorate.backup.archive.ArchiveId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What it takes to upload a {@link CommandSpool} without its replica. Its file has the archive's name and the ID of the
 * storage, each on a line.
 */
record SpoolLabel(ArchiveId archive, String storage) {
    private static final String FILE = "label";
    private static final Pattern FORMAT = Pattern.compile("(.+)/(.+)\n(.*)\n");

    /** Empty if the spool has none, as when its group was never founded. */
    static Optional<SpoolLabel> in(Path folder) throws IOException {
        try {
            Matcher parts = FORMAT.matcher(Files.readString(folder.resolve(FILE), StandardCharsets.ISO_8859_1));
            return parts.matches()
                    ? Optional.of(new SpoolLabel(new ArchiveId(parts.group(1), parts.group(2)), parts.group(3)))
                    : Optional.empty();
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    /** Like the commands, it is not synced. */
    void writeIn(Path folder) throws IOException {
        if (!in(folder).equals(Optional.of(this))) {
            DurableFiles.createDirectories(folder);
            Files.writeString(folder.resolve(FILE), archive + "\n" + storage + "\n");
        }
    }
}
