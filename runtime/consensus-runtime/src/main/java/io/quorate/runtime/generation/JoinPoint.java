package io.quorate.runtime.generation;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.LogFormat;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.ProposalResult;
import io.quorate.api.ReplicaLog;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import io.quorate.api.Storage;
import io.quorate.runtime.Invariant;
import io.quorate.runtime.host.Incarnations;
import io.quorate.runtime.support.Fields;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * The point from which a node that has lost its storage joins again under its own ID: a snapshot from the leader, whose
 * membership lists the node as a learner.
 *
 * <p>Invariant: the snapshot contains a position that was proposed after the node had asked to join again. So it
 * contains every position that the node may have acknowledged before it lost its storage.
 *
 * @param epoch the leader's epoch, as its engine numbers it; the node ignores earlier leaders
 */
public record JoinPoint(Generation generation, SnapshotInfo snapshot, long epoch) {

    private static final int VERSION = 1;

    /**
     * Only a restore takes a generation's start above this. Its positions then do not fit into a boot number, and count
     * from that start: boots are compared only within a generation.
     */
    private static final long SKIPPED_POSITIONS_MIN = 1L << 40;

    /** Writes the state of the snapshot. */
    @FunctionalInterface
    public interface State {
        void writeTo(OutputStream out) throws IOException;
    }

    /**
     * Takes a snapshot on the leader for {@code learner}, whose engine must be stopped. Fails with a
     * {@link io.quorate.api.ConsensusException} unless this node leads, and {@code learner} is a learner of the group.
     */
    public static CompletionStage<JoinPoint> take(SwitchableEngine leader, Engines engines, NodeId learner) {
        return take(leader, engines, learner, () -> leader.running().engine().propose(new Seal.Blank().encode()));
    }

    /**
     * As the other {@code take}, for a group in which some members may run a plain engine. They would hand the no-op of
     * a {@link SwitchableEngine} to their state machines. Internal.
     *
     * @param noOp proposes a command that no member's state machine sees
     * @hidden
     */
    public static CompletionStage<JoinPoint> take(
            SwitchableEngine leader, Engines engines, NodeId learner, Supplier<CompletionStage<ProposalResult>> noOp) {
        RunningGeneration running = leader.running();
        LogFormat format = format(engines, running.generation());
        // Decide a no-op first, so that the snapshot contains a position proposed after the
        // learner's request. That also makes this join point later than any that the node was given
        // before.
        return noOp.get()
                .thenApply(JoinPoint::decidedPosition)
                .thenCompose(
                        position -> running.engine().snapshot().thenApply(taken -> current(leader, running, position)))
                .thenApply(point -> point.requireLearner(format, learner));
    }

    private static long decidedPosition(ProposalResult result) {
        if (result instanceof ProposalResult.Decided decided) {
            return decided.position();
        }
        throw result instanceof ProposalResult.Refused refused
                ? refused.error().asException()
                : new ConsensusError.LeadershipLost("no position was decided").asException();
    }

    private static JoinPoint current(SwitchableEngine leader, RunningGeneration running, long positionMin) {
        SnapshotInfo snapshot = leader.snapshots(running.generation())
                .current()
                .filter(info ->
                        info.position() >= positionMin && running.machine().isOpen())
                .orElseThrow(() -> invalid("the leader could not take a new snapshot yet"));
        return new JoinPoint(
                running.generation(), snapshot, running.engine().status().epoch());
    }

    private JoinPoint requireLearner(LogFormat format, NodeId node) {
        List<Membership> memberships = format.memberships(List.of(), Optional.of(snapshot));
        boolean isLearner = !memberships.isEmpty()
                && memberships.stream()
                        .allMatch(all -> !all.member(node).map(Member::isVoter).orElse(true));
        if (!isLearner) {
            throw invalid("node " + node + " is not a learner, so it cannot join again");
        }
        return this;
    }

    /**
     * Throws unless this node has the engines to begin at this point. Internal.
     *
     * @hidden
     */
    public void requireSupport(Engines engines) {
        engines.needed(generation.origin());
        if (format(engines, generation).startingAt(snapshot, epoch).isEmpty()) {
            throw unsupported(generation);
        }
    }

    /**
     * The store in a new storage that takes the snapshot. Internal.
     *
     * @hidden
     */
    public SnapshotStore snapshotsIn(Storage storage, int group) {
        return new GenerationStorage(storage, group).snapshots(generation);
    }

    /**
     * The number of the log that follows this point, in the storage of any member. Internal.
     *
     * @hidden
     */
    public int logOf(int group) {
        return GenerationStorage.of(generation.number(), group);
    }

    /**
     * Completes a new storage, once the snapshot is {@linkplain #snapshotsIn stored}. The storage must have been opened
     * for the engine {@link Generation#origin}. It is marked as the replacement of the lost one only at the end. So if
     * this call is interrupted, the peers still detect that the node has lost its data. Internal.
     *
     * @hidden
     */
    public void completeIn(Storage storage, int group, Engines engines) throws IOException {
        long stored = snapshotsIn(storage, group)
                .current()
                .map(SnapshotInfo::position)
                .orElse(0L);
        Invariant.check(
                stored == snapshot.position(),
                "the join point at position %d has a state at %d",
                snapshot.position(),
                stored);
        List<Bytes> records = format(engines, generation).startingAt(snapshot, epoch);
        GenerationStorage stores = new GenerationStorage(storage, group);
        int log = logOf(group);
        append(storage.openLog(log, GenerationStorage.IGNORED), records);
        if (generation.number() > 0) {
            GenerationChain.from(generation).writeTo(stores);
            storage.rename(StoredGroup.CHANGED);
        }
        long skipped = generation.start() > SKIPPED_POSITIONS_MIN ? generation.start() : 0;
        Incarnations.replaceAt(snapshot.position() - skipped, storage, log);
    }

    private static void append(ReplicaLog log, List<Bytes> records) throws IOException {
        try (log) {
            log.replay((lsn, record) -> {});
            log.append(records);
        }
        if (log.durableLsn() < log.lastLsn()) {
            throw new IOException("the new log cannot be written");
        }
    }

    private static LogFormat format(Engines engines, Generation generation) {
        return engines.needed(generation.engine()).logFormat().orElseThrow(() -> unsupported(generation));
    }

    private static RuntimeException unsupported(Generation generation) {
        return invalid("engine '"
                + generation.engine()
                + "' cannot take a node back: remove it, and add one under a new number");
    }

    private static RuntimeException invalid(String problem) {
        return new ConsensusError.Invalid(problem).asException();
    }

    /** The bytes that the leader sends to the learner. */
    public Bytes encode() {
        return Fields.write(out -> {
            out.writeByte(VERSION);
            generation.writeTo(out);
            Fields.snapshot(out, Optional.of(snapshot));
            out.writeLong(epoch);
        });
    }

    /**
     * Reads the result of {@link #encode}.
     *
     * @throws IllegalArgumentException if the bytes are malformed, or of a newer build
     */
    public static JoinPoint decode(Bytes bytes) {
        return Fields.read(bytes, in -> {
            int version = in.readByte();
            if (version != VERSION) {
                throw new IllegalArgumentException("a join point of version " + version);
            }
            return new JoinPoint(
                    Generation.readFrom(in),
                    Fields.snapshot(in).orElseThrow(() -> new IllegalArgumentException("no snapshot")),
                    in.readLong());
        });
    }
}
