package io.quorate.runtime.host.loop;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineEvent;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.runtime.Effects;
import io.quorate.runtime.Invariant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Collects the effects of the steps of one batch. They are executed only after all steps, so a core that requests an
 * impossible effect is stopped here, before anything is stored or sent.
 *
 * <p>Invariant: each list keeps the order in which the core emitted the effects.
 *
 * @param <M> the core's messages
 */
public final class EffectBatch<M> implements Effects<M> {

    /** A message, and the LSN up to which the log must be durable before it is sent; 0 to send it at once. */
    public record Outgoing<M>(NodeId to, M message, long afterLsn) {}

    /** A request to read the log records from {@code fromLsn} to {@code toLsn}. */
    public record Load(long fromLsn, long toLsn, long bytesMax) {}

    /** A snapshot to send. */
    public record SnapshotOffer<M>(NodeId to, M message) {}

    /** An event to report. */
    public record Event(EngineEvent.Kind kind, long position, String detail) {}

    public final List<Bytes> records = new ArrayList<>();
    public final List<Outgoing<M>> outgoing = new ArrayList<>();
    public final List<RequestEffect> requestEffects = new ArrayList<>();
    public final List<Load> loads = new ArrayList<>();
    public final List<SnapshotOffer<M>> offers = new ArrayList<>();
    public final List<Event> events = new ArrayList<>();
    public @Nullable Membership membership;
    public long releaseBelow;
    public boolean leasesEnd;
    public boolean completesOperation;
    public boolean snapshotWanted;
    private boolean offerAccepted;

    /** Whether the current step handles an {@code Input.SnapshotOffered}. */
    private boolean offering;

    private long lastLsn;
    private long decided;

    /**
     * Clears the batch.
     *
     * @param lastLsnOfLog the last LSN in the log; the next record follows it
     * @param decidedBefore the highest decided position; the next decision follows it
     */
    public void reset(long lastLsnOfLog, long decidedBefore) {
        records.clear();
        outgoing.clear();
        requestEffects.clear();
        loads.clear();
        offers.clear();
        events.clear();
        membership = null;
        releaseBelow = 0;
        leasesEnd = false;
        completesOperation = false;
        snapshotWanted = false;
        offering = false;
        lastLsn = lastLsnOfLog;
        decided = decidedBefore;
    }

    public long lastLsn() {
        return lastLsn;
    }

    @Override
    public long append(Bytes record) {
        Invariant.check(!record.isEmpty(), "record %d is empty", lastLsn + 1);
        records.add(record);
        lastLsn++;
        return lastLsn;
    }

    @Override
    public void send(NodeId to, M message) {
        outgoing.add(new Outgoing<>(to, message, 0));
    }

    @Override
    public void sendWhenDurable(NodeId to, M message) {
        outgoing.add(new Outgoing<>(to, message, lastLsn));
    }

    @Override
    public void assign(long id, long position, long epoch) {
        // There is no check that the position is still undecided: a deposed leader may learn of its
        // successor late, and meanwhile assign positions that are already decided.
        requestEffects.add(new RequestEffect.Assigned(id, position, epoch));
    }

    @Override
    public void decide(long position, long epoch, Bytes command) {
        decideNext(position);
        requestEffects.add(new RequestEffect.Decided(position, epoch, command));
    }

    @Override
    public void decideInternal(long position, long epoch) {
        decideNext(position);
        requestEffects.add(new RequestEffect.Decided(position, epoch, null));
    }

    private void decideNext(long position) {
        Invariant.check(position == decided + 1, "position %d is decided after position %d", position, decided);
        decided = position;
    }

    /** A snapshot was installed: everything up to {@code position} is decided and applied. */
    public void jumpTo(long position) {
        decided = Math.max(decided, position);
        requestEffects.add(new RequestEffect.Jumped(position));
    }

    @Override
    public void abandonProposals(ConsensusError why) {
        requestEffects.add(new RequestEffect.Abandoned(why));
    }

    @Override
    public void refuse(long id, ConsensusError why) {
        requestEffects.add(new RequestEffect.Refused(id, why));
    }

    @Override
    public void giveUp(long id, ConsensusError why) {
        requestEffects.add(new RequestEffect.Aborted(id, why));
    }

    @Override
    public void complete(long id) {
        requestEffects.add(new RequestEffect.Completed(id));
        completesOperation = true;
    }

    @Override
    public void releaseRead(long id, long position) {
        requestEffects.add(new RequestEffect.ReadReleased(id, position));
    }

    @Override
    public void releaseLeasedRead(long id, long position, long tick, long nanos) {
        requestEffects.add(new RequestEffect.LeasedReadReleased(id, position, tick, nanos));
    }

    @Override
    public void endLeases() {
        leasesEnd = true;
    }

    @Override
    public void load(long fromLsn, long toLsn, long bytesMax) {
        Invariant.check(
                fromLsn <= toLsn && toLsn <= lastLsn,
                "records %d to %d are to be loaded, and %d is the last one",
                fromLsn,
                toLsn,
                lastLsn);
        loads.add(new Load(fromLsn, toLsn, bytesMax));
    }

    @Override
    public void release(long lsn) {
        Invariant.check(lsn <= lastLsn + 1, "records below %d are released, and %d is the last one", lsn, lastLsn);
        releaseBelow = Math.max(releaseBelow, lsn);
    }

    @Override
    public void takeSnapshot() {
        snapshotWanted = true;
    }

    @Override
    public void sendSnapshot(NodeId to, M message) {
        offers.add(new SnapshotOffer<>(to, message));
    }

    @Override
    public void acceptSnapshot() {
        Invariant.check(offering, "a snapshot is accepted that was not offered in this step");
        offerAccepted = true;
    }

    /** Called before the step that handles a snapshot offer. Only that step may call {@link #acceptSnapshot}. */
    public void beginOffer() {
        offering = true;
        offerAccepted = false;
    }

    /**
     * Called after the step that handled a snapshot offer.
     *
     * @return whether the core accepted the snapshot
     */
    public boolean endOffer() {
        offering = false;
        return offerAccepted;
    }

    @Override
    public void membership(Membership inEffect) {
        membership = inEffect;
    }

    @Override
    public void event(EngineEvent.Kind kind, long position, String detail) {
        events.add(new Event(kind, position, detail));
    }

    /** Adds an event that is reported before those that the core has emitted in this batch. */
    public void prependEvent(EngineEvent.Kind kind, long position, String detail) {
        events.add(0, new Event(kind, position, detail));
    }
}
