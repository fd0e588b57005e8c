package io.quorate.kv.etcd.snapshot;

import io.quorate.api.Bytes;
import io.quorate.fuzz.Parser;
import io.quorate.fuzz.Scratch;
import io.quorate.kv.etcd.snapshot.BoltFormat.Meta;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** The files that {@code quorate migrate etcd} reads. */
public final class EtcdSnapshotParser {

    private EtcdSnapshotParser() {}

    public static Parser files() {
        return Parser.of(() -> List.of(Bytes.wrap(Databases.sample())), EtcdSnapshotParser::read)
                .refusingWith(BadSnapshotException.class);
    }

    /** A file that has passed the check must be copied without a failure. */
    private static long read(Bytes input) throws IOException {
        try (FileChannel channel = FileChannel.open(Scratch.file("etcd.db", repaired(input)))) {
            SnapshotFile file = new SnapshotFile(channel, 256);
            AtomicLong keys = new AtomicLong();
            Parser.unrefused(() -> {
                file.forEachKey(key -> keys.incrementAndGet());
                file.forEachLease(lease -> {});
                return file.hasChanged();
            });
            if (keys.get() != file.keys()) {
                throw new AssertionError(keys + " keys are read, but " + file.keys() + " counted");
            }
            return keys.get();
        }
    }

    /** Fills the last page, so that no hash is expected, and repairs the headers' checksums. */
    private static Bytes repaired(Bytes input) {
        int pages = Math.max(BoltFormat.META_PAGES, (input.size() - 1) / Databases.PAGE_BYTES + 1);
        byte[] bytes = new byte[pages * Databases.PAGE_BYTES];
        ByteBuffer file = BoltFormat.view(bytes);
        input.copyTo(bytes, 0);
        for (int page = 0; page < BoltFormat.META_PAGES; page++) {
            ByteBuffer header =
                    file.slice(page * Databases.PAGE_BYTES, Meta.BYTES).order(file.order());
            header.putLong(Meta.CHECKSUM_AT, Meta.checksum(header));
        }
        return Bytes.wrap(bytes);
    }
}
