package io.quorate.kv.rocksdb;

import io.quorate.api.ConsensusException;
import io.quorate.api.StateSnapshot;
import io.quorate.kv.KvSnapshotFormat;
import io.quorate.kv.state.UnpackedContents;
import java.io.IOException;
import java.io.OutputStream;

/** A snapshot that is written from a view. */
final class RocksSnapshot implements StateSnapshot {

    /** Called when the snapshot is written. */
    interface Ending {
        void written(long position) throws IOException;
    }

    private final View view;
    private final Ending ending;

    RocksSnapshot(View view, Ending ending) {
        this.view = view;
        this.ending = ending;
    }

    @Override
    public long position() {
        return view.position();
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
        KvSnapshotFormat.write(new UnpackedContents(view), out);
        try {
            ending.written(view.position());
        } catch (ConsensusException e) {
            throw new IOException("the store was closed while its snapshot was written", e);
        }
    }

    @Override
    public void close() {
        view.close();
    }
}
