package io.quorate.runtime.storage.snapshot;

import io.quorate.api.Bytes;
import io.quorate.api.SnapshotStore;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.util.zip.CRC32C;

/**
 * A snapshot file that one reader keeps open. It reports damage to the store: a read that fails, or a wrong checksum
 * once the file was read from its start without a gap. A transfer that resumes in the middle is checked by its
 * receiver, which then starts again at the first byte.
 */
final class HeldSnapshot implements SnapshotStore.Held {

    private final FileSnapshotStore store;
    private final PublishedSnapshot snapshot;
    private final Runnable onRead;

    /** The checksum of the first {@link #checkedBytes}. */
    private final CRC32C crc = new CRC32C();

    private long checkedBytes;
    private boolean closed;

    /** Takes over the already retained {@code snapshot}, and releases it in {@link #close}. */
    HeldSnapshot(FileSnapshotStore store, PublishedSnapshot snapshot, Runnable onRead) {
        this.store = store;
        this.snapshot = snapshot;
        this.onRead = onRead;
    }

    @Override
    public synchronized Bytes read(long offset, int bytesMax) throws IOException {
        if (closed) {
            throw new IOException("the snapshot at " + snapshot.info().position() + " is closed");
        }
        onRead.run();
        store.openFile(snapshot);
        Bytes chunk = readFile(offset, bytesMax);
        if (offset <= checkedBytes && checkedBytes < offset + chunk.size()) {
            chunk.slice((int) (checkedBytes - offset), chunk.size()).update(crc);
            checkedBytes = offset + chunk.size();
        }
        if (checkedBytes == snapshot.info().size()
                && (int) crc.getValue() != snapshot.info().crc32c()) {
            throw new IOException(reportDamage() + ": its checksum is wrong");
        }
        return chunk;
    }

    private Bytes readFile(long offset, int bytesMax) throws IOException {
        try {
            return snapshot.read(offset, bytesMax);
        } catch (ClosedChannelException interrupted) {
            throw interrupted;
        } catch (IOException e) {
            throw new IOException(reportDamage() + ": " + e.getMessage(), e);
        }
    }

    private String reportDamage() {
        return store.foundDamaged(snapshot, snapshot.name());
    }

    @Override
    public synchronized void close() throws IOException {
        if (!closed) {
            closed = true;
            snapshot.release();
        }
    }
}
