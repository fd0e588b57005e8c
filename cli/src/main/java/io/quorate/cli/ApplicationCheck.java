package io.quorate.cli;

import io.quorate.api.NodeId;
import io.quorate.api.internal.TypedText;
import io.quorate.cli.local.ApplicationFile;
import io.quorate.config.application.ApplicationKeys;
import io.quorate.config.application.ClientReading;
import io.quorate.config.application.ReplicaReading;
import io.quorate.config.reader.ConfigError;
import io.quorate.config.reader.ConfigSources;
import io.quorate.config.reader.MemberTables;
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
     * Checks the replicas' part of a file, and the client's, where it has them. Files must exist only for those who
     * evidently run here: the member that the config names, or a client with a file of its own.
     */
    static ApplicationCheck of(Path file, Map<String, String> environment, List<String> sets) {
        ConfigSources sources = ApplicationFile.withOverrides(file, environment, sets);
        ReplicaReading replicas = new ReplicaReading(sources);
        boolean hasClient = sources.values().keySet().stream().anyMatch(key -> key.startsWith(ApplicationKeys.CLIENT));
        boolean hasReplicas = !hasClient
                || !sources.members().isEmpty()
                || sources.values().containsKey(ReplicaKeys.MEMBERS)
                || sources.values().entrySet().stream()
                        .anyMatch(given -> given.getValue().isInFile() && ClientReading.isOfReplicas(given.getKey()));
        boolean isAtReplica = hasReplicas && replicas.namesNode();
        Set<ConfigError> mistakes = new LinkedHashSet<>();
        List<String> warnings = new ArrayList<>();
        if (hasReplicas) {
            if (isAtReplica) {
                replicas.checkOwnNode();
            } else {
                replicas.checkAllNodes();
            }
            mistakes.addAll(replicas.mistakes());
            warnings.addAll(replicas.warnings());
            if (!isAtReplica && mistakes.isEmpty()) {
                List<NodeId> members =
                        replicas.members().stream().map(MemberTables.Entry::id).toList();
                warnings.addAll(
                        MemberFiles.warnings(members, member -> Mistake.of(replicas.mistakesWithFilesOf(member))));
            }
        }
        if (hasClient) {
            ClientReading client = new ClientReading(sources);
            if (!hasReplicas) {
                client.checkFiles();
            }
            for (ConfigError mistake : client.mistakes()) {
                // A replica's machine need not have the variables of clients.
                if (isAtReplica
                        && !mistakes.contains(mistake)
                        && sources.isUnexpanded(mistake.key(), mistake.origin())) {
                    warnings.add("a client could not start here: " + mistake);
                } else {
                    mistakes.add(mistake);
                }
            }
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
