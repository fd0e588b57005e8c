package io.quorate.server.config;

import io.quorate.api.internal.TypedText;
import io.quorate.config.reader.ReplicaKeys;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Translates single keys and values that configs of other programs use to their names in Quorate.
 *
 * <p>Invariant: a name that an installed provider uses is never translated.
 */
final class ConfigAliases {

    private static final Map<String, String> KEYS = Map.of(
            "consensus.storage_type", ConfigSchema.STORAGE,
            "consensus.transport_type", ConfigSchema.TRANSPORT,
            "consensus.performance.max_concurrent_requests", ReplicaKeys.PENDING,
            "consensus.max_outstanding_proposals", ReplicaKeys.PENDING,
            "database.base_path", ReplicaKeys.DATA_DIR);

    private static final Map<String, String> TRANSPORTS = Map.of("memory", "inmemory", "tcp", "grpc");

    private final Set<String> keys;
    private final Set<String> transports;
    private final TreeSet<String> renamed = new TreeSet<>();
    private final TreeSet<String> replaced = new TreeSet<>();

    /**
     * @param keys the keys of all settings
     * @param transports the names of all installed transports
     */
    ConfigAliases(Collection<String> keys, Collection<String> transports) {
        this.keys = Set.copyOf(keys);
        this.transports = Set.copyOf(transports);
    }

    /** Translates a key that another program uses to its name in Quorate. Returns any other key unchanged. */
    String key(String key) {
        String known = keys.contains(key) ? null : KEYS.get(key);
        if (known == null) {
            return key;
        }
        renamed.add(key + " is " + known);
        return known;
    }

    /**
     * Translates a value of {@code key} that another program uses to its name in Quorate. Returns any other value
     * unchanged.
     */
    String value(String key, String value) {
        boolean isOther = key.equals(ConfigSchema.TRANSPORT) && !transports.contains(value);
        String known = isOther ? TRANSPORTS.get(TypedText.word(value)) : null;
        if (known == null) {
            return value;
        }
        replaced.add("no transport is called " + value + " here; taking " + known);
        return known;
    }

    /** The warnings about translated names. */
    List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        if (!renamed.isEmpty()) {
            warnings.add("other names are used here: " + String.join("; ", renamed));
        }
        warnings.addAll(replaced);
        return warnings;
    }
}
