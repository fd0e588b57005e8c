package io.quorate.runtime.application;

import io.quorate.api.Bytes;
import io.quorate.api.Checkpoint;
import io.quorate.api.Decision;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.api.TypedAccess;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;

/** A state machine whose calls pass the boundary of {@link ApplicationCode}. */
final class ApplicationStateMachine implements StateMachine {

    private final StateMachine state;
    private final ApplicationCode code;

    ApplicationStateMachine(StateMachine state, ApplicationCode code) {
        this.state = state;
        this.code = code;
    }

    @Override
    public long lastApplied() {
        return code.get(state::lastApplied);
    }

    @Override
    public List<Bytes> apply(List<Decision> decisions) {
        return code.get(() -> state.apply(decisions));
    }

    @Override
    public void skipTo(long position) {
        code.run(() -> state.skipTo(position));
    }

    @Override
    public StateSnapshot prepareSnapshot() {
        return new Snapshot(code.get(state::prepareSnapshot), code);
    }

    @Override
    public void restore(long position, InputStream in) throws IOException {
        code.runIo(() -> state.restore(position, in));
    }

    @Override
    public void close() {
        code.run(state::close);
    }

    private record Snapshot(StateSnapshot state, ApplicationCode code) implements StateSnapshot {

        @Override
        public long position() {
            return code.get(state::position);
        }

        @Override
        public void writeTo(OutputStream out) throws IOException {
            code.runIo(() -> TypedAccess.save(state, out));
        }

        @Override
        public Optional<Checkpoint> checkpoint() throws IOException {
            return code.getIo(state::checkpoint);
        }

        @Override
        public void close() {
            code.run(state::close);
        }
    }
}
