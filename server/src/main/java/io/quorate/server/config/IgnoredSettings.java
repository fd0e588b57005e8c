package io.quorate.server.config;

import io.quorate.api.Provider;
import io.quorate.api.Setting;
import io.quorate.kv.protocol.KvFrontEndProvider;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the settings that differ from their defaults, but have no effect because of other settings. */
final class IgnoredSettings {
    private static final List<String> PREFIXES_OF_CLUSTERS =
            List.of("cluster.found", "consensus.", "transport.", TransportChangeConfig.PREFIX, "storage.");

    private final ConfigSchema schema;
    private final Map<String, String> values;
    private final List<String> warnings = new ArrayList<>();

    private IgnoredSettings(ConfigSchema schema, Map<String, String> values) {
        this.schema = schema;
        this.values = values;
    }

    /** A warning for each reason why settings have no effect. */
    static List<String> warnings(ConfigSchema schema, Map<String, String> values, List<Config.MemberConfig> members) {
        IgnoredSettings ignored = new IgnoredSettings(schema, values);
        if (ignored.text(ConfigSchema.MODE).equals(DeploymentMode.STANDALONE.word())) {
            ignored.report("on a standalone node", IgnoredSettings::needsCluster);
            ignored.reportOtherProviders(Part.STORE);
        } else {
            List.of(Part.values()).forEach(ignored::reportOtherProviders);
            ignored.reportUnusedChange();
        }
        if (members.stream().noneMatch(ignored::listensAtOwnAddress)) {
            ignored.report(
                    "unless a node listens at a member's address; put the host into " + ConfigSchema.LISTEN,
                    ConfigSchema.BIND::equals);
        }
        if (ignored.text(ConfigSchema.HTTP_LISTEN).equals(NodeConfigs.OFF)) {
            ignored.report("while " + ConfigSchema.HTTP_LISTEN + " is off", ConfigSchema.HTTP_TLS::equals);
        }
        if (BackupConfig.location(values).isEmpty()) {
            ignored.report("without backup.folder or backup.url", key -> key.startsWith(BackupConfig.PREFIX));
        }
        schema.protocols.forEach(protocol -> ignored.reportUnserved(protocol, members));
        return ignored.warnings;
    }

    private static boolean needsCluster(String key) {
        return key.equals(ConfigSchema.ROUTING)
                || key.equals(ConfigSchema.DIGEST_INTERVAL)
                || (PREFIXES_OF_CLUSTERS.stream().anyMatch(key::startsWith) && !key.equals(ConfigSchema.COMMAND_BYTES));
    }

    private void reportOtherProviders(Part part) {
        String chosen = text(part.key());
        for (Provider other : schema.providers(part).all()) {
            if (!other.name().equals(chosen)) {
                report(
                        "while the %s is '%s'".formatted(part.name().toLowerCase(Locale.ROOT), chosen),
                        key -> key.startsWith(part.key(other, "")));
            }
        }
    }

    private void reportUnusedChange() {
        if (TransportChangeConfig.step(values) == 0) {
            report(
                    "while " + TransportChangeConfig.STEP + " is 0",
                    key -> key.startsWith(TransportChangeConfig.PREFIX));
            return;
        }
        String chosen = text(TransportChangeConfig.TO);
        for (String other : schema.providers(Part.TRANSPORT).names()) {
            if (!other.equals(chosen)) {
                report(
                        "while the new transport is '" + chosen + "'",
                        key -> key.startsWith(TransportChangeConfig.prefixOf(other)));
            }
        }
    }

    private void reportUnserved(KvFrontEndProvider protocol, List<Config.MemberConfig> members) {
        String listenKey = ClientProtocols.listenKey(protocol.name());
        if (text(listenKey).isEmpty()
                && members.stream()
                        .allMatch(
                                member -> member.clientAddress(protocol.name()).isEmpty())) {
            report(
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

    private void report(String when, Predicate<String> isIgnored) {
        List<String> keys = schema.settings().values().stream()
                .filter(setting -> !text(setting.key()).equals(setting.defaultValue()))
                .map(Setting::key)
                .filter(isIgnored)
                .toList();
        if (!keys.isEmpty()) {
            String verb = keys.size() == 1 ? " has" : " have";
            warnings.add(String.join(", ", keys) + verb + " no effect " + when);
        }
    }

    private String text(String key) {
        return values.getOrDefault(key, "");
    }
}
