package io.quorate.kv.etcd.program;

import io.quorate.api.Bytes;
import io.quorate.kv.KvEntry;
import java.util.List;
import java.util.Optional;

/** What the etcd program would emit, store and reply, for tests of other packages. */
public final class Encodings {

    private Encodings() {}

    public static Summary summary(long revision) {
        return new Summary(revision, 0, 0, 0, 0, 0, false);
    }

    public static Bytes event(long revision) {
        return summary(revision).write(new Encoder()).finish();
    }

    public static Entry put(Bytes key, long revision) {
        return new Entry(key, revision, revision, 1, 0, Bytes.EMPTY);
    }

    public static KvEntry row(Entry entry) {
        return new KvEntry(Place.startOf(entry.modRevision()).rowKey(), new EventRow(entry, Optional.empty()).encode());
    }

    public static Bytes reply(long revision, List<Result> results) {
        return new Reply(summary(revision), results).encode(64);
    }
}
