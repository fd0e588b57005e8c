package io.quorate.testkit.sim;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of one simulated process. It reports every command that it applies to the {@link Oracle}, which
 * checks the invariants across all nodes.
 */
final class SimMachine implements StateMachine {

    /** The most padding bytes in a snapshot. They make its transfer take several chunks. */
    private static final int PADDING_MAX = 40_000;

    /**
     * The largest share of batches after which an application {@linkplain SimApplication#isOnDisk on disk} is durable.
     */
    private static final double FLUSH_SHARE_ON_DISK = 0.03;

    private final SimProcess process;
    private final SimRandom random;
    private final double flushShare;
    private final ApplicationCheck.@Nullable Replica application;
    private MachineState state;

    SimMachine(
            SimProcess process, SimRandom random, double flushShare, ApplicationCheck.@Nullable Replica application) {
        this.process = process;
        this.random = random;
        this.flushShare =
                application != null && application.isOnDisk() ? Math.min(flushShare, FLUSH_SHARE_ON_DISK) : flushShare;
        this.state = process.durableState();
        this.application = application;
    }

    /** Its image of an application on disk may be out of date; see {@link #stateToKeep}. */
    MachineState state() {
        return state;
    }

    /** The state with a present image of the application. Call it between batches. */
    MachineState stateToKeep() {
        return application != null && application.isOnDisk() ? state.with(application.image()) : state;
    }

    @Override
    public long lastApplied() {
        return state.position();
    }

    @Override
    public List<Bytes> apply(List<Decision> decisions) {
        process.effect(Trace.What.APPLY, decisions.size());
        List<Bytes> results = new ArrayList<>(decisions.size());
        for (Decision decision : decisions) {
            long before = state.position();
            long command = Oracle.digest(decision.command());
            state = state.after(decision.position(), command, Oracle.operation(decision.command()));
            process.applied(before, decision, state);
            results.add(result(state.digest()));
        }
        if (application != null) {
            application.apply(decisions);
            if (!application.isOnDisk()) {
                state = state.with(application.image());
            }
        }
        if (random.chance(flushShare) && process.node().flushesState()) {
            process.makeDurable(stateToKeep());
        }
        return results;
    }

    @Override
    public void skipTo(long position) {
        if (position > state.position()) {
            state = new MachineState(position, state.digest(), state.registers(), state.application());
        }
    }

    @Override
    public StateSnapshot prepareSnapshot() {
        process.effect(Trace.What.APPLY, 0);
        return new Snapshot(stateToKeep());
    }

    @Override
    public void restore(long position, InputStream in) throws IOException {
        process.effect(Trace.What.APPLY, -1);
        DataInputStream data = new DataInputStream(new ByteArrayInputStream(in.readAllBytes()));
        MachineState restored = new MachineState(
                data.readLong(),
                data.readLong(),
                Registers.readFrom(data),
                application == null ? ApplicationCheck.Image.NONE : ApplicationCheck.Image.readFrom(data));
        byte[] padding = new byte[data.readInt()];
        data.readFully(padding);
        if (restored.position() != position || data.read() >= 0) {
            throw new IOException("a snapshot of " + restored + " offered as one of " + position);
        }
        if (application != null) {
            application.restore(restored.application());
        }
        state = restored;
        process.makeDurable(restored);
        process.restored(restored);
    }

    @Override
    public void close() {}

    static Bytes result(long digest) {
        byte[] bytes = new byte[Long.BYTES];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) (digest >>> (8 * i));
        }
        return Bytes.wrap(bytes);
    }

    private final class Snapshot implements StateSnapshot {

        private final MachineState fixed;

        Snapshot(MachineState fixed) {
            this.fixed = fixed;
        }

        @Override
        public long position() {
            return fixed.position();
        }

        @Override
        public void writeTo(OutputStream out) throws IOException {
            process.effect(Trace.What.APPLY, -2);
            DataOutputStream data = new DataOutputStream(out);
            data.writeLong(fixed.position());
            data.writeLong(fixed.digest());
            fixed.registers().writeTo(data);
            if (application != null) {
                fixed.application().writeTo(data);
            }
            byte[] padding =
                    new byte[process.world.snapshotBytes + (int) Long.remainderUnsigned(fixed.digest(), PADDING_MAX)];
            data.writeInt(padding.length);
            data.write(padding);
            data.flush();
            process.makeDurable(fixed);
        }

        @Override
        public void close() {}
    }
}
