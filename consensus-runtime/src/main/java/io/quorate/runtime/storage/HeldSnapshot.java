package io.quorate.runtime.storage;

import io.quorate.api.Bytes;
import io.quorate.api.SnapshotStore;
import java.io.IOException;

/** A snapshot file that a transfer keeps open. */
final class HeldSnapshot implements SnapshotStore.Held {

    private final PublishedSnapshot snapshot;
    private final Runnable onRead;
    private boolean closed;

    /** Takes over the already acquired {@code snapshot}, and releases it in {@link #close}. */
    HeldSnapshot(PublishedSnapshot snapshot, Runnable onRead) {
        this.snapshot = snapshot;
        this.onRead = onRead;
    }

    @Override
    public synchronized Bytes read(long offset, int bytesMax) throws IOException {
        if (closed) {
            throw new IOException("the transfer of the snapshot has ended");
        }
        onRead.run();
        return snapshot.read(offset, bytesMax);
    }

    @Override
    public synchronized void close() throws IOException {
        if (!closed) {
            closed = true;
            snapshot.release();
        }
    }
}
