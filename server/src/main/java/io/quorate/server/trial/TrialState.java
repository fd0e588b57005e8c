package io.quorate.server.trial;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.kv.KvContents;
import io.quorate.kv.KvSnapshotFormat;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collections;
import java.util.List;

/**
 * The state machine of a dry run: it has a position, but no contents. Restoring a snapshot checks
 * its format, and discards the data.
 */
public final class TrialState implements StateMachine {

    private long position;

    public TrialState(long position) {
        this.position = position;
    }

    @Override
    public long lastApplied() {
        return position;
    }

    @Override
    public List<Bytes> apply(List<Decision> decisions) {
        position = decisions.get(decisions.size() - 1).position();
        return Collections.nCopies(decisions.size(), Bytes.EMPTY);
    }

    @Override
    public void restore(long newPosition, InputStream in) throws IOException {
        KvSnapshotFormat.read(
                newPosition,
                in,
                new KvContents.Visitor() {
                    @Override
                    public void columnFamily(String name) {}

                    @Override
                    public void entry(Bytes key, Bytes value) {}
                });
        position = newPosition;
    }

    @Override
    public StateSnapshot prepareSnapshot() {
        return new UnavailableSnapshot(position, "this state has no contents");
    }

    @Override
    public void close() {
        // There is nothing to release.
    }
}
