package io.quorate.kv.rocksdb;

import io.quorate.api.Checkpoint;
import io.quorate.api.ConsensusException;
import io.quorate.api.StateSnapshot;
import io.quorate.kv.KvSnapshotFormat;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of the store. It is either streamed from a pinned view of the database, or copied as a checkpoint from the
 * files that the database has after a flush.
 */
final class RocksSnapshot implements StateSnapshot {

    /** Makes the store durable up to the snapshot. */
    interface Durability {
        /**
         * Makes the store durable up to {@code position}.
         *
         * @param isFlushed whether the memtable flush that started when the snapshot was taken is known to have
         *     finished
         */
        void ensure(long position, boolean isFlushed) throws IOException;
    }

    private final PinnedView view;
    private final @Nullable LiveFiles files;
    private final Durability durability;

    /**
     * @param files the database's files as of the flush that began when {@code view} was opened; null if this snapshot
     *     offers no checkpoint
     */
    RocksSnapshot(PinnedView view, @Nullable LiveFiles files, Durability durability) {
        this.view = view;
        this.files = files;
        this.durability = durability;
    }

    @Override
    public long position() {
        return view.position();
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
        KvSnapshotFormat.write(view.portable(), out);
        ensureDurable(false);
    }

    @Override
    public Optional<Checkpoint> checkpoint() throws IOException {
        if (files == null) {
            return Optional.empty();
        }
        Optional<List<Checkpoint.Part>> parts = view.await(files);
        ensureDurable(true);
        return parts.map(all -> new Checkpoint(new RocksCheckpointFormat(), all));
    }

    private void ensureDurable(boolean isFlushed) throws IOException {
        try {
            durability.ensure(view.position(), isFlushed);
        } catch (ConsensusException e) {
            throw new IOException("the store was closed while its snapshot was written", e);
        }
    }

    @Override
    public void close() {
        view.abort();
    }
}
