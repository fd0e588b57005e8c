package io.quorate.server.config;

import java.nio.file.Path;

/**
 * The settings of a node's audit log.
 *
 * @param isInNodeFolder whether the file is in the node's folder, which a node that keeps everything in memory does not
 *     have
 */
public record AuditConfig(Path file, boolean isInNodeFolder, long bytesMax) {

    public static AuditConfig of(NodeConfig config) {
        String named = config.values().getOrDefault(ConfigSchema.AUDIT_FILE, "");
        return new AuditConfig(
                named.isEmpty()
                        ? config.dataDirectory().resolve("audit.jsonl")
                        : Path.of(named.replace("{node}", config.self().toString())),
                named.isEmpty(),
                new ConfigSchema().typed(config.values()).size(ConfigSchema.AUDIT_BYTES));
    }
}
