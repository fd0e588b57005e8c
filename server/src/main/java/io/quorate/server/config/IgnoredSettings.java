package io.quorate.server.config;

import io.quorate.api.Provider;
import io.quorate.config.reader.BackupTable;
import io.quorate.config.reader.ReplicaKeys;
import io.quorate.config.reader.UnusedSettings;
import io.quorate.kv.protocol.KvFrontEndProvider;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds the settings that differ from their defaults, but have no effect because of other settings. */
final class IgnoredSettings {
    private static final List<String> PREFIXES_OF_CLUSTERS =
            List.of("cluster.found", "consensus.", "transport.", ReplicaKeys.CHANGE, "storage.");

    private final ConfigSchema schema;
    private final Map<String, String> values;
    private final UnusedSettings unused;

    private IgnoredSettings(ConfigSchema schema, Map<String, String> values) {
        this.schema = schema;
        this.values = values;
        this.unused = new UnusedSettings(schema, values);
    }

    /** A warning for each reason why settings have no effect. */
    static List<String> warnings(ConfigSchema schema, Map<String, String> values, List<Config.MemberConfig> members) {
        IgnoredSettings ignored = new IgnoredSettings(schema, values);
        if (ignored.text(ConfigSchema.MODE).equals(DeploymentMode.STANDALONE.word())) {
            ignored.unused.report("on a standalone node", IgnoredSettings::needsCluster);
            ignored.unused.reportOtherProviders(NodeConfig.STORE);
        } else {
            schema.parts().forEach(ignored.unused::reportOtherProviders);
            ignored.unused.reportUnusedChange();
        }
        if (members.stream().noneMatch(ignored::listensAtOwnAddress)) {
            ignored.unused.report(
                    "unless a node listens at a member's address; put the host into " + ConfigSchema.LISTEN,
                    ReplicaKeys.BIND::equals);
        }
        if (ignored.text(ConfigSchema.HTTP_LISTEN).equals(NodeConfigs.OFF)) {
            ignored.unused.report("while " + ConfigSchema.HTTP_LISTEN + " is off", ConfigSchema.HTTP_TLS::equals);
        }
        if (BackupTable.location(values).isEmpty()) {
            ignored.unused.report("without backup.folder or backup.url", key -> key.startsWith(ReplicaKeys.BACKUP));
        }
        schema.protocols.forEach(protocol -> ignored.reportUnserved(protocol, members));
        return ignored.unused.warnings();
    }

    private static boolean needsCluster(String key) {
        return key.equals(ConfigSchema.ROUTING)
                || key.equals(ConfigSchema.DIGEST_INTERVAL)
                || (PREFIXES_OF_CLUSTERS.stream().anyMatch(key::startsWith) && !key.equals(ReplicaKeys.COMMAND_BYTES));
    }

    private void reportUnserved(KvFrontEndProvider protocol, List<Config.MemberConfig> members) {
        String listenKey = ClientProtocols.listenKey(protocol.name());
        if (text(listenKey).isEmpty()
                && members.stream()
                        .allMatch(
                                member -> member.clientAddress(protocol.name()).isEmpty())) {
            unused.report(
                    "unless a node serves " + protocol.title() + "; set " + listenKey,
                    key -> key.startsWith(ClientProtocols.settingKey(protocol, "")));
        }
    }

    private boolean listensAtOwnAddress(Config.MemberConfig member) {
        return (!member.httpAddress().isEmpty()
                        && text(ConfigSchema.HTTP_LISTEN).isEmpty())
                || Stream.concat(
                                Stream.of(ClientProtocols.MAIN),
                                schema.protocols.stream().map(Provider::name))
                        .filter(protocol -> !member.clientAddress(protocol).isEmpty())
                        .anyMatch(protocol ->
                                text(ClientProtocols.listenKey(protocol)).isEmpty());
    }

    private String text(String key) {
        return values.getOrDefault(key, "");
    }
}
