package io.quorate.kv.resp.migrate;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.dump.Footer;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Stores keys in one database of the cluster. Small keys go in batches of RESTORE; a key that is too large for that, or
 * that RESTORE refuses, goes in {@link ValueCommands}.
 */
final class Restorer {

    private static final int BATCH_BYTES = 256 << 10;

    /** What a SET with options has beside its key and its value. */
    private static final int FRAMING_BYTES = 1 << 10;

    private final Cluster cluster;
    private final Tally tally;
    private final int database;
    private final boolean replaces;
    private final List<DumpedKey> batch = new ArrayList<>();
    private long batchBytes;

    Restorer(Cluster cluster, Tally tally, int database, boolean replaces) {
        this.cluster = cluster;
        this.tally = tally;
        this.database = database;
        this.replaces = replaces;
    }

    void add(DumpedKey key) {
        if (key.value().remaining() > BATCH_BYTES) {
            copyInPieces(key);
            return;
        }
        batch.add(key);
        batchBytes += key.name().size() + key.value().remaining();
        if (batchBytes >= BATCH_BYTES || batch.size() >= ValueCommands.PARTS_MAX) {
            flush();
        }
    }

    void flush() {
        List<Cluster.Replies> replies =
                cluster.separately(database, batch.stream().map(this::restore).toList());
        for (int i = 0; i < batch.size(); i++) {
            Optional<String> error = replies.get(i).error();
            if (error.isEmpty()) {
                tally.copied();
            } else if (error.get().startsWith("BUSYKEY")) {
                tally.exists(batch.get(i));
            } else {
                copyInPieces(batch.get(i));
            }
        }
        batch.clear();
        batchBytes = 0;
    }

    private Request restore(DumpedKey key) {
        // Replaces the footer, since RESTORE would refuse a newer RDB version even though it can
        // read this value.
        Bytes payload = Footer.append(Bytes.copyOf(key.value().duplicate()));
        return replaces
                ? Cluster.request("RESTORE", key.name(), key.deadline(), payload, "ABSTTL", "REPLACE")
                : Cluster.request("RESTORE", key.name(), key.deadline(), payload, "ABSTTL");
    }

    private void onCopied(DumpedKey key, int stringBytes) {
        tally.copied();
        if (stringBytes > BATCH_BYTES
                && cluster.lacksMemoryFor(stringBytes + key.name().size() + FRAMING_BYTES)) {
            tally.oversized(key, stringBytes);
        }
    }

    private void copyInPieces(DumpedKey key) {
        List<Request> exists = List.of(Cluster.request("EXISTS", key.name()));
        if (!replaces && cluster.atomically(database, exists).lines().contains(":1")) {
            tally.exists(key);
            return;
        }
        TemporaryKey temporary = new TemporaryKey(cluster, database);
        try {
            int stringBytes = ValueCommands.send(key.value(), temporary);
            switch (temporary.rename(key, replaces)) {
                case RENAMED -> onCopied(key, stringBytes);
                case EXPIRED -> tally.vanished();
                case TARGET_EXISTS -> tally.exists(key);
            }
        } catch (RespError e) {
            temporary.delete();
            tally.skipped(
                    database,
                    key.name(),
                    Tally.Reason.REFUSED_BY_CLUSTER,
                    String.valueOf(e.getMessage()).replaceFirst("^ERR ", ""));
        }
    }
}
