package io.quorate.kv.etcd.migrate;

import io.quorate.kv.migration.MigrationProvider;
import io.quorate.kv.migration.MigrationResult;
import io.quorate.kv.migration.MigrationSource;
import io.quorate.kv.migration.MigrationTarget;
import java.util.List;
import java.util.Map;

/** {@code quorate migrate etcd}. */
public final class EtcdMigrationProvider implements MigrationProvider {

    static final String REPLACE = "--replace";

    public EtcdMigrationProvider() {}

    @Override
    public String name() {
        return "etcd";
    }

    @Override
    public String description() {
        return "Copies the keys and leases of a running etcd, as they are at one revision.";
    }

    @Override
    public List<String> details() {
        return List.of(
                "Stop the writers first: later changes are not copied. Keys keep their revisions, and the cluster continues above the source's revision. --from may list several members, separated by commas.",
                "Without --replace, the cluster must have no keys or leases of etcd's API. It refuses that API during the copy. If the command is killed, repeat it.");
    }

    @Override
    public Map<String, String> flags() {
        return Map.of(
                REPLACE,
                "First deletes all keys and leases of etcd's API in the cluster.",
                ALLOW_EMPTY,
                "Accepts a source without keys.");
    }

    @Override
    public List<String> examples() {
        return List.of(
                "--from localhost:2379",
                "--from https://etcd1:2379 --from-tls-trust ca.crt --from-tls-certificate client.crt --from-tls-key client.key",
                "--from etcd1:2379,etcd2:2379 --from-user root --from-password-file root.txt --json");
    }

    @Override
    public MigrationResult migrate(MigrationSource source, MigrationTarget target)
            throws InterruptedException {
        try (SourceClient client = new SourceClient(source)) {
            return new Migration(source, client, target).run();
        }
    }
}
