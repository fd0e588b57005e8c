package io.quorate.kv.etcd.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.quorate.api.Bytes;
import io.quorate.kv.etcd.snapshot.SnapshotFormat.EventKey;
import io.quorate.kv.etcd.v3.KeyValue;
import io.quorate.kv.etcd.v3.LeaseRecord;
import io.quorate.kv.etcd.v3.RoleRecord;
import io.quorate.kv.etcd.v3.UserRecord;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Makes and looks into databases of bbolt. */
public final class Databases {

    static final int PAGE_BYTES = 512;

    private Databases() {}

    static byte[] of(Map<Bytes, Map<Bytes, Bytes>> buckets) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        BoltWriter.writeMeta(write(buckets, OutputStream.nullOutputStream()), out);
        write(buckets, out);
        return out.toByteArray();
    }

    private static BoltFormat.Meta write(Map<Bytes, Map<Bytes, Bytes>> buckets, OutputStream out) throws IOException {
        BoltWriter writer = new BoltWriter(out, PAGE_BYTES);
        for (Bytes name : new TreeMap<>(buckets).keySet()) {
            writer.addBucket(name, bucket -> {
                for (Map.Entry<Bytes, Bytes> entry : new TreeMap<>(buckets.get(name)).entrySet()) {
                    bucket.add(entry.getKey(), entry.getValue());
                }
            });
        }
        return writer.finish();
    }

    /** A small database of etcd, with a branch, a deletion and each kind of record. */
    static byte[] sample() throws IOException {
        KeyValue.Builder put = KeyValue.newBuilder()
                .setKey(ByteString.copyFrom("k", UTF_8))
                .setCreateRevision(2)
                .setVersion(1);
        KeyValue large = put.clone()
                .setModRevision(2)
                .setValue(ByteString.copyFrom(new byte[8 * PAGE_BYTES]))
                .build();
        return of(Map.of(
                SnapshotFormat.EVENTS,
                        Map.of(
                                new EventKey(2, 0, false).encode(), Bytes.wrap(large.toByteArray()),
                                new EventKey(3, 0, true).encode(),
                                        Bytes.wrap(put.build().toByteArray()),
                                new EventKey(4, 0, false).encode(),
                                        Bytes.wrap(put.setModRevision(4)
                                                .setLease(7)
                                                .build()
                                                .toByteArray())),
                SnapshotFormat.LEASES,
                        Map.of(
                                SnapshotFormat.leaseKey(7),
                                Bytes.wrap(LeaseRecord.newBuilder()
                                        .setId(7)
                                        .setSeconds(9)
                                        .build()
                                        .toByteArray())),
                SnapshotFormat.USERS,
                        Map.of(
                                Bytes.utf8("u"),
                                Bytes.wrap(UserRecord.newBuilder()
                                        .setName("u")
                                        .addRoles("r")
                                        .build()
                                        .toByteArray())),
                SnapshotFormat.ROLES,
                        Map.of(
                                Bytes.utf8("r"),
                                Bytes.wrap(RoleRecord.newBuilder()
                                        .setName("r")
                                        .build()
                                        .toByteArray())),
                SnapshotFormat.META, Map.of(SnapshotFormat.COMPACTION_FINISHED, new EventKey(2, 0, false).encode())));
    }

    static Map<Bytes, Bytes> bucket(Path file, Bytes name) throws IOException {
        Map<Bytes, Bytes> entries = new TreeMap<>();
        try (FileChannel channel = FileChannel.open(file)) {
            new BoltReader(channel, Set.of(name)).forEach(name, entries::put);
        }
        return entries;
    }

    /** The events and the compactions of a snapshot, each as a line. */
    public static List<String> history(Path file) throws IOException {
        List<String> lines = new ArrayList<>();
        for (Map.Entry<Bytes, Bytes> entry : bucket(file, SnapshotFormat.EVENTS).entrySet()) {
            EventKey key = EventKey.decode(entry.getKey()).orElseThrow();
            String name =
                    KeyValue.parseFrom(entry.getValue().toByteArray()).getKey().toStringUtf8();
            lines.add("%d.%d %s %s".formatted(key.revision(), key.number(), key.isDeletion() ? "delete" : "put", name));
        }
        bucket(file, SnapshotFormat.META)
                .forEach((name, value) -> lines.add(name.toUtf8()
                        + " "
                        + EventKey.decode(value).orElseThrow().revision()));
        return lines;
    }
}
