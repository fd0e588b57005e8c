package io.quorate.raft.core;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotInfo;
import io.quorate.runtime.Effects;
import io.quorate.runtime.core.CatchUpLog;
import io.quorate.runtime.core.LogTail;
import io.quorate.runtime.core.SnapshotInterval;

/** Tracks the newest snapshot, decides when to take the next one, and compacts the log (§7). */
final class SnapshotTracker {

    private final RaftConfig config;
    private final RaftLog log;
    private final Loads loads;
    private final Configurations configurations;
    private final Terms terms;
    private final Decisions decisions;
    private final SnapshotInterval interval;
    private final CatchUpLog keptLog;
    private long index;
    private long term;
    private long nextTick;
    private boolean releaseDue;
    private boolean mayHaveInitialData;

    SnapshotTracker(
            RaftConfig config,
            RaftLog log,
            Loads loads,
            Configurations configurations,
            Terms terms,
            Decisions decisions) {
        this.decisions = decisions;
        this.config = config;
        this.log = log;
        this.loads = loads;
        this.configurations = configurations;
        this.terms = terms;
        this.interval = new SnapshotInterval(config.retention().snapshotEntries());
        this.keptLog = new CatchUpLog(
                config.retention().catchUpBytesMax(), config.timing().electionTicksMin());
    }

    /** The last entry in the newest snapshot; 0 if there is none. */
    long index() {
        return index;
    }

    /** The term of the last entry in the newest snapshot. */
    long term() {
        return term;
    }

    void onInitialData() {
        mayHaveInitialData = true;
    }

    /**
     * The last entry that a peer can get only within a snapshot. Only the founding voters have the state before entry
     * 1, and after a change of the members, an ID no longer tells who they are.
     */
    long lastOnlyInSnapshot(NodeId peer) {
        if (!mayHaveInitialData || log.baseIndex() > 0) {
            return log.baseIndex();
        }
        Configuration newest = configurations.at(log.lastIndex());
        return newest.index() == 0 && newest.isVoter(peer) ? 0 : 1;
    }

    void takeIfDue(long applied, long now, Effects<RaftMessage> effects) {
        if (interval.isOver(applied - index) && now >= nextTick) {
            nextTick = now + config.timing().electionTicksMax();
            effects.takeSnapshot();
        }
    }

    /** Records a snapshot that was restored, taken or installed, unless a newer one is known. */
    void track(SnapshotInfo snapshot) {
        if (snapshot.position() > index) {
            long newTerm = SnapshotHeader.decode(snapshot.header()).term();
            check(newTerm >= term, "a snapshot of term %d follows one of term %d", newTerm, term);
            index = snapshot.position();
            term = newTerm;
            interval.follow(snapshot);
        }
    }

    /** Compacts the log after a snapshot was taken or installed. */
    void onNewSnapshot(SnapshotInfo snapshot, Effects<RaftMessage> effects) {
        track(snapshot);
        keptLog.enforceLimit(log.baseIndex(), lastUsuallyDropped(), log::size, effects);
        compact(effects);
    }

    void onOffered(NodeId to) {
        keptLog.onOffered(to, index);
    }

    void onSent(NodeId to, long now) {
        keptLog.onSent(to, now);
    }

    /** Records that a peer has the entries up to {@code match}. */
    void onMatched(NodeId peer, long match, long now) {
        if (match >= index && log.lastIndex() - match <= config.retention().keptEntries()) {
            keptLog.onCaughtUp(peer);
        } else {
            keptLog.onContact(peer, match, now);
        }
    }

    void onTick(long now, Effects<RaftMessage> effects) {
        if (keptLog.onTick(now)) {
            compact(effects);
        }
    }

    private long lastUsuallyDropped() {
        long least = Math.max(log.baseIndex(), index - config.retention().keptEntries());
        return LogTail.lastDropped(index, least, log::size);
    }

    /**
     * Drops the entries that the snapshot contains (§7), but keeps the newest of them for peers that lag slightly, and
     * any that a peer needs to catch up from a snapshot that it was sent.
     */
    private void compact(Effects<RaftMessage> effects) {
        compactTo(lastUsuallyDropped(), effects);
    }

    /** Drops all entries that the snapshot contains, except those from {@code wantedFrom} on. */
    void dropTail(long wantedFrom, Effects<RaftMessage> effects) {
        compactTo(Math.min(index, wantedFrom - 1), effects);
    }

    /** Stops retaining log entries for peers that are catching up from a snapshot. */
    void forgetPeers() {
        keptLog.clear();
    }

    private void compactTo(long last, Effects<RaftMessage> effects) {
        long target = keptLog.lastDropped(last);
        if (target > log.baseIndex() && loads.isIdle()) {
            log.compactTo(target);
            configurations.forgetBefore(target);
            release(effects);
        }
    }

    /**
     * Releases the disk records that the log no longer needs. This is postponed while entries are being read from disk,
     * and while a restart needs this node's old vote to explain why the state machine is ahead of the log.
     */
    void release(Effects<RaftMessage> effects) {
        long base = log.baseIndex();
        check(base <= index, "entries up to %d are dropped, the snapshot has %d", base, index);
        releaseDue = !loads.isIdle() || decisions.isAheadOfLog();
        if (!releaseDue) {
            terms.save(effects);
            long kept = terms.writtenLsn();
            check(kept >= log.baseLsn(), "vote in record %d, released %d", kept, log.baseLsn());
            effects.release(log.baseLsn());
        }
    }

    /** Called when a disk read has finished. Resumes any log release or compaction that was waiting for the read. */
    void onLoaded(Effects<RaftMessage> effects) {
        if (releaseDue) {
            release(effects);
        }
        compact(effects);
    }

    /** The header of a snapshot that ends at {@code position}. */
    Bytes header(long position) {
        // Beyond the log's end, the state machine has only commands of the log's last term.
        long termThere = position == index ? term : log.term(Math.min(position, log.lastIndex()));
        return new SnapshotHeader(termThere, configurations.at(position)).encode();
    }
}
