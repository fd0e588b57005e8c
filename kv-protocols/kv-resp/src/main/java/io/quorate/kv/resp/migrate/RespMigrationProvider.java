package io.quorate.kv.resp.migrate;

import io.quorate.kv.migration.MigrationProvider;
import io.quorate.kv.migration.MigrationResult;
import io.quorate.kv.migration.MigrationSource;
import io.quorate.kv.migration.MigrationTarget;
import java.util.List;
import java.util.Map;

/** Implements {@code quorate migrate redis}, which copies a Redis server's keys to a cluster. */
public final class RespMigrationProvider implements MigrationProvider {

    static final String REPLACE = "--replace";
    static final String DELETE_EXTRA = "--delete-extra";
    static final String ALLOW_STALE = "--allow-stale";

    public RespMigrationProvider() {}

    @Override
    public String name() {
        return "redis";
    }

    @Override
    public String description() {
        return "Copies the keys of a running Redis, with their types and deadlines.";
    }

    @Override
    public List<String> details() {
        return List.of(
                "Stop the writers first: each key is copied as it is at one moment, so writes to the source during the copy may be missed. If it notices any, the exit code is 1. All databases are copied, unless the URL names one. The source is only read.",
                "A key appears in the cluster whole or not at all. Each key that is left out is named with the reason, and the exit code is then 1.",
                "The ACL users come along with their passwords. Each user or rule that is left out is named.");
    }

    @Override
    public Map<String, String> flags() {
        return Map.of(
                REPLACE,
                "Overwrites keys that exist in the cluster, instead of leaving them.",
                DELETE_EXTRA,
                "Deletes the keys that the cluster has and the source lacks, instead of naming them. For a shard of a Redis Cluster, only those of its slots; otherwise also those that other sources have brought.",
                ALLOW_STALE,
                "Accepts a replica that is cut off from its master.",
                ALLOW_EMPTY,
                "Accepts a source without keys.");
    }

    @Override
    public List<String> examples() {
        return List.of(
                "--from localhost:6379",
                "--from redis://cache1:6379/2 --replace",
                "--from rediss://cache1:6380 --from-tls-trust ca.crt --from-user copier --from-password-file copier.txt --json");
    }

    @Override
    public MigrationResult migrate(MigrationSource source, MigrationTarget target) {
        SourceAddress address = SourceAddress.of(source);
        return new Migration(address, target, source.flags()).run();
    }
}
