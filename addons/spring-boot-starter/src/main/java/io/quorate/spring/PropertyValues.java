package io.quorate.spring;

import io.quorate.api.internal.TypedText;
import io.quorate.config.reader.ConfigError;
import io.quorate.config.reader.ConfigSources;
import io.quorate.config.reader.ConfigValue;
import io.quorate.config.reader.Part;
import io.quorate.config.reader.PeerPort;
import io.quorate.config.reader.ReplicaKeys;
import io.quorate.config.reader.Schema;
import io.quorate.config.reader.Similar;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Hands Spring's properties to the reader of configs under its keys, and words its messages in properties again. */
final class PropertyValues {

    private static final String PREFIX = "quorate.";

    /** The keys whose properties have other names. */
    private static final Map<String, String> RENAMED = Map.of(
            "cluster.name", "cluster",
            "cluster.founding", "founding",
            "cluster.members", "members",
            "cluster.learners", "learners",
            "consensus.engine", "engine",
            "consensus.transport", "transport",
            "consensus.storage", "storage",
            "consensus.digest_interval", "digest-interval");

    /** A key in a message, which is not within a path or a quoted value. */
    private static final Pattern KEY = Pattern.compile("(?<![\\w./'-])[a-z_]+(?:\\.[a-z0-9_-]+)+");

    private final Schema schema;
    private final ConfigSources sources;
    private final List<ConfigError> mistakes = new ArrayList<>();

    PropertyValues(Schema schema) {
        this.schema = schema;
        // Spring has read the variables, and has replaced the placeholders.
        this.sources = new ConfigSources(schema, Map.of());
    }

    ConfigSources sources() {
        return sources;
    }

    void putReplica(QuorateProperties given) {
        put("node", given.node());
        put("directory", given.directory());
        if (given.directory() == null || given.directory().isBlank()) {
            mistake("directory", "is missing; name a directory for this instance's log that survives restarts");
        }
        put("cluster.members", given.members());
        put("cluster.learners", given.learners());
        put("cluster.name", given.cluster() == null ? null : TypedText.stripped(given.cluster()));
        put("cluster.founding", given.founding());
        put("consensus.digest_interval", given.digestInterval());
        putPart(Part.ENGINE, given.engine(), given.engines());
        putPart(Part.TRANSPORT, given.transport(), given.transports());
        putPart(Part.STORAGE, given.storage(), given.storages());
        putTls(given.tls());
        putUnlessOff("admin.", given.admin(), "listen");
        putUnlessOff("client_port.", given.clientPort(), "listen");
        putUnlessOff("backup.", given.backup(), "folder", "url");
        put("submit.timeout", given.submit().timeout());
        put("submit.key_lifetime", given.submit().keyLifetime());
        put("submit.keys_max", given.submit().keysMax());
        QuorateProperties.Change change = given.transportChange();
        // Step 0 turns the change off, as a profile may need to.
        if (change != null && !Objects.equals(change.step(), 0)) {
            put("transport_change.step", change.step());
            put("transport_change.to", change.to());
            put("transport_change.tls", change.tls());
            put("transport_change.port_offset", change.portOffset());
            if (change.to() != null) {
                putAll("transport_change." + TypedText.word(change.to()) + ".", change.settings());
            }
        }
    }

    void putClient(QuorateProperties properties) {
        QuorateProperties.Client given = properties.client();
        putTls(properties.tls());
        put("client.endpoints", given.endpoints());
        put("client.cluster", given.cluster());
        put("client.timeout", given.timeout());
        put("client.tls", given.tls());
        put("client.tls_trust", given.tlsTrust());
        put("client.tls_certificate", given.tlsCertificate());
        put("client.tls_key", given.tlsKey());
        put("client.token", given.token());
        put("client.token_file", given.tokenFile());
        put("client.allow_plain_tokens", given.allowPlainTokens());
    }

    private void putTls(QuorateProperties.Tls given) {
        put("tls.enabled", given.enabled());
        put("tls.certificate", given.certificate());
        put("tls.key", given.key());
        put("tls.trust", given.trust());
    }

    private void putPart(Part part, @Nullable String chosen, Map<String, Map<String, String>> written) {
        put(part.key(), chosen);
        written.forEach((name, settings) -> putAll(part.prefix() + TypedText.word(name) + ".", settings));
    }

    /** A profile turns a feature off by blanking its address. It may then lack the feature's variables and module. */
    private void putUnlessOff(String prefix, Map<String, String> written, String... addresses) {
        List<String> given =
                Stream.of(addresses).map(written::get).filter(Objects::nonNull).toList();
        if (given.isEmpty() || !given.stream().allMatch(String::isBlank)) {
            putAll(prefix, written);
        }
    }

    /** Takes settings whose names have any of Spring's notations. */
    private void putAll(String prefix, Map<String, String> written) {
        List<String> table = schema.settings().keySet().stream()
                .filter(key -> key.startsWith(prefix))
                .toList();
        for (Map.Entry<String, String> setting : written.entrySet()) {
            String given = prefix + setting.getKey();
            Optional<String> key = table.stream()
                    .filter(each -> letters(each).equals(letters(given)))
                    .findFirst();
            if (key.isPresent()) {
                put(key.get(), setting.getValue().isBlank() ? "" : setting.getValue());
            } else {
                mistake(given, schema.missingModule(given).orElseGet(() -> unknown(given, prefix, table)));
            }
        }
    }

    /** The advice stays within the key's own table, since not all keys of a file are properties. */
    private static String unknown(String key, String prefix, List<String> table) {
        String names = table.stream()
                .map(each -> each.substring(prefix.length()).replace('_', '-'))
                .collect(Collectors.joining(", "));
        return "is no setting; "
                + Similar.among(table, key)
                        .map(near -> "did you mean " + near + "?")
                        .orElse(
                                table.isEmpty()
                                        ? "nothing on the class path has settings there"
                                        : "there are " + names);
    }

    private static String letters(String key) {
        return key.replaceAll("[-_.]", "").toLowerCase(Locale.ROOT);
    }

    /** Of several spellings of a key, the first counts: Spring lists the source with the highest precedence first. */
    private void put(String key, @Nullable Object value) {
        if (value == null || sources.values().containsKey(key)) {
            return;
        }
        String text = switch (value) {
            case Duration duration -> duration.toMillis() + "ms";
            case List<?> list -> list.stream().map(String::valueOf).collect(Collectors.joining(","));
            default -> value.toString();
        };
        if (text.contains("${") && !TypedText.isSecret(key)) {
            mistake(key, "has a placeholder without a value: '" + text + "'");
        }
        sources.put(key, new ConfigValue(text, property(key), false));
    }

    private void mistake(String key, String problem) {
        mistakes.add(new ConfigError(property(key), key, problem));
    }

    private static String property(String key) {
        String name = RENAMED.getOrDefault(key, key)
                .replaceFirst("^consensus\\.", "engines.")
                .replaceFirst("^(transport|storage)\\.", "$1s.")
                .replaceFirst("^transport_change\\.[^.]+\\.", "transport-change.settings.");
        return PREFIX + name.replace('_', '-');
    }

    /** A message of the reader, with the property in place of each key. */
    String inProperties(String message) {
        return KEY.matcher(message.replace(PeerPort.ADDRESS, ReplicaKeys.MEMBERS))
                .replaceAll(key -> schema.settings().containsKey(key.group()) ? property(key.group()) : key.group());
    }

    /** Throws an error that names the property of each mistake, if there are any. */
    void refuse(List<ConfigError> found) {
        ConfigError.refuse(Stream.concat(mistakes.stream(), found.stream())
                .map(mistake -> (mistake.origin().startsWith(PREFIX) ? mistake.origin() : property(mistake.key())) + " "
                        + inProperties(mistake.problem()))
                .toList());
    }
}
