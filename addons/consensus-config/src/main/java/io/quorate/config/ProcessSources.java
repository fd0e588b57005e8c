package io.quorate.config;

import io.quorate.config.reader.ConfigSources;
import io.quorate.config.reader.Schema;
import java.nio.file.Path;
import java.util.List;

/** The sources of a config in this process. */
final class ProcessSources {

    private ProcessSources() {}

    static ConfigSources read(Schema schema, Path file, String... overrides) {
        ConfigSources sources = new ConfigSources(schema, System.getenv());
        sources.readFile(file);
        sources.readEnvironment();
        sources.readProperties(System.getProperties());
        sources.readSets(List.of(overrides), key -> "override " + key);
        return sources;
    }
}
