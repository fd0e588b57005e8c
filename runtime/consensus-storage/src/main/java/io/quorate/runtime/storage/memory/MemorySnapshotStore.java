package io.quorate.runtime.storage.memory;

import io.quorate.api.Bytes;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import io.quorate.runtime.support.Checksums;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Snapshots in memory. */
public final class MemorySnapshotStore implements SnapshotStore {

    private @Nullable SnapshotInfo current;
    private byte[] state = new byte[0];
    private @Nullable Received reception;

    @Override
    public synchronized Optional<SnapshotInfo> current() {
        return Optional.ofNullable(current);
    }

    @Override
    public Draft create(long position, Bytes header) {
        return new Own(position, header);
    }

    @Override
    public synchronized Draft receive(SnapshotInfo info) {
        if (reception == null || !reception.info.equals(info)) {
            reception = new Received(info);
        }
        return reception;
    }

    @Override
    public synchronized Bytes read(SnapshotInfo info, long offset, int bytesMax) throws IOException {
        return hold(info).read(offset, bytesMax);
    }

    @Override
    public synchronized Held hold(SnapshotInfo info) throws IOException {
        checkCurrent(info);
        Bytes held = Bytes.wrap(state);
        return (offset, bytesMax) ->
                held.slice(Math.toIntExact(offset), (int) Math.min(held.size(), offset + bytesMax));
    }

    @Override
    public synchronized InputStream open(SnapshotInfo info) throws IOException {
        checkCurrent(info);
        return new ByteArrayInputStream(state);
    }

    private void checkCurrent(SnapshotInfo info) throws IOException {
        if (!info.equals(current)) {
            throw new IOException("the snapshot at " + info.position() + " is no longer there");
        }
    }

    private synchronized void makeCurrent(SnapshotInfo info, byte[] bytes) {
        current = info;
        state = bytes;
        if (reception != null && reception.info.equals(info)) {
            reception = null;
        }
    }

    private final class Own implements Draft {
        private final long position;
        private final Bytes header;
        private final ByteArrayOutputStream out = new ByteArrayOutputStream();

        Own(long position, Bytes header) {
            this.position = position;
            this.header = header;
        }

        @Override
        public OutputStream out() {
            return out;
        }

        @Override
        public long size() {
            return out.size();
        }

        @Override
        public SnapshotInfo publish() {
            byte[] bytes = out.toByteArray();
            SnapshotInfo info = new SnapshotInfo(position, header, bytes.length, Checksums.of(Bytes.wrap(bytes)));
            makeCurrent(info, bytes);
            return info;
        }

        @Override
        public void close() {
            out.reset();
        }
    }

    private final class Received implements Draft {
        private final SnapshotInfo info;
        private final ByteArrayOutputStream out = new ByteArrayOutputStream();

        Received(SnapshotInfo info) {
            this.info = info;
        }

        @Override
        public OutputStream out() {
            return out;
        }

        @Override
        public long size() {
            return out.size();
        }

        @Override
        public SnapshotInfo publish() throws IOException {
            byte[] bytes = out.toByteArray();
            if (bytes.length != info.size() || Checksums.of(Bytes.wrap(bytes)) != info.crc32c()) {
                out.reset();
                throw new IOException("the snapshot at "
                        + info.position()
                        + " has "
                        + bytes.length
                        + " bytes or a checksum that were not announced");
            }
            makeCurrent(info, bytes);
            return info;
        }

        @Override
        public void close() {
            // The received bytes stay for a later attempt.
        }
    }
}
