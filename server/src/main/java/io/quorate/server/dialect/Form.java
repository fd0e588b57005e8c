package io.quorate.server.dialect;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.tomlj.TomlPosition;
import org.tomlj.TomlTable;

/** The config dialect of another program. */
public interface Form {

    /**
     * For each short table name, such as {@code node}, the keys that the {@link InitialMembers} dialect accepts both in
     * that table and in its long form, such as {@code node_config}.
     */
    Map<String, List<String>> SHORTER = Map.of(
            "node",
            List.of("id", "client_addr", "internal_addr", "data_dir"),
            "cluster",
            List.of("initial_members", "replication_factor", "bootstrap"),
            "raft",
            List.of(
                    "heartbeat_interval_ms",
                    "election_timeout_min_ms",
                    "election_timeout_max_ms",
                    "raft_rpc_timeout_secs",
                    "snapshot_interval_entries"));

    /** Whether a file is written in this dialect. */
    boolean matches(GivenKeys keys);

    /** Translates this dialect's keys to Quorate's settings and members. */
    void read(GivenKeys keys, Translation into);

    /**
     * Translates a file; empty if it is in none of the dialects.
     *
     * @param place formats a position in the file as {@code file:line:column}
     * @param typed given a key and its value as written, returns the value to translate
     * @param protocol the protocol of the addresses for clients in the file
     */
    static Optional<Translation> translate(
            TomlTable file,
            Function<TomlPosition, String> place,
            BiFunction<String, Given, Given> typed,
            String protocol) {
        GivenKeys keys = new GivenKeys(file, place);
        if (keys.has("cluster.initial_members") || keys.has("node.internal_addr")) {
            // This is the InitialMembers dialect with short table names. Rename them to the long
            // names.
            SHORTER.forEach((table, names) ->
                    names.forEach(name -> keys.rename(table + "." + name, table + "_config." + name)));
        }
        for (Form form : List.of(new NumberedReplicas(), new ReplicaEndpoints(), new InitialMembers())) {
            if (form.matches(keys)) {
                keys.replaceAll(typed);
                Translation translation = new Translation();
                keys.overridden().forEach(translation::remark);
                SharedKeys.read(keys, translation);
                form.read(keys, translation);
                translation.serveOver(protocol);
                translation.rest(keys.left());
                translation.useTransport();
                return Optional.of(translation);
            }
        }
        return Optional.empty();
    }
}
