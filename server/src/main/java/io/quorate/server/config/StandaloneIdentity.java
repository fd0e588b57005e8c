package io.quorate.server.config;

import io.quorate.api.internal.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What tells the folder of a standalone node, which has no history, from all others. Its file has a random ID in the
 * first line, and the origin in the second.
 *
 * @param ids that ID; none if the folder has no usable file
 * @param origin see {@link io.quorate.support.session.ClusterIdentity#origin}
 */
public record StandaloneIdentity(List<String> ids, String origin) {

    public static final StandaloneIdentity NONE = new StandaloneIdentity(List.of(), "");

    private static final String FILE = "identity";
    private static final Pattern TEXT = Pattern.compile("([0-9a-f-]{36})\n(.*)\n");

    /** {@link #NONE} if the file is missing or damaged. */
    public static StandaloneIdentity read(Path folder) throws IOException {
        Path file = folder.resolve(FILE);
        Matcher lines =
                TEXT.matcher(Files.exists(file) ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8) : "");
        return lines.matches() ? new StandaloneIdentity(List.of(lines.group(1)), lines.group(2)) : NONE;
    }

    /** Gives a folder a new ID. */
    public static StandaloneIdentity create(Path folder, String origin) throws IOException {
        String id = UUID.randomUUID().toString();
        DurableFiles.write(folder.resolve(FILE), id + "\n" + origin + "\n");
        return new StandaloneIdentity(List.of(id), origin);
    }
}
