package io.quorate.api;

import java.io.InputStream;
import java.io.OutputStream;
import java.util.Collections;
import java.util.List;

/** A state machine that ignores all commands. */
final class EmptyStateMachine implements StateMachine {

    private volatile long lastApplied;

    @Override
    public long lastApplied() {
        return lastApplied;
    }

    @Override
    public List<Bytes> apply(List<Decision> decisions) {
        decisions.forEach(decision -> skipTo(decision.position()));
        return Collections.nCopies(decisions.size(), Bytes.EMPTY);
    }

    @Override
    public void skipTo(long position) {
        lastApplied = position;
    }

    @Override
    public StateSnapshot prepareSnapshot() {
        return new EmptySnapshot(lastApplied);
    }

    @Override
    public void restore(long position, InputStream in) {
        lastApplied = position;
    }

    @Override
    public void close() {}

    private record EmptySnapshot(long position) implements StateSnapshot {
        @Override
        public void writeTo(OutputStream out) {}

        @Override
        public void close() {}
    }
}
