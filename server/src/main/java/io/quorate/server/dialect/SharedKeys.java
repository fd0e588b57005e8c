package io.quorate.server.dialect;

import static java.util.Map.entry;

import java.util.List;
import java.util.Map;

/**
 * Translates those keys of other programs' config files that mean the same in every file format (dialect) in which they
 * occur.
 */
final class SharedKeys {

    /** Maps keys of the dialects to the equivalent Quorate settings. */
    private static final List<Map.Entry<String, String>> SETTINGS = List.of(
            entry("consensus.performance.max_concurrent_requests", "consensus.pending_proposals_max"),
            entry("consensus.network.connect_timeout_ms", "transport.grpc.connect_timeout"),
            entry("consensus.network.request_timeout_ms", "consensus.proposal_timeout"),
            entry("cluster.health_check_interval_ms", "transport.grpc.keepalive"),
            entry("cluster.node_timeout_ms", "transport.grpc.keepalive_timeout"),
            entry("database.base_path", "server.data_dir"),
            entry("node_config.data_dir", "server.data_dir"),
            entry("raft_config.heartbeat_interval_ms", "consensus.raft.heartbeat_interval"),
            entry("raft_config.election_timeout_min_ms", "consensus.raft.election_timeout_min"),
            entry("raft_config.election_timeout_max_ms", "consensus.raft.election_timeout_max"),
            entry("raft_config.raft_rpc_timeout_secs", "transport.grpc.keepalive_timeout"),
            entry("raft_config.snapshot_interval_entries", "consensus.raft.snapshot_entries"),
            entry("limits.max_key_size_bytes", "kv.key_bytes_max"),
            entry("limits.max_value_size_bytes", "kv.value_bytes_max"));

    private SharedKeys() {}

    static void read(GivenKeys keys, Translation into) {
        keys.takeWord("consensus.type").ifPresent(type -> into.set("consensus.engine", type));
        keys.takeWord("consensus.storage_type").ifPresent(type -> into.set("consensus.storage", type));
        for (Map.Entry<String, String> same : SETTINGS) {
            keys.take(same.getKey())
                    .map(value -> value.with(value.text().strip() + unitOf(same.getKey())))
                    .ifPresent(value -> into.set(same.getValue(), value));
        }
        Given storage = into.values().get("consensus.storage");
        if (storage != null && storage.text().equals("memory")) {
            // The log is in memory, so keep the store there too. A store on disk would be ahead of
            // its log after a restart.
            into.set("kv.store", storage);
            if (into.values().containsKey("server.data_dir")
                    || keys.has("consensus.storage.kv_data_path")
                    || keys.has("consensus.storage.wal_path")) {
                into.remark("nothing is kept in the folders for data, as consensus.storage_type is"
                        + " \"memory\": a node that stops forgets everything; \"wal\""
                        + " keeps it");
            }
        }
        Given engine = into.values().get("consensus.engine");
        readTimes(keys, engine == null ? "raft" : engine.text(), into);
    }

    /** Translates the heartbeat interval and the election timeout to the settings of the chosen engine. */
    private static void readTimes(GivenKeys keys, String engine, Translation into) {
        String prefix = "consensus." + engine + ".";
        keys.take("consensus.heartbeat_interval_ms")
                .ifPresent(time -> into.set(prefix + "heartbeat_interval", time.with(time.text() + "ms")));
        keys.take("consensus.election_timeout_ms").ifPresent(time -> {
            if (!time.text().matches("\\d{1,9}")) {
                into.remark(time.origin()
                        + ": consensus.election_timeout_ms has no effect: write a whole number, not '"
                        + time.text()
                        + "'");
                return;
            }
            Given least = time.with(time.text() + "ms");
            if (engine.equals("paxos")) {
                into.set(prefix + "election_timeout", least);
                return;
            }
            long twice = 2 * Long.parseLong(time.text());
            into.set(prefix + "election_timeout_min", least);
            into.set(prefix + "election_timeout_max", time.with(twice + "ms"));
        });
    }

    /**
     * The unit that a key's suffix names, such as {@code ms} for {@code _ms}; empty if none. Other programs' configs
     * put the unit in the key, but Quorate needs it after the number.
     */
    private static String unitOf(String key) {
        if (key.endsWith("_secs")) {
            return "s";
        }
        return key.endsWith("_ms") ? "ms" : "";
    }
}
