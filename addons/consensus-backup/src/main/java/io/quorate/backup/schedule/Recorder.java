package io.quorate.backup.schedule;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.backup.archive.LoggedCommand;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * A state machine that writes what it has applied to a {@link CommandSpool}. It lies beneath engines and their changes,
 * so the record is the same whichever engine has decided it.
 */
final class Recorder implements StateMachine {
    private final StateMachine state;
    private final CommandSpool spool;
    private final Function<Bytes, OptionalLong> times;
    private final LongSupplier wallMillis;

    /** The last position that was applied, skipped or restored. */
    private long last;

    Recorder(StateMachine state, CommandSpool spool, Function<Bytes, OptionalLong> times, LongSupplier wallMillis) {
        this.state = state;
        this.spool = spool;
        this.times = times;
        this.wallMillis = wallMillis;
        this.last = state.lastApplied();
        spool.continueAt(last);
    }

    @Override
    public long lastApplied() {
        return state.lastApplied();
    }

    @Override
    public synchronized List<Bytes> apply(List<Decision> decisions) {
        // First, since a standalone node gives the positions of a failed batch to other commands.
        List<Bytes> results = state.apply(decisions);
        long now = wallMillis.getAsLong();
        List<LoggedCommand> commands = new ArrayList<>(decisions.size());
        // A batch ends early at a command that has failed, and was undone.
        for (Decision decision : decisions.subList(0, Math.min(decisions.size(), results.size()))) {
            // A replica that catches up applies late, and the group's time may be ahead of clocks.
            long millis = Math.min(now, times.apply(decision.command()).orElse(now));
            commands.add(new LoggedCommand(decision, millis));
        }
        append(commands);
        return results;
    }

    private void append(List<LoggedCommand> records) {
        spool.append(last, records);
        last = records.isEmpty() ? last : records.get(records.size() - 1).position();
    }

    @Override
    public synchronized void skipTo(long position) {
        state.skipTo(position);
        if (position > last) {
            append(List.of(SpoolFile.skipTo(position)));
        }
    }

    @Override
    public synchronized StateSnapshot prepareSnapshot() {
        return state.prepareSnapshot();
    }

    @Override
    public synchronized void restore(long position, InputStream in) throws IOException {
        state.restore(position, in);
        last = position;
        spool.continueAt(position);
    }

    @Override
    public void close() {
        state.close();
    }
}
