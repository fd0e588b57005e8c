package io.quorate.cli.backup;

import io.quorate.backup.archive.Archive;
import io.quorate.backup.archive.Identities;
import io.quorate.cli.command.UsageException;
import io.quorate.config.reader.BackupTable;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options with which a command finds and decrypts scheduled backups. */
public final class ArchiveOptions {
    public static final String IDENTITY = "--identity";
    public static final String OF = "--of";
    public static final String S3 = "--s3";
    public static final String STORE_DESCRIPTION =
            "The folder or URL of scheduled backups (default: that in --config).";

    @Option(
            names = IDENTITY,
            paramLabel = "FILE",
            description = "A file with the secret key that decrypts the backups. May be repeated.")
    private List<Path> identities = new ArrayList<>();

    @Option(
            names = OF,
            paramLabel = "CLUSTER[/ID]",
            description = "Whose backups, if the store has several. The beginning of an ID is enough.")
    private String of = "";

    @Option(
            names = S3,
            paramLabel = "KEY=VALUE",
            description = "Sets backup.s3_KEY, such as endpoint or region; see 'quorate config keys backup.s3'.")
    private Map<String, String> s3 = new LinkedHashMap<>();

    @Option(
            names = "--scratch",
            paramLabel = "DIR",
            description = "Takes temporary files, of up to four times the state (default: the system's folder).")
    private @Nullable Path scratch;

    /**
     * @param location null for that in the config
     * @param values those of the config; empty without one
     */
    public BackupStore store(@Nullable String location, Map<String, String> values) {
        Map<String, String> settings = new HashMap<>(BackupTable.given(values));
        s3.forEach((key, value) -> settings.put("s3_" + key.replaceFirst("^(backup\\.)?s3_", ""), value));
        return BackupStore.open(
                Optional.ofNullable(location)
                        .or(() -> BackupTable.location(values))
                        .orElseThrow(
                                () -> new UsageException(
                                        "name the folder or URL of the backups, or a --config with backup.folder or backup.url")),
                settings);
    }

    public String of() {
        return of;
    }

    public boolean hasIdentity() {
        return !identities.isEmpty();
    }

    public @Nullable Path scratch() {
        return scratch;
    }

    public OpenArchive open(Archive archive, PrintWriter err) throws IOException {
        if (identities.isEmpty()) {
            throw new UsageException("the backups are encrypted: name the file with their secret key by " + IDENTITY);
        }
        return new OpenArchive(archive, Identities.read(identities), scratch, err);
    }
}
