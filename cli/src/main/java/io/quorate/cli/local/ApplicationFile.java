package io.quorate.cli.local;

import io.quorate.config.application.ReplicaReading;
import io.quorate.config.application.ReplicaSchema;
import io.quorate.config.reader.ConfigSources;
import io.quorate.config.reader.ReplicaKeys;
import io.quorate.config.reader.SavedToml;
import io.quorate.server.config.ClientProtocols;
import io.quorate.server.config.ConfigReader;
import io.quorate.server.dialect.Form;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The config file of an application, as commands read it. */
public final class ApplicationFile {

    private ApplicationFile() {}

    /**
     * Whether a file is an application's rather than a server's: it lists its members as only applications can, or has
     * more keys that only they know than keys that only servers know. A pipe, which can be read only once, is none.
     */
    public static boolean isOne(Path file) {
        if (!Files.isRegularFile(file) || isDialect(file)) {
            return false;
        }
        ConfigSources sources = sources(file, System.getenv());
        Set<String> given = sources.values().keySet();
        if (given.contains(ReplicaKeys.MEMBERS)
                || sources.members().stream().anyMatch(table -> table.containsKey("admin_address"))) {
            return true;
        }
        return given.stream()
                        .filter(new ReplicaSchema().settings()::containsKey)
                        .count()
                > given.stream()
                        .filter(new ConfigReader().settings()::containsKey)
                        .count();
    }

    private static boolean isDialect(Path file) {
        try {
            return Form.translate(SavedToml.read(file).parsed(), _ -> "", (_, given) -> given, ClientProtocols.MAIN)
                    .isPresent();
        } catch (IOException | InvalidPathException e) {
            // The reader reports what is wrong with the file.
            return false;
        }
    }

    /** Reads the file with its references, but without overrides. */
    public static ReplicaReading read(Path file) {
        return new ReplicaReading(sources(file, System.getenv()));
    }

    /** The file, and what the variables and {@code --set} override. */
    public static ConfigSources withOverrides(Path file, Map<String, String> environment, List<String> sets) {
        ConfigSources sources = sources(file, environment);
        sources.readEnvironment();
        sources.readSets(sets);
        return sources;
    }

    private static ConfigSources sources(Path file, Map<String, String> environment) {
        ConfigSources sources = new ConfigSources(new ReplicaSchema(), environment);
        sources.readFile(file);
        return sources;
    }
}
