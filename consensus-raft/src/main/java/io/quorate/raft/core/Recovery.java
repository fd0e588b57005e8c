package io.quorate.raft.core;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotInfo;
import io.quorate.runtime.Effects;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Rebuilds a node's state from its newest snapshot and its log. */
final class Recovery implements Records.Reader {

    private final NodeId self;
    private final RaftLog log;

    /** The terms in which this node has voted for itself. */
    private final Set<Long> ownTerms = new TreeSet<>();

    private final TreeMap<Long, Configuration> configurations = new TreeMap<>();
    private final Configuration given;
    private Configuration initial;
    private HardState hardState = HardState.NONE;
    private @Nullable SnapshotHeader snapshot;
    private long snapshotIndex;
    private long lsn;
    private boolean bootstrapped;
    private boolean empty = true;

    Recovery(NodeId self, RaftLog log, Configuration initial) {
        this.self = self;
        this.log = log;
        this.given = initial;
        this.initial = initial;
    }

    void onSnapshot(SnapshotInfo info) {
        try {
            snapshot = SnapshotHeader.decode(info.header());
        } catch (IllegalArgumentException e) {
            throw new ConsensusError.Corrupt(
                            "the snapshot of position " + info.position(), 0, String.valueOf(e.getMessage()))
                    .asException();
        }
        snapshotIndex = info.position();
    }

    void onRecord(long recordLsn, Bytes record) {
        lsn = recordLsn;
        empty = false;
        try {
            Records.read(record, this);
        } catch (IllegalArgumentException e) {
            throw corrupt(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public void onEntry(Entry entry) {
        log.replay(lsn, entry);
        configurations.tailMap(entry.index(), true).clear();
        if (entry.kind() == Entry.Kind.CONFIGURATION) {
            Configuration next = Configuration.decode(entry.command());
            require(
                    next.index() == entry.index(),
                    "entry %d has the configuration of entry %d",
                    entry.index(),
                    next.index());
            configurations.put(entry.index(), next);
        }
    }

    @Override
    public void onHardState(HardState state) {
        long term = state.currentTerm();
        long before = hardState.currentTerm();
        require(term >= before, "term %d follows term %d", term, before);
        require(
                term > before || hardState.votedFor().isEmpty() || state.hasVoteOf(hardState),
                "term %d has a second vote in boot %d",
                term,
                state.bootCount());
        require(
                state.bootCount() >= hardState.bootCount(),
                "boot %d follows boot %d",
                state.bootCount(),
                hardState.bootCount());
        hardState = state;
        if (state.votedFor().equals(Optional.of(self))) {
            ownTerms.add(term);
        }
    }

    @Override
    public void onBeginning(long index, long term) {
        log.replayBeginning(lsn, index, term);
        configurations.clear();
    }

    @Override
    public void onBootstrap(Configuration configuration) {
        initial = configuration;
        bootstrapped = true;
    }

    /** A node without entries has only waited, so its list of members can still be corrected. */
    private void preferGivenWhileEmpty() {
        if (log.lastIndex() == 0 && !initial.equals(given)) {
            initial = given;
            bootstrapped = false;
        }
    }

    /** Whether the group's initial configuration is not recorded yet. */
    boolean lacksBootstrap() {
        return !bootstrapped && snapshot == null;
    }

    HardState hardState() {
        return hardState;
    }

    long snapshotTerm() {
        return snapshot == null ? 0 : snapshot.term();
    }

    /**
     * Reconciles the log with the snapshot, and checks that both are consistent.
     *
     * @param applied the newest position in the state machine
     * @param found receives the configurations of the snapshot and the log
     */
    void finish(long applied, Configurations found, Effects<RaftMessage> effects) {
        log.startAtBase();
        if ((!empty || snapshot != null) && hardState.bootCount() == 0) {
            throw corrupt("term and vote are missing");
        }
        if (log.lastTerm() > Math.max(hardState.currentTerm(), snapshotTerm())) {
            throw corrupt("the log has an entry of term "
                    + log.lastTerm()
                    + ", and the newest term is "
                    + hardState.currentTerm());
        }
        if (log.baseIndex() > snapshotIndex) {
            throw corrupt("the log begins after " + log.baseIndex() + ", and the snapshot ends at " + snapshotIndex);
        }
        if (snapshot == null) {
            preferGivenWhileEmpty();
            found.startAt(0, initial);
        } else {
            found.startAt(snapshotIndex, snapshot.configuration());
            if (!log.matches(snapshotIndex, snapshot.term())) {
                // The snapshot came from another node, and the log lacks the last entry that the
                // snapshot covers.
                log.beginAfter(snapshotIndex, snapshot.term(), effects);
                configurations.clear();
            }
        }
        long last = log.lastIndex();
        check(last >= snapshotIndex, "the log ends at %d, its snapshot at %d", last, snapshotIndex);
        configurations.tailMap(snapshotIndex, false).values().forEach(found::add);
        if (applied > log.lastIndex() && !mayHaveAppliedUnsynced(found.latest())) {
            throw corrupt("the state machine contains " + applied + ", and the log ends at " + log.lastIndex());
        }
    }

    /**
     * Whether this node may have led the log's last term, and others could commit without it; see {@link Decisions}.
     */
    private boolean mayHaveAppliedUnsynced(Configuration members) {
        return ownTerms.contains(log.lastTerm()) && members.quorum().isReachedBy(voter -> !voter.equals(self));
    }

    private static void require(boolean holds, String rule, long a, long b) {
        if (!holds) {
            throw new IllegalArgumentException(String.format(Locale.ROOT, rule, a, b));
        }
    }

    private RuntimeException corrupt(String why) {
        return new ConsensusError.Corrupt("the log, record " + lsn, 0, why).asException();
    }
}
