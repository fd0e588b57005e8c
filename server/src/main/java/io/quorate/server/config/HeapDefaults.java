package io.quorate.server.config;

import io.quorate.api.Settings;
import io.quorate.config.reader.ReplicaKeys;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Shrinks the default sizes of the engines' queues and caches to fit a small heap. */
final class HeapDefaults {

    /** The settings for the sizes of queues that must have room for the largest command. */
    private static final Set<String> QUEUES = Set.of("pending_bytes_max", "uncommitted_bytes_max");

    private static final Set<String> BUFFERS = Set.of(
            "inflight_bytes_max",
            "window_bytes_max",
            "apply_ahead_bytes_max",
            "log_cache_bytes",
            "cache_bytes",
            "catch_up_bytes_max");

    private HeapDefaults() {}

    /** Returns the config with default sizes that fit this process's heap. Sizes that an operator has set are kept. */
    static Config fit(Config config, ProcessLimits process) {
        Settings typed = new ConfigSchema().typed(config.values());
        long commandBytes = typed.size(ReplicaKeys.COMMAND_BYTES);
        Map<String, String> values = new HashMap<>(config.values());
        for (String key : config.values().keySet()) {
            String name = key.substring(key.lastIndexOf('.') + 1);
            boolean isSize = QUEUES.contains(name) || BUFFERS.contains(name);
            if (isSize && key.startsWith("consensus.") && !config.origins().containsKey(key)) {
                long full = typed.size(key);
                long fitting = Math.max(process.scaled(full), QUEUES.contains(name) ? 2 * commandBytes : 0);
                if (fitting < full) {
                    values.put(key, Long.toString(fitting));
                }
            }
        }
        return new Config(
                values,
                config.origins(),
                config.members(),
                config.mistakes(),
                config.warnings(),
                config.numbers(),
                config.references());
    }
}
