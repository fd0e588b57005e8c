package com.example.counter;

import io.quorate.api.Bytes;
import io.quorate.api.Codec;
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

/** The counter on plain bytes. A command that is no number has an empty result. */
final class BatchCounter implements StateMachine {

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
            results.add(add(decision.command()));
            lastApplied = decision.position();
        }
        return results;
    }

    private Bytes add(Bytes command) {
        try {
            value = Math.addExact(value, Codec.LONG.decode(command));
            return Codec.LONG.encode(value);
        } catch (RuntimeException malformed) {
            return Bytes.EMPTY;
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

    /** The state at one position, which is written while further commands are applied. */
    private record Copy(long position, long value) implements StateSnapshot {

        @Override
        public void writeTo(OutputStream out) throws IOException {
            new DataOutputStream(out).writeLong(value);
        }

        @Override
        public void close() {}
    }
}
