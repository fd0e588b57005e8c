package io.quorate.kv.resp.migrate;

import io.quorate.kv.KvErrorCode;
import io.quorate.kv.migration.MigrationException;
import io.quorate.kv.migration.MigrationProvider;
import io.quorate.kv.migration.MigrationResult;
import io.quorate.kv.migration.MigrationTarget;
import io.quorate.kv.migration.UnfinishedCopy;
import io.quorate.kv.resp.program.data.Databases;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** One run of {@code quorate migrate redis}: checks the source and the target, and copies each database. */
final class Migration {

    private static final String FAILED = "FAILED";

    private final SourceAddress address;
    private final MigrationTarget target;
    private final Cluster cluster;
    private final Tally tally;
    private final Set<String> flags;
    private boolean hasBegun;

    Migration(SourceAddress address, MigrationTarget target, Set<String> flags) {
        this.address = address;
        this.target = target;
        this.cluster = new Cluster(target);
        this.tally = new Tally(target);
        this.flags = flags;
    }

    MigrationResult run() {
        try (SourceLink link = new SourceLink(address, flags.contains(RespMigrationProvider.ALLOW_STALE))) {
            Map<Integer, Long> databases = selected(link.first().databases());
            requireCollections();
            requireMeant(link, databases);
            warnOfSource(link);
            target.addUsers(SourceAcl.read(link));
            List<Integer> used = usedDatabases(link.first());
            databases.values().forEach(tally::expect);
            begin();
            for (Map.Entry<Integer, Long> database : databases.entrySet()) {
                copy(link, database.getKey(), database.getValue());
            }
            compare(link, used);
            if (link.check().wasWrittenSince(link.first())) {
                tally.sourceWasWritten();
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

    private void begin() {
        String source = address
                + (address.database().isPresent() ? "/" + address.database().getAsInt() : "");
        target.begin(UnfinishedCopy.of("redis/" + source, "the copy of Redis at " + source));
        hasBegun = true;
    }

    private Map<Integer, Long> selected(Map<Integer, Long> databases) {
        if (address.database().isPresent()
                && databases.keySet().retainAll(Set.of(address.database().getAsInt()))) {
            target.warn("other databases have keys too; without a database in --from, all are copied");
        }
        return databases;
    }

    /** Throws unless the cluster can store collections. This also fails early if the caller lacks the role to write. */
    private void requireCollections() {
        Optional<String> error = cluster.atomically(0, List.of(Cluster.request("ZCARD", TemporaryKey.newName())))
                .error();
        if (error.isPresent()) {
            throw new MigrationException(
                    FAILED,
                    "the cluster cannot store collections yet: upgrade all its nodes, and unset kv.allow_downgrade ("
                            + error.get()
                            + ")");
        }
    }

    /** Throws if --from is probably a mistake. */
    private void requireMeant(SourceLink link, Map<Integer, Long> databases) throws IOException {
        if (link.first().isQuorate() && isTheCluster(link)) {
            throw new SourceLink.Unfit("it is the cluster itself: check --from");
        }
        if (databases.isEmpty() && !flags.contains(MigrationProvider.ALLOW_EMPTY)) {
            throw new SourceLink.Unfit("it has no keys to copy: check --from, or add " + MigrationProvider.ALLOW_EMPTY);
        }
    }

    /** Names and addresses may mislead, but only the cluster has a key that it has just been given. */
    private boolean isTheCluster(SourceLink link) throws IOException {
        TemporaryKey probe = new TemporaryKey(cluster, 0);
        probe.write(List.of(Cluster.request("SET", probe.name(), "")));
        try {
            return link.ask(source -> source.require("EXISTS", probe.name())).integer(0) == 1;
        } finally {
            probe.delete();
        }
    }

    private void warnOfSource(SourceLink link) throws IOException {
        SourceState state = link.first();
        state.master()
                .map(master -> state.whyStale()
                        .orElse("it is a replica, so it may lack the last writes of its master " + master))
                .ifPresent(problem -> target.warn("the source may be behind: " + problem));
        if (state.isShard()) {
            target.warn("the source is one node of a Redis Cluster: repeat this command for each shard");
        }
        if (!link.ask(source -> source.call("FUNCTION", "LIST")).elements().isEmpty()) {
            target.warn("the source has libraries of functions, which are not copied");
        }
        if (address.hasCredentials()) {
            target.onProtectedSource();
        }
    }

    /** The databases that the source stands for, and in which the cluster has keys already. */
    private List<Integer> usedDatabases(SourceState source) {
        return IntStream.range(0, source.isShard() ? 1 : Databases.COUNT)
                .filter(database -> address.database().orElse(database) == database)
                .filter(database ->
                        cluster.read(database, Cluster.request("DBSIZE")).integer(0) > 0)
                .boxed()
                .toList();
    }

    private void copy(SourceLink link, int database, long keys) throws IOException {
        if (database >= Databases.COUNT) {
            tally.skippedDatabase(database, keys);
            return;
        }
        link.select(database);
        Restorer restorer = new Restorer(cluster, tally, database, flags.contains(RespMigrationProvider.REPLACE));
        new Dumper(link, tally, database).forEachKey(restorer::add);
        restorer.flush();
    }

    private void compare(SourceLink link, List<Integer> databases) throws IOException {
        ExtraKeys extra = new ExtraKeys(cluster, link, tally, flags.contains(RespMigrationProvider.DELETE_EXTRA));
        for (int database : databases) {
            extra.compare(database);
        }
    }

    private MigrationException sourceFailure(IOException e) {
        if (e instanceof SourceLink.Unfit) {
            return new MigrationException(FAILED, "cannot copy " + address + ": " + e.getMessage() + state());
        }
        String message = "cannot read " + address + ": " + e.getMessage();
        if (!(e instanceof Source.Refusal refusal)) {
            return hasBegun
                    ? new MigrationException(FAILED, message + state())
                    : new MigrationException(
                            KvErrorCode.UNAVAILABLE,
                            message + state() + ": check --from, and the options that begin with --from-tls");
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
