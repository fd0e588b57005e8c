package io.quorate.server.config;

import io.quorate.config.reader.ConfigError;
import io.quorate.config.reader.ConfigSources;
import io.quorate.config.reader.ConfigValue;
import io.quorate.config.reader.OtherVariables;
import io.quorate.config.reader.Part;
import io.quorate.config.reader.ReplicaKeys;
import io.quorate.config.reader.SavedToml;
import io.quorate.server.dialect.Form;
import io.quorate.server.dialect.Given;
import io.quorate.server.dialect.Numbers;
import io.quorate.server.dialect.Translation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The sources of a server's config, whose file may be in the dialect of another program. */
final class ServerSources extends ConfigSources {

    /** The error for an unsupported key in another program's config, if that key may restrict access. */
    private static final String MAY_PROTECT = "is not supported, and may be a setting of security; set server.tls_*,"
            + " transport.grpc.tls_* and server.users instead";

    final ConfigAliases aliases;

    /** How the config file's member numbers map to node IDs. */
    Numbers numbers = Numbers.OWN;

    private final String protocol;

    /** Null without a file. */
    private @Nullable MisplacedData data;

    private boolean isDialect;

    /**
     * @param protocol the protocol to serve at the client addresses, if the file is in another program's config dialect
     */
    ServerSources(ConfigSchema schema, String protocol, Map<String, String> environment) {
        super(schema, environment);
        this.protocol = protocol;
        this.aliases = new ConfigAliases(
                schema.settings().keySet(), schema.providers(Part.TRANSPORT).names());
    }

    /** The name of the file; empty if none has been read. */
    String fileName() {
        return file().map(Path::getFileName).map(Path::toString).orElse("");
    }

    /** Warns if {@value OtherVariables#CONFIG} names another file than the one that has been read. */
    void checkNamedFile(Map<String, String> environment) {
        String named = environment.getOrDefault(OtherVariables.CONFIG, "");
        if (!named.isEmpty() && (!hasFile() || !named.endsWith(fileName()))) {
            warnings.add(OtherVariables.CONFIG + " has no effect: name the file with --config or CONFIG_PATH");
        }
    }

    @Override
    protected void read(Path file, SavedToml saved) {
        data = new MisplacedData(file, saved.text(), Path.of("").toAbsolutePath());
        Form.translate(saved.parsed(), position -> at(file, position), this::ofDialect, protocol)
                .ifPresentOrElse(this::read, () -> super.read(file, saved));
    }

    private Given ofDialect(String key, Given given) {
        return new Given(typed.ofDialect(key, given.text(), given.origin()), given.origin());
    }

    /** Takes the settings that were translated from another program's dialect. */
    private void read(Translation translation) {
        isDialect = true;
        numbers = translation.numbers();
        translation.values().forEach((key, given) -> put(key, inFile(given)));
        for (Map<String, Given> member : translation.members()) {
            Map<String, ConfigValue> table = new LinkedHashMap<>();
            member.values().stream()
                    .findFirst()
                    .ifPresent(first -> table.put(TABLE, new ConfigValue("", first.origin(), true)));
            member.forEach((key, given) -> table.put(key, inFile(given)));
            members.add(table);
        }
        mistakes.addAll(translation.problems());
        warnings.addAll(translation.remarks());
        List<String> meaningless = new ArrayList<>();
        new TreeMap<>(translation.rest()).forEach((key, given) -> {
            if (schema.settings().containsKey(aliases.key(key))) {
                put(key, inFile(given));
            } else if (SecurityChecks.isProtection(key, given.text())) {
                mistakes.add(new ConfigError(given.origin(), key, MAY_PROTECT));
            } else {
                meaningless.add(key);
                typed.forget(key, given.origin());
            }
        });
        if (!meaningless.isEmpty()) {
            warnings.add("has no meaning here: " + String.join(", ", meaningless));
        }
    }

    private static ConfigValue inFile(Given given) {
        return new ConfigValue(given.text().strip(), given.origin(), true);
    }

    @Override
    protected String key(String given) {
        return aliases.key(given);
    }

    @Override
    protected String value(String key, String given) {
        return aliases.value(key, given);
    }

    @Override
    protected String resolve(String key, String path) {
        return data != null && key.equals(ReplicaKeys.DATA_DIR) ? data.resolve(path) : super.resolve(key, path);
    }

    @Override
    protected Optional<String> written(String key, ConfigValue value, String host) {
        return isDialect && value.isInFile()
                ? typed.restored(
                        value.text(), Stream.of(value.origin(), host).distinct().toList())
                : super.written(key, value, host);
    }
}
