package io.quorate.runtime.digest;

import io.quorate.api.Bytes;
import io.quorate.api.Checkpoint;
import io.quorate.api.Decision;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.api.internal.SpoolFolder;
import io.quorate.runtime.host.apply.Holding;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** The state machine as the engine sees it. It pauses where {@link Samples} has a request. */
final class ObservedStateMachine implements StateMachine {

    /** Is called on the apply thread. */
    interface Listener {
        void onProgress();

        void onRejection();
    }

    private final StateMachine machine;
    private final DigestedStateMachine pausing;
    private final Samples samples;
    private final StateReader reader;
    private final Listener listener;
    private final SpoolFolder spools;

    /** Whether a change has failed, so that the state may lie between two positions. */
    private boolean isBroken;

    ObservedStateMachine(
            StateMachine machine, Samples samples, StateReader reader, Listener listener, SpoolFolder spools) {
        this.machine = machine;
        this.pausing = new DigestedStateMachine(machine, samples);
        this.samples = samples;
        this.reader = reader;
        this.listener = listener;
        this.spools = spools;
    }

    /** Serves the requests for the present position. Only on the engine's apply lane. */
    void sample() {
        if (!isBroken) {
            samples.reached(samples.position());
        }
    }

    @Override
    public long lastApplied() {
        return machine.lastApplied();
    }

    @Override
    public List<Bytes> apply(List<Decision> decisions) {
        isBroken = true;
        List<Bytes> results = (samples.isWaiting() ? pausing : machine).apply(decisions);
        if (!results.isEmpty() && samples.onApplied(Holding.applied(decisions, results), results)) {
            listener.onRejection();
        }
        changed();
        return results;
    }

    @Override
    public void skipTo(long position) {
        isBroken = true;
        (samples.isWaiting() ? pausing : machine).skipTo(position);
        samples.onSkipped(position);
        changed();
    }

    private void changed() {
        isBroken = false;
        listener.onProgress();
    }

    @Override
    public StateSnapshot prepareSnapshot() {
        reader.giveWayToSnapshot();
        StateSnapshot snapshot = spools.during(machine::prepareSnapshot);
        reader.onEngineSnapshotOpened();
        return new EngineSnapshot(snapshot);
    }

    @Override
    public void restore(long position, InputStream in) throws IOException {
        reader.giveWay();
        isBroken = true;
        CountedStream counted = new CountedStream(in);
        long bytes = spools.during(() -> {
            pausing.restore(position, counted);
            return counted.bytes;
        });
        samples.onRestored(position);
        reader.onRestored(bytes);
        changed();
    }

    @Override
    public void close() {
        machine.close();
    }

    private final class EngineSnapshot implements StateSnapshot {
        private final StateSnapshot snapshot;
        private final AtomicBoolean isOpen = new AtomicBoolean(true);

        EngineSnapshot(StateSnapshot snapshot) {
            this.snapshot = snapshot;
        }

        @Override
        public long position() {
            return snapshot.position();
        }

        @Override
        public void writeTo(OutputStream out) throws IOException {
            snapshot.writeTo(out);
        }

        @Override
        public Optional<Checkpoint> checkpoint() throws IOException {
            return snapshot.checkpoint();
        }

        @Override
        public void close() {
            snapshot.close();
            if (isOpen.getAndSet(false)) {
                reader.onEngineSnapshotClosed();
            }
        }
    }

    private static final class CountedStream extends FilterInputStream {
        private long bytes;

        CountedStream(InputStream in) {
            super(in);
        }

        @Override
        public int read() throws IOException {
            bytes++;
            return in.read();
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            int read = in.read(into, offset, length);
            bytes += Math.max(0, read);
            return read;
        }
    }
}
