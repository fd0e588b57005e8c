package io.quorate.runtime.storage.snapshot;

import io.quorate.api.Bytes;
import io.quorate.api.Checkpoint;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import io.quorate.api.StateSnapshot;
import io.quorate.runtime.platform.DiskFile;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** A snapshot of this node's own state that is being written to a temporary file. */
final class FileDraft implements SnapshotStore.Draft {

    private final FileSnapshotStore store;
    private final String name;
    private final DiskFile file;
    private final long position;
    private final Bytes header;
    private final SnapshotOutput out;
    private final CheckpointWriter writer;
    private @Nullable CheckpointIndex index;
    private boolean over;

    FileDraft(FileSnapshotStore store, String name, DiskFile file, long position, Bytes header) {
        this.store = store;
        this.name = name;
        this.file = file;
        this.position = position;
        this.header = header;
        this.out = SnapshotOutput.synced(store, file, SnapshotFormat.stateOffset(header.size()));
        this.writer = store.checkpointWriter();
    }

    @Override
    public OutputStream out() {
        return out;
    }

    @Override
    public boolean addCheckpoint(StateSnapshot state, BooleanSupplier isCancelled) throws IOException {
        Optional<Checkpoint> checkpoint = store.keepsCheckpoints() ? state.checkpoint() : Optional.empty();
        if (checkpoint.isPresent()) {
            index = writer.write(position, checkpoint.get(), isCancelled).orElse(null);
        }
        if (index != null) {
            index.writeTo(out);
        }
        return index != null;
    }

    @Override
    public long size() {
        return writer.copiedBytes() + out.size();
    }

    @Override
    public SnapshotInfo publish() throws IOException {
        if (over) {
            throw new IOException("the snapshot was already published or aborted");
        }
        out.flush();
        SnapshotInfo info = new SnapshotInfo(position, header, out.size(), out.checksum());
        // Even with an empty state, the file must extend to the state's offset.
        file.setSize(SnapshotFormat.stateOffset(header.size()) + info.size());
        file.write(
                0,
                index == null
                        ? SnapshotFormat.header(store.group(), info)
                        : SnapshotFormat.checkpointHeader(store.group(), info));
        file.sync();
        store.publish(name, info, Optional.ofNullable(index));
        over = true;
        store.room().ownSnapshotEnds();
        out.end();
        file.close();
        writer.close();
        return info;
    }

    @Override
    public void close() {
        if (over) {
            return;
        }
        over = true;
        store.room().ownSnapshotEnds();
        out.end();
        try (writer) {
            file.close();
            store.remove(name);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
