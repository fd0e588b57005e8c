package io.quorate.runtime.storage.snapshot;

import io.quorate.api.Providers;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Iterator;

/**
 * Has a checkpoint's format write its state as a stream, and verifies the checkpoint's files on the way, since a format
 * need not notice damage. The files are verified as fast as the stream grows, so that its reader never waits for all of
 * them at once.
 */
final class CheckpointExport extends FilterOutputStream {

    private final FileSnapshotStore store;
    private final PublishedSnapshot checkpoint;
    private final Iterator<CheckpointIndex.Copy> unverified;

    /** The bytes of the stream so far, less those of the verified files. */
    private long leadBytes;

    /** Whether the stream's reader has gone, or damage was found. */
    private boolean hasFailed;

    private CheckpointExport(FileSnapshotStore store, PublishedSnapshot checkpoint, OutputStream out) {
        super(out);
        this.store = store;
        this.checkpoint = checkpoint;
        this.unverified = checkpoint.copies().iterator();
    }

    /** Writes the state of an acquired checkpoint, and releases it. */
    static void write(FileSnapshotStore store, PublishedSnapshot checkpoint, OutputStream out) throws IOException {
        try {
            new CheckpointExport(store, checkpoint, out).run();
        } finally {
            checkpoint.release();
        }
    }

    private void run() throws IOException {
        CheckpointIndex index = checkpoint.index().orElseThrow();
        try {
            Providers.checkpointFormats()
                    .named(index.format())
                    .export(
                            checkpoint.info().position(),
                            store.checkpointFiles().paths(index),
                            this);
        } catch (IOException | RuntimeException e) {
            if (!hasFailed) {
                // All of them: a file may have been damaged since it was verified.
                for (CheckpointIndex.Copy copy : checkpoint.copies()) {
                    verify(copy);
                }
            }
            throw e;
        }
        while (unverified.hasNext()) {
            verify(unverified.next());
        }
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int size) throws IOException {
        try {
            for (leadBytes += size; leadBytes > 0 && unverified.hasNext(); ) {
                CheckpointIndex.Copy copy = unverified.next();
                verify(copy);
                leadBytes -= copy.size();
            }
            out.write(bytes, offset, size);
        } catch (IOException e) {
            hasFailed = true;
            throw e;
        }
    }

    private void verify(CheckpointIndex.Copy copy) throws IOException {
        CheckpointFiles files = store.checkpointFiles();
        if (!files.isIntact(copy)) {
            throw new IOException(store.foundDamaged(checkpoint, files.name(copy.number())));
        }
    }
}
