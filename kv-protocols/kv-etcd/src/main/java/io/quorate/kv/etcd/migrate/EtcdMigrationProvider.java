package io.quorate.kv.etcd.migrate;

import io.quorate.kv.migration.MigrationProvider;
import io.quorate.kv.migration.MigrationResult;
import io.quorate.kv.migration.MigrationSource;
import io.quorate.kv.migration.MigrationTarget;
import java.io.File;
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
        return "Copies the keys and leases of a running etcd, or of its snapshot file.";
    }

    @Override
    public List<String> details() {
        return List.of(
                "The copy is of one revision. Stop the writers first: the exit code is 1 if the source is written meanwhile, except by leases that end. Keys keep their revisions, and the cluster continues above the source's revision. --from may list several members, separated by commas.",
                "--from may also name a file of 'etcdctl snapshot save', or member/snap/db of a stopped etcd. It is checked before the cluster is changed.",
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
                "--from snapshot.db",
                "--from https://etcd1:2379 --from-tls-trust ca.crt --from-tls-certificate client.crt --from-tls-key client.key",
                "--from etcd1:2379,etcd2:2379 --from-user root --from-password-file root.txt --json");
    }

    @Override
    public MigrationResult migrate(MigrationSource source, MigrationTarget target) throws InterruptedException {
        try (Source opened = isFile(source.address()) ? new FileSource(source, target) : new RunningSource(source)) {
            return new Migration(source, opened, target).run();
        }
    }

    private static boolean isFile(String from) {
        if (new File(from).exists()) {
            return true;
        }
        if (!from.contains(":") || from.startsWith("/") || from.startsWith(".")) {
            throw new IllegalArgumentException(
                    "--from: '" + from + "' is neither a file nor an address with a port, such as localhost:2379");
        }
        return false;
    }
}
