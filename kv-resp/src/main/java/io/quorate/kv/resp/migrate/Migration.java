package io.quorate.kv.resp.migrate;

import io.quorate.kv.KvErrorCode;
import io.quorate.kv.migration.MigrationException;
import io.quorate.kv.migration.MigrationResult;
import io.quorate.kv.migration.MigrationTarget;
import io.quorate.kv.resp.program.data.Databases;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One run of {@code quorate migrate redis}: checks the source and the target, and copies each
 * database.
 */
final class Migration {

    private static final String FAILED = "FAILED";
    private static final Pattern DATABASE = Pattern.compile("(?m)^db(\\d{1,9}):keys=(\\d{1,18})");

    private final SourceAddress address;
    private final MigrationTarget target;
    private final Cluster cluster;
    private final Tally tally;
    private final boolean replaces;
    private boolean hasBegun;

    Migration(SourceAddress address, MigrationTarget target, boolean replaces) {
        this.address = address;
        this.target = target;
        this.cluster = new Cluster(target);
        this.tally = new Tally(target);
        this.replaces = replaces;
    }

    MigrationResult run() {
        try (Source source = Source.open(address)) {
            Map<Integer, Long> databases = selected(databases(source));
            requireCollections();
            warnOfOtherData(source);
            databases.values().forEach(tally::expect);
            hasBegun = true;
            for (Map.Entry<Integer, Long> database : databases.entrySet()) {
                copy(source, database.getKey(), database.getValue());
            }
            return tally.result();
        } catch (IOException e) {
            throw sourceFailure(e);
        } catch (Cluster.Failure e) {
            if (!hasBegun && e.getCause() instanceof RuntimeException ofClient) {
                throw ofClient;
            }
            throw new MigrationException(FAILED, e.getMessage() + state());
        }
    }

    /** The number of keys in each non-empty database. */
    private static Map<Integer, Long> databases(Source source) throws IOException {
        Map<Integer, Long> databases = new TreeMap<>();
        Matcher line = DATABASE.matcher(source.require("INFO", "keyspace").text());
        while (line.find()) {
            databases.put(Integer.valueOf(line.group(1)), Long.valueOf(line.group(2)));
        }
        databases.values().removeIf(keys -> keys == 0);
        return databases;
    }

    private Map<Integer, Long> selected(Map<Integer, Long> databases) {
        if (address.database().isPresent()
                && databases.keySet().retainAll(Set.of(address.database().getAsInt()))) {
            target.warn(
                    "other databases have keys too; without a database in --from, all are copied");
        }
        return databases;
    }

    /**
     * Throws unless the cluster can store collections. This also fails early if the caller lacks
     * the role to write.
     */
    private void requireCollections() {
        Optional<String> error =
                cluster.atomically(0, List.of(Cluster.request("ZCARD", TemporaryKey.newName())))
                        .error();
        if (error.isPresent()) {
            throw new MigrationException(
                    FAILED,
                    "the cluster cannot store collections yet: upgrade all its nodes, and unset kv.allow_downgrade ("
                            + error.get()
                            + ")");
        }
    }

    private void warnOfOtherData(Source source) throws IOException {
        if (source.call("INFO", "cluster").text().contains("cluster_enabled:1")) {
            // A replica of a Redis Cluster serves reads only after READONLY.
            source.call("READONLY");
            target.warn(
                    "the source is one node of a Redis Cluster: repeat this command for each shard");
        }
        if (!source.call("FUNCTION", "LIST").elements().isEmpty()) {
            target.warn("the source has libraries of functions, which are not copied");
        }
    }

    private void copy(Source source, int database, long keys) throws IOException {
        if (database >= Databases.COUNT) {
            tally.skippedDatabase(database, keys);
            return;
        }
        // Skips SELECT for database 0, which is copied first, since some servers do not have that
        // command.
        if (database > 0) {
            source.require("SELECT", database);
        }
        Restorer restorer = new Restorer(cluster, tally, database, replaces);
        new Dumper(source, tally, database).forEachKey(restorer::add);
        restorer.flush();
    }

    private MigrationException sourceFailure(IOException e) {
        String message = "cannot read " + address + ": " + e.getMessage();
        if (!(e instanceof Source.Refusal refusal)) {
            return hasBegun
                    ? new MigrationException(FAILED, message + state())
                    : new MigrationException(
                            KvErrorCode.UNAVAILABLE,
                            message
                                    + state()
                                    + ": check --from, and the options that begin with --from-tls");
        }
        return refusal.isDenial()
                ? new MigrationException(
                        KvErrorCode.PERMISSION_DENIED,
                        message
                                + state()
                                + "; check --from-user and --from-password-file: the user needs INFO, SELECT and the commands that read keys")
                : new MigrationException(FAILED, message + state());
    }

    private String state() {
        return hasBegun
                ? "; the copy is unfinished ("
                        + tally.summary()
                        + "): repeat the command with "
                        + RespMigrationProvider.REPLACE
                : "; nothing was copied";
    }
}
