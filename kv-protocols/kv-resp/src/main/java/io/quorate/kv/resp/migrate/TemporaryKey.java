package io.quorate.kv.resp.migrate;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A key in which a large value is built, so that clients never see a part of it. Each piece renews the key's TTL, so
 * the key expires if the migration is killed. A method throws a {@link RespError} if the cluster refuses a command.
 */
final class TemporaryKey {

    enum Outcome {
        RENAMED,
        EXPIRED,
        TARGET_EXISTS
    }

    private static final Duration LIFETIME = Duration.ofMinutes(10);

    private static final String PREFIX = "quorate-migrate:";

    private final Cluster cluster;
    private final int database;
    private final Bytes name = newName();
    private boolean exists;

    TemporaryKey(Cluster cluster, int database) {
        this.cluster = cluster;
        this.database = database;
    }

    static Bytes newName() {
        return Bytes.utf8(PREFIX + UUID.randomUUID());
    }

    static boolean isName(Bytes key) {
        return key.startsWith(Bytes.utf8(PREFIX));
    }

    Bytes name() {
        return name;
    }

    /** Runs commands that create or extend this key. */
    void write(List<Request> commands) {
        List<Request> renewed = new ArrayList<>(commands);
        renewed.add(Cluster.request("PEXPIRE", name, LIFETIME.toMillis()));
        throwAnyError(runIfIntact(renewed));
        exists = true;
    }

    /** Renames this key to the dumped key's name, and gives it that key's deadline. */
    Outcome rename(DumpedKey key, boolean replaces) {
        Cluster.Replies replies = runIfIntact(List.of(
                key.deadline() == 0
                        ? Cluster.request("PERSIST", name)
                        : Cluster.request("PEXPIREAT", name, key.deadline()),
                Cluster.request("EXISTS", name),
                Cluster.request(replaces ? "RENAME" : "RENAMENX", name, key.name()),
                Cluster.request("DEL", name)));
        if (replies.isZero(2)) {
            return Outcome.EXPIRED;
        }
        throwAnyError(replies);
        return replies.isZero(3) ? Outcome.TARGET_EXISTS : Outcome.RENAMED;
    }

    void delete() {
        cluster.atomically(database, List.of(Cluster.request("DEL", name)));
    }

    /**
     * Runs commands in one transaction with an EXISTS check, and throws if the earlier pieces have expired or were
     * deleted.
     */
    private Cluster.Replies runIfIntact(List<Request> commands) {
        Cluster.Replies replies = cluster.atomically(
                database,
                Stream.concat(Stream.of(Cluster.request("EXISTS", name)), commands.stream())
                        .toList());
        if (exists && replies.isZero(0)) {
            throw new RespError("its unfinished copy has expired or was deleted");
        }
        return replies;
    }

    private static void throwAnyError(Cluster.Replies replies) {
        Optional<String> error = replies.error();
        if (error.isPresent()) {
            throw new RespError(error.get());
        }
    }
}
