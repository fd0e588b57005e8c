package io.quorate.runtime.feed;

import io.quorate.api.Bytes;
import io.quorate.api.Checkpoint;
import io.quorate.api.Decision;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;

/** A state machine whose snapshots wait for the feed's disk, since no replay makes the events in a snapshot again. */
record SyncedSnapshots(StateMachine state, FeedArchive archive) implements StateMachine {

    @Override
    public long lastApplied() {
        return state.lastApplied();
    }

    @Override
    public List<Bytes> apply(List<Decision> decisions) {
        return state.apply(decisions);
    }

    @Override
    public void skipTo(long position) {
        state.skipTo(position);
    }

    @Override
    public StateSnapshot prepareSnapshot() {
        return new Snapshot(state.prepareSnapshot(), archive);
    }

    @Override
    public void restore(long position, InputStream in) throws IOException {
        state.restore(position, in);
    }

    @Override
    public void close() {
        state.close();
    }

    private record Snapshot(StateSnapshot state, FeedArchive archive) implements StateSnapshot {
        @Override
        public long position() {
            return state.position();
        }

        @Override
        public void writeTo(OutputStream out) throws IOException {
            archive.awaitSynced();
            state.writeTo(out);
        }

        @Override
        public Optional<Checkpoint> checkpoint() throws IOException {
            Optional<Checkpoint> checkpoint = state.checkpoint();
            if (checkpoint.isPresent()) {
                archive.awaitSynced();
            }
            return checkpoint;
        }

        @Override
        public void close() {
            state.close();
        }
    }
}
