package com.example.counter;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;

/**
 * A counter; each command is a number to add. It is kept in memory, and rebuilt from the snapshot
 * and the log after a restart.
 */
final class Counter implements StateMachine {

    private long value;
    private long lastApplied;

    synchronized long value() {
        return value;
    }

    @Override
    public synchronized long lastApplied() {
        return lastApplied;
    }

    @Override
    public synchronized List<Bytes> apply(List<Decision> decisions) {
        List<Bytes> results = new ArrayList<>();
        for (Decision decision : decisions) {
            value += added(decision.command());
            lastApplied = decision.position();
            results.add(Bytes.utf8(Long.toString(value)));
        }
        return results;
    }

    /** An invalid command adds 0, on every replica alike. */
    private static long added(Bytes command) {
        try {
            return Long.parseLong(command.toUtf8());
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    @Override
    public synchronized StateSnapshot prepareSnapshot() {
        return new Copy(lastApplied, value);
    }

    @Override
    public synchronized void restore(long position, InputStream in) throws IOException {
        value = new DataInputStream(in).readLong();
        lastApplied = position;
    }

    @Override
    public void close() {}

    private record Copy(long position, long value) implements StateSnapshot {

        @Override
        public void writeTo(OutputStream out) throws IOException {
            new DataOutputStream(out).writeLong(value);
        }

        @Override
        public void close() {}
    }
}
