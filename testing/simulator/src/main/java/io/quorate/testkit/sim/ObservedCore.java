package io.quorate.testkit.sim;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineEvent;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeId;
import io.quorate.api.ReadMode;
import io.quorate.api.SnapshotInfo;
import io.quorate.runtime.CoreStatus;
import io.quorate.runtime.Effects;
import io.quorate.runtime.Input;
import io.quorate.runtime.InvariantViolation;
import io.quorate.runtime.ProtocolCore;
import java.util.List;

/** A core that the simulator observes in every step: its input, its decisions, its status and its failures. */
final class ObservedCore<M> implements ProtocolCore<M> {

    private static final int TEXT_MAX = 200;

    private final ProtocolCore<M> core;
    private final SimCluster cluster;
    private final World world;
    private final SimProcess process;
    private final SimNode node;
    private final Runnable afterStep;
    private long decided;
    private long decidedInStatus;
    private boolean isStatusCheckDue;

    /** @param afterStep runs after each step, before its effects take place */
    ObservedCore(ProtocolCore<M> core, SimCluster cluster, SimProcess process, Runnable afterStep) {
        this.core = core;
        this.cluster = cluster;
        this.world = cluster.world();
        this.process = process;
        this.node = process.node();
        this.afterStep = afterStep;
    }

    @Override
    public void restore(SnapshotInfo snapshot) {
        guarded(() -> core.restore(snapshot));
    }

    @Override
    public void replay(long lsn, Bytes record) {
        guarded(() -> core.replay(lsn, record));
    }

    @Override
    public void joinedAt(long position) {
        core.joinedAt(position);
    }

    @Override
    public void mayHaveInitialData() {
        core.mayHaveInitialData();
    }

    @Override
    public void start(long applied, Effects<M> effects) {
        decided = applied;
        long state = process.machineState().position();
        if (applied != state) {
            world.fail("node " + node.id() + " starts at " + applied + " with a state of " + state);
        }
        guarded(() -> core.start(applied, new Observed(effects)));
    }

    @Override
    public void step(Input<M> input, Effects<M> effects) {
        world.stats.count(Metric.STEPS);
        if (input instanceof Input.SnapshotInstalled<M> installed) {
            decided = Math.max(decided, installed.snapshot().position());
        }
        if (world.trace.isEnabled() && !(input instanceof Input.Tick)) {
            node.log("takes " + shorten(input));
        }
        try {
            core.step(input, new Observed(effects));
        } catch (RuntimeException | AssertionError e) {
            throw failed(e);
        }
    }

    @Override
    public void batchEnded(Effects<M> effects) {
        guarded(() -> core.batchEnded(new Observed(effects)));
    }

    @Override
    public long quietTicks() {
        return core.quietTicks();
    }

    @Override
    public boolean isNextTickUrgent() {
        return core.isNextTickUrgent();
    }

    @Override
    public void onForwardedBy(NodeId peer) {
        core.onForwardedBy(peer);
    }

    @Override
    public int electionTicks() {
        return core.electionTicks();
    }

    @Override
    public void checkInvariants() {
        try {
            core.checkInvariants();
        } catch (RuntimeException | AssertionError e) {
            throw failed(e);
        }
        if (isStatusCheckDue) {
            isStatusCheckDue = false;
            checkStatus(core.status());
        }
        afterStep.run();
    }

    @Override
    public Bytes snapshotHeader(long position) {
        return core.snapshotHeader(position);
    }

    @Override
    public CoreStatus status() {
        CoreStatus status = core.status();
        checkStatus(status);
        return status;
    }

    @Override
    public String explain() {
        return core.explain();
    }

    @Override
    public void onTick(Effects<M> effects) {
        step(new Input.Tick<>(), effects);
    }

    @Override
    public void onReceived(NodeId from, M message, Effects<M> effects) {
        step(new Input.Received<>(from, message), effects);
    }

    @Override
    public void onProposed(long id, Bytes command, Effects<M> effects) {
        step(new Input.Proposed<>(id, command), effects);
    }

    @Override
    public void onReadRequested(long id, ReadMode mode, Effects<M> effects) {
        step(new Input.ReadRequested<>(id, mode), effects);
    }

    @Override
    public void onDurable(long lsn, Effects<M> effects) {
        step(new Input.Durable<>(lsn), effects);
    }

    @Override
    public void onApplied(long position, Effects<M> effects) {
        step(new Input.Applied<>(position), effects);
    }

    @Override
    public void onLoaded(long firstLsn, List<Bytes> records, Effects<M> effects) {
        step(new Input.Loaded<>(firstLsn, records), effects);
    }

    @Override
    public void onSnapshotTaken(SnapshotInfo snapshot, Effects<M> effects) {
        step(new Input.SnapshotTaken<>(snapshot), effects);
    }

    @Override
    public void onSnapshotOffered(NodeId from, M message, SnapshotInfo snapshot, Effects<M> effects) {
        step(new Input.SnapshotOffered<>(from, message, snapshot), effects);
    }

    @Override
    public void onSnapshotInstalled(NodeId from, SnapshotInfo snapshot, Effects<M> effects) {
        step(new Input.SnapshotInstalled<>(from, snapshot), effects);
    }

    @Override
    public void onSnapshotSent(NodeId to, SnapshotInfo snapshot, boolean complete, Effects<M> effects) {
        step(new Input.SnapshotSent<>(to, snapshot, complete), effects);
    }

    @Override
    public void onMembershipRequested(long id, MembershipChange change, Effects<M> effects) {
        step(new Input.MembershipRequested<>(id, change), effects);
    }

    @Override
    public void onTransferRequested(long id, NodeId target, Effects<M> effects) {
        step(new Input.TransferRequested<>(id, target), effects);
    }

    private void guarded(Runnable action) {
        try {
            action.run();
        } catch (ConsensusException e) {
            // Not a bug: a core throws this if it cannot use its stored records.
            throw e;
        } catch (RuntimeException | AssertionError e) {
            throw failed(e);
        }
    }

    private InvariantViolation failed(Throwable failure) {
        world.fail("the core of node " + node.id() + " failed: " + failure, failure);
        return new InvariantViolation("the core failed: " + failure);
    }

    /**
     * Checks the core's status. Runs whenever the host reads the status, and in each step in which the core reports an
     * event.
     */
    private void checkStatus(CoreStatus status) {
        if (status.leading()) {
            cluster.oracle().leads(node.index(), status.epoch());
        }
        if (status.decided() < decidedInStatus) {
            world.fail(
                    "node " + node.id() + " had decided " + decidedInStatus + ", and now reports " + status.decided());
        }
        decidedInStatus = status.decided();
    }

    private static String shorten(Object value) {
        String text = value.toString();
        return text.length() <= TEXT_MAX ? text : text.substring(0, TEXT_MAX) + "…";
    }

    /** Reports the core's messages to the trace, its decisions to the oracle, and its events to the nemesis. */
    private final class Observed extends ForwardingEffects<M> {

        Observed(Effects<M> host) {
            super(host);
        }

        @Override
        public void send(NodeId to, M message) {
            trace("sends to n", to, message);
            super.send(to, message);
        }

        @Override
        public void sendWhenDurable(NodeId to, M message) {
            trace("sends when durable to n", to, message);
            super.sendWhenDurable(to, message);
        }

        private void trace(String verb, NodeId to, M message) {
            if (world.trace.isEnabled()) {
                node.log(verb + to + " " + shorten(message));
            }
        }

        @Override
        public void decide(long position, long epoch, Bytes command) {
            checkIsNext(position);
            cluster.oracle().decided(node.index(), position, command);
            super.decide(position, epoch, command);
        }

        @Override
        public void decideInternal(long position, long epoch) {
            checkIsNext(position);
            cluster.oracle().decidedInternally(node.index(), position);
            super.decideInternal(position, epoch);
        }

        private void checkIsNext(long position) {
            process.log("decides ", position);
            if (position != decided + 1) {
                world.fail("node " + node.id() + " decides " + position + " after " + decided);
            }
            decided = position;
        }

        @Override
        public void event(EngineEvent.Kind kind, long position, String detail) {
            isStatusCheckDue = true;
            cluster.nemesis().onCoreEvent(process, kind);
            if (world.trace.isEnabled()) {
                node.log(kind + ": " + detail);
            }
            super.event(kind, position, detail);
        }
    }
}
