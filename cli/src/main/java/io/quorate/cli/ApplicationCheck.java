package io.quorate.cli;

import io.quorate.api.internal.TypedText;
import io.quorate.config.application.ApplicationKeys;
import io.quorate.config.application.ClientReading;
import io.quorate.config.application.ReplicaReading;
import io.quorate.config.application.ReplicaSchema;
import io.quorate.config.reader.ConfigError;
import io.quorate.config.reader.ConfigSources;
import io.quorate.config.reader.References;
import io.quorate.config.reader.ReplicaKeys;
import io.quorate.server.config.Mistake;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * What {@code quorate config check} finds in an application's config.
 *
 * @param values every setting with what may be printed of its value
 */
record ApplicationCheck(List<Mistake> mistakes, List<String> warnings, Map<String, String> values) {

    /**
     * Checks a file as those who use it would: one member with its files, if the config names the node; a client with
     * its files, if it has only keys for clients; and otherwise all of them, without the files that only their own
     * machines have.
     */
    static ApplicationCheck of(Path file, Map<String, String> environment, List<String> sets) {
        ConfigSources sources = new ConfigSources(new ReplicaSchema(), environment);
        sources.readFile(file);
        sources.readEnvironment();
        sources.readSets(sets);
        ReplicaReading replicas = new ReplicaReading(sources);
        boolean hasClient = sources.values().keySet().stream().anyMatch(key -> key.startsWith(ApplicationKeys.CLIENT));
        boolean hasMembers = !sources.members().isEmpty() || sources.values().containsKey(ReplicaKeys.MEMBERS);
        Set<ConfigError> mistakes = new LinkedHashSet<>();
        List<String> warnings = new ArrayList<>();
        if (hasMembers || !hasClient) {
            if (replicas.namesNode()) {
                replicas.checkOwnNode();
            } else {
                replicas.checkAllNodes();
            }
            mistakes.addAll(replicas.mistakes());
            warnings.addAll(replicas.warnings());
        }
        if (hasClient && !(hasMembers && replicas.namesNode())) {
            ClientReading client = new ClientReading(sources);
            if (!hasMembers) {
                client.checkFiles();
            }
            mistakes.addAll(client.mistakes());
            warnings.addAll(client.warnings());
        }
        References references = sources.references();
        Map<String, String> values = new TreeMap<>(replicas.values());
        values.replaceAll(
                (key, value) -> references.printable(key, TypedText.isSecret(key) && !value.isEmpty() ? "..." : value));
        return new ApplicationCheck(
                Mistake.of(
                        mistakes.stream().sorted(ConfigError.IN_READING_ORDER).toList()),
                warnings.stream().distinct().toList(),
                values);
    }
}
