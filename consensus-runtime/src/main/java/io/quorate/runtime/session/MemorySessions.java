package io.quorate.runtime.session;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.runtime.Invariant;
import io.quorate.runtime.support.Fields;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongConsumer;

/**
 * Adds sessions to a state in memory. They are rebuilt like the state, from the snapshot and the
 * log.
 *
 * <p>Until the first session is opened, the application's state machine sees no difference, and its
 * snapshots are stored unchanged. After that, a snapshot begins with the mark and the rows.
 */
final class MemorySessions implements StateMachine {

    private static final int END_OF_ROWS = -1;

    private final StateMachine state;
    private final Deduplicator deduplicator;
    private final LongConsumer marker;
    private final Function<Decision, Bytes> execute = this::execute;

    /**
     * The position of the last session command, which the application's state may not have seen.
     */
    private long lastSessionCommand;

    /**
     * @param marker sets the marker {@link PositionMarker#firstSession}
     */
    MemorySessions(StateMachine state, Deduplicator deduplicator, LongConsumer marker) {
        this.state = state;
        this.deduplicator = deduplicator;
        this.marker = marker;
    }

    @Override
    public long lastApplied() {
        return Math.max(lastSessionCommand, state.lastApplied());
    }

    @Override
    public List<Bytes> apply(List<Decision> decisions) {
        if (!hasSessionCommand(decisions)) {
            deduplicator.onPlainCommands();
            return state.apply(decisions);
        }
        List<Bytes> results = new ArrayList<>(decisions.size());
        for (Decision decision : decisions) {
            boolean wasInUse = deduplicator.isInUse();
            results.add(deduplicator.apply(decision, execute));
            if (!wasInUse && deduplicator.isInUse()) {
                marker.accept(decision.position());
            }
        }
        lastSessionCommand = decisions.get(decisions.size() - 1).position();
        if (state.lastApplied() < lastSessionCommand) {
            state.skipTo(lastSessionCommand);
        }
        return results;
    }

    private static boolean hasSessionCommand(List<Decision> decisions) {
        for (Decision decision : decisions) {
            if (SessionCommand.isMarked(decision.command())) {
                return true;
            }
        }
        return false;
    }

    private Bytes execute(Decision decision) {
        List<Bytes> results = state.apply(List.of(decision));
        Invariant.check(
                results.size() == 1,
                "the state machine returned %d results for position %d",
                results.size(),
                decision.position());
        return results.get(0);
    }

    @Override
    public void skipTo(long position) {
        state.skipTo(position);
    }

    @Override
    public StateSnapshot prepareSnapshot() {
        StateSnapshot snapshot = state.prepareSnapshot();
        return deduplicator.isInUse()
                ? new WithRows(
                        Math.max(lastSessionCommand, snapshot.position()),
                        deduplicator.captureRows(),
                        snapshot)
                : snapshot;
    }

    @Override
    public void restore(long position, InputStream snapshot) throws IOException {
        PushbackInputStream in = new PushbackInputStream(snapshot, SessionCommand.MARK.size());
        byte[] prefix = in.readNBytes(SessionCommand.MARK.size());
        Map<Bytes, Bytes> rows = Map.of();
        if (SessionCommand.isMarked(Bytes.wrap(prefix))) {
            rows = readRows(new DataInputStream(in));
            marker.accept(position);
        } else {
            in.unread(prefix);
        }
        state.restore(position, in);
        deduplicator.load(rows);
        deduplicator.onPlainCommands();
        lastSessionCommand = 0;
    }

    private static Map<Bytes, Bytes> readRows(DataInputStream in) throws IOException {
        Map<Bytes, Bytes> rows = new HashMap<>();
        for (int keySize = in.readInt(); keySize != END_OF_ROWS; keySize = in.readInt()) {
            Bytes key = read(in, keySize);
            rows.put(key, read(in, in.readInt()));
        }
        return rows;
    }

    private static Bytes read(DataInputStream in, int size) throws IOException {
        byte[] bytes = in.readNBytes(Math.max(0, size));
        if (bytes.length != size) {
            throw new IOException("the snapshot ends within a session row of " + size + " bytes");
        }
        return Bytes.wrap(bytes);
    }

    /** Does nothing: the application owns its state machine. */
    @Override
    public void close() {}

    private record WithRows(
            long position, Iterable<Map.Entry<Bytes, Bytes>> rows, StateSnapshot state)
            implements StateSnapshot {

        @Override
        public void writeTo(OutputStream out) throws IOException {
            DataOutputStream data = new DataOutputStream(out);
            SessionCommand.MARK.writeTo(data);
            for (Map.Entry<Bytes, Bytes> row : rows) {
                Fields.bytes(data, row.getKey());
                Fields.bytes(data, row.getValue());
            }
            data.writeInt(END_OF_ROWS);
            state.writeTo(out);
        }

        @Override
        public void close() {
            state.close();
        }
    }
}
