package io.quorate.server.config;

import io.quorate.api.Setting;
import io.quorate.config.reader.Schema;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads configs, and reports all mistakes at once. */
public final class ConfigReader {

    /**
     * A comment line for config files. For a file that has it, data in the working directory are not taken for
     * {@link MisplacedData}.
     */
    public static final String RELATIVE_PATHS = "# Paths are relative to this file";

    private final ConfigSchema schema = new ConfigSchema();

    /**
     * Reads a config. Later sources win: the file, the environment, {@code sets}.
     *
     * @param file the TOML file; null for none
     * @param environment the environment variables
     * @param sets each {@code key=value}
     */
    public Config read(@Nullable Path file, Map<String, String> environment, List<String> sets) {
        return read(file, environment, sets, ClientProtocols.MAIN);
    }

    /**
     * Reads a config.
     *
     * @param protocol the protocol of the client addresses, if the file is in another program's dialect, which does not
     *     name it
     */
    public Config read(@Nullable Path file, Map<String, String> environment, List<String> sets, String protocol) {
        return read(file, environment, sets, protocol, config -> List.of());
    }

    /**
     * Reads a config in two passes, where the result of the first can add overrides for the second. The file is read
     * only once, since it may be a pipe.
     *
     * @param moreSets given the config of the first pass, returns further overrides in the form of {@code sets}
     */
    public Config read(
            @Nullable Path file,
            Map<String, String> environment,
            List<String> sets,
            String protocol,
            Function<Config, List<String>> moreSets) {
        ServerSources sources = new ServerSources(schema, protocol, environment);
        if (file != null) {
            sources.readFile(file);
        }
        sources.checkNamedFile(environment);
        sources.readEnvironment();
        sources.readSets(sets);
        Config config = new ServerChecks(schema, sources).config();
        List<String> more = moreSets.apply(config);
        if (more.isEmpty()) {
            return config;
        }
        sources.readSets(more);
        return new ServerChecks(schema, sources).config();
    }

    /** Reads a file without overrides: {@code variables} serve only its references. */
    public Config readFile(Path file, Map<String, String> variables) {
        ServerSources sources = new ServerSources(schema, ClientProtocols.MAIN, variables);
        sources.readFile(file);
        return new ServerChecks(schema, sources).config();
    }

    /** All settings, by key. */
    public Map<String, Setting> settings() {
        return schema.settings();
    }

    /** The environment variable that sets {@code key}. */
    public static String environmentName(String key) {
        return Schema.environmentName(key);
    }
}
