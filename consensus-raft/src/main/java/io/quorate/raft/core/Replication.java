package io.quorate.raft.core;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.EngineEvent;
import io.quorate.api.EngineStatus;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotInfo;
import io.quorate.raft.core.Progress.State;
import io.quorate.raft.core.RaftMessage.AppendEntries;
import io.quorate.raft.core.RaftMessage.AppendEntriesReply;
import io.quorate.runtime.Effects;
import io.quorate.runtime.core.EarlyCommit;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Replicates the leader's log to all other members.
 *
 * <p>Messages leave in rounds, of at most one for each peer, which share a sequence number. Peers that are equally far
 * get the same message, which the host then encodes once.
 */
final class Replication {

    private final RaftNode node;
    private final RaftConfig config;
    private final RaftLog log;
    private final Map<NodeId, Progress> peers = new TreeMap<>();
    private long sessions;
    private long sequence;

    /** The newest message of the current round. */
    private @Nullable AppendEntries previous;

    Replication(RaftNode node) {
        this.node = node;
        this.config = node.config();
        this.log = node.log();
    }

    /** Starts a replication session for each new member, and drops those of removed members. */
    void membersChanged() {
        Configuration configuration = node.configuration();
        peers.keySet().removeIf(id -> !configuration.contains(id));
        sessions++;
        configuration.membership().members().forEach(member -> {
            NodeId id = member.id();
            if (!id.equals(node.self()) && !peers.containsKey(id)) {
                peers.put(id, newSession(log.lastIndex() + 1));
            }
        });
    }

    private Progress newSession(long nextIndex) {
        return new Progress(sessions, nextIndex, config.timing().heartbeatTicks(), node.now());
    }

    // ---- the progress of peers ----

    Collection<NodeId> peers() {
        return peers.keySet();
    }

    long matchIndex(NodeId peer) {
        Progress progress = peers.get(peer);
        return progress == null ? 0 : progress.matchIndex();
    }

    /** The last entry that one of the {@link #peers} has, or was sent. */
    long sentUpTo(NodeId peer) {
        return Objects.requireNonNull(peers.get(peer)).nextIndex() - 1;
    }

    long contactTick(NodeId peer) {
        Progress progress = peers.get(peer);
        return progress == null ? 0 : progress.contactTick();
    }

    /** When a peer last replied, or was reported to be alive. */
    long aliveTick(NodeId peer) {
        Progress progress = peers.get(peer);
        return progress == null ? 0 : progress.aliveTick();
    }

    void onAlive(NodeId peer) {
        Progress progress = peers.get(peer);
        if (progress != null) {
            progress.onAlive(node.now());
        }
    }

    long ackedSequence(NodeId peer) {
        Progress progress = peers.get(peer);
        return progress == null ? 0 : progress.ackedSequence();
    }

    long promisedSequence(NodeId peer) {
        Progress progress = peers.get(peer);
        return progress == null ? 0 : progress.promisedSequence();
    }

    /** The election priority that a peer reported in its newest reply, or {@link AppendEntriesReply#NO_CLAIM}. */
    int priority(NodeId peer) {
        Progress progress = peers.get(peer);
        return progress == null ? AppendEntriesReply.NO_CLAIM : progress.priority();
    }

    /** Whether a peer has priority 0, and another voter in contact could lead instead. */
    boolean isUnfitToLead(NodeId peer) {
        return priority(peer) == 0
                && peers.keySet().stream()
                        .anyMatch(other ->
                                node.configuration().isVoter(other) && priority(other) != 0 && isInContact(other));
    }

    /** The sequence number of the next message. */
    long nextSequence() {
        return sequence + 1;
    }

    /** Whether a peer is in contact, and has the entries up to this index. */
    boolean hasReached(NodeId peer, long index) {
        Progress progress = peers.get(peer);
        return progress != null && progress.matchIndex() > 0 && progress.matchIndex() >= index && isInContact(progress);
    }

    boolean isInContact(NodeId peer) {
        Progress progress = peers.get(peer);
        return progress != null && isInContact(progress);
    }

    /** Whether a peer has confirmed none of its entries in flight for an election timeout. */
    boolean isStalled(NodeId peer) {
        Progress progress = peers.get(peer);
        return progress != null && progress.waitedTicks(node.now()) >= node.contactTicks();
    }

    private boolean isInContact(Progress progress) {
        return progress.hasReplied() && node.now() - progress.contactTick() < node.contactTicks();
    }

    /** The lowest index that some responsive peer still lacks. */
    long wantedFrom() {
        long first = Long.MAX_VALUE;
        for (Progress progress : peers.values()) {
            if (isInContact(progress)) {
                first = Math.min(first, progress.matchIndex() + 1);
            }
        }
        return first;
    }

    /** The voter with the longest log, which is the best successor. */
    Optional<NodeId> mostUpToDate() {
        NodeId best = null;
        long bestMatch = 0;
        for (Map.Entry<NodeId, Progress> peer : peers.entrySet()) {
            long match = peer.getValue().matchIndex();
            if (node.configuration().isVoter(peer.getKey()) && !isUnfitToLead(peer.getKey()) && match > bestMatch) {
                best = peer.getKey();
                bestMatch = match;
            }
        }
        return Optional.ofNullable(best);
    }

    EngineStatus.Peer status(NodeId peer) {
        Progress progress = peers.get(peer);
        if (progress == null || !progress.hasReplied()) {
            return new EngineStatus.Peer(peer, matchIndex(peer), -1);
        }
        return new EngineStatus.Peer(peer, progress.matchIndex(), node.now() - progress.contactTick());
    }

    // ---- sending ----

    /**
     * Sends each peer at least one message, which carries entries if the peer lacks some and its in-flight limits
     * allow. A lost probe (an append that tests where the peer's log matches the leader's) is not repeated, since the
     * reply to the heartbeat also shows whether the logs match.
     */
    void heartbeat(Effects<RaftMessage> effects) {
        peers.forEach((id, progress) -> send(id, progress, true, effects));
        endRound();
    }

    /** As {@link #heartbeat}, but leaves out the peers whose next entries will tell them as much. */
    void sendCommitNotice(Effects<RaftMessage> effects) {
        peers.forEach((id, progress) -> send(id, progress, !awaitsRoom(progress), effects));
        endRound();
    }

    /** Whether a peer's next entries wait for its link, which more small messages would only fill. */
    private boolean awaitsRoom(Progress progress) {
        return progress.nextIndex() <= log.lastIndex() && !progress.link().hasRoom();
    }

    /** Sends these peers a message without entries, whose reply waits for no sync. */
    void sendEmpty(Collection<NodeId> recipients, Effects<RaftMessage> effects) {
        for (NodeId id : recipients) {
            sendEmpty(id, Objects.requireNonNull(peers.get(id)), EarlyCommit.NONE, effects);
        }
        endRound();
    }

    /** The same for one peer, with an early commit. */
    void sendEmpty(NodeId to, EarlyCommit early, Effects<RaftMessage> effects) {
        sendEmpty(to, Objects.requireNonNull(peers.get(to)), early, effects);
        endRound();
    }

    private void endRound() {
        previous = null;
    }

    private void sendEmpty(NodeId to, Progress progress, EarlyCommit early, Effects<RaftMessage> effects) {
        long prev = progress.nextIndex() - 1;
        if (needsSnapshot(to, progress)) {
            sendAppend(to, progress, 0, 0, 0, List.of(), EarlyCommit.NONE, effects);
        } else {
            sendAppend(to, progress, prev, log.term(prev), node.commitIndex(), List.of(), early, effects);
        }
    }

    private boolean needsSnapshot(NodeId peer, Progress progress) {
        return progress.state() == State.SNAPSHOT
                || progress.nextIndex() <= node.snapshots().lastOnlyInSnapshot(peer);
    }

    /**
     * Sends the entries that each peer lacks, as far as its in-flight limits allow, and returns whether every peer got
     * some, except those whose links are full.
     */
    boolean sendNew(Effects<RaftMessage> effects) {
        int reachable = 0;
        for (Progress progress : peers.values()) {
            reachable += awaitsRoom(progress) ? 0 : 1;
        }
        int sent = sendNextBatches(effects);
        boolean reachesAll = sent == reachable;
        while (sent > 0) {
            sent = sendNextBatches(effects);
        }
        return reachesAll;
    }

    /** Sends one round of entries, and returns how many peers got some. */
    private int sendNextBatches(Effects<RaftMessage> effects) {
        int sent = 0;
        for (Map.Entry<NodeId, Progress> peer : peers.entrySet()) {
            Progress progress = peer.getValue();
            if (progress.nextIndex() <= log.lastIndex() && send(peer.getKey(), progress, false, effects)) {
                sent++;
            }
        }
        endRound();
        return sent;
    }

    /**
     * Sends a peer its next entries, or offers it a snapshot if it needs one.
     *
     * @param always whether to send a message even if there are no entries to send
     * @return whether entries were sent
     */
    private boolean send(NodeId to, Progress progress, boolean always, Effects<RaftMessage> effects) {
        long prev = progress.nextIndex() - 1;
        if (needsSnapshot(to, progress)) {
            offerSnapshot(to, progress, effects);
            if (always) {
                sendEmpty(to, progress, EarlyCommit.NONE, effects);
            }
            return false;
        }
        List<Entry> entries = entriesFor(to, progress, effects);
        if (entries.isEmpty() && !always) {
            return false;
        }
        sendAppend(to, progress, prev, log.term(prev), node.commitIndex(), entries, EarlyCommit.NONE, effects);
        return !entries.isEmpty();
    }

    private List<Entry> entriesFor(NodeId to, Progress progress, Effects<RaftMessage> effects) {
        long next = progress.nextIndex();
        boolean may = progress.maySend(
                config.flow().inflightMessagesMax(), config.flow().inflightBytesMax());
        if (!may || next > log.lastIndex()) {
            return List.of();
        }
        long bytesMax = Math.min(config.flow().batchBytesMax(), progress.link().messageBytesMax());
        @Nullable List<Entry> entries = log.slice(next, bytesMax);
        if (entries == null) {
            node.loads().forPeer(to, progress.session(), log.lsn(next), log.lsn(log.lastIndex()), bytesMax, effects);
            return List.of();
        }
        return entries;
    }

    private void sendAppend(
            NodeId to,
            Progress progress,
            long prevIndex,
            long prevTerm,
            long leaderCommit,
            List<Entry> entries,
            EarlyCommit early,
            Effects<RaftMessage> effects) {
        if (previous == null) {
            sequence++;
        }
        AppendEntries append = new AppendEntries(
                node.term(), prevIndex, prevTerm, leaderCommit, entries, progress.session(), sequence, early);
        if (previous == null || !previous.equals(append)) {
            previous = append;
        }
        previous.sendTo(to, effects);
        if (!entries.isEmpty()) {
            long bytes = 0;
            for (Entry entry : entries) {
                bytes += entry.size();
            }
            progress.sent(prevIndex + entries.size(), bytes, node.now());
            progress.link().onSent(sequence, bytes, node.now(), node.roundTripTicks(to));
        }
    }

    /** Sends entries that were loaded from disk for a peer, if it still needs them next. */
    void onLoaded(Loads.Load load, List<Entry> entries, Effects<RaftMessage> effects) {
        NodeId to = load.peer().orElseThrow();
        Progress progress = peers.get(to);
        if (progress == null || progress.session() != load.session() || entries.isEmpty()) {
            return;
        }
        long first = entries.get(0).index();
        long last = entries.get(entries.size() - 1).index();
        boolean wanted = first == progress.nextIndex()
                && last - first == entries.size() - 1
                && progress.maySend(
                        config.flow().inflightMessagesMax(), config.flow().inflightBytesMax())
                && log.matches(last, entries.get(entries.size() - 1).term())
                && node.snapshots().lastOnlyInSnapshot(to) < first;
        if (wanted) {
            sendAppend(
                    to,
                    progress,
                    first - 1,
                    log.term(first - 1),
                    node.commitIndex(),
                    entries,
                    EarlyCommit.NONE,
                    effects);
            endRound();
        }
    }

    // ---- replies ----

    /**
     * Processes a peer's reply to AppendEntries.
     *
     * @return false if the reply is stale: it answers a message from before this leader created its current
     *     {@link Progress} for the peer, or the leader no longer replicates to that peer
     */
    boolean onReply(NodeId from, AppendEntriesReply reply, Effects<RaftMessage> effects) {
        Progress progress = peers.get(from);
        if (progress == null || progress.session() != reply.session()) {
            return false;
        }
        progress.onReply(reply.sequence(), reply.priority(), node.now());
        if (node.leasePromise().isMetBy(reply.promiseMillis())) {
            progress.promised(reply.sequence());
        }
        if (reply.success()) {
            check(
                    reply.matchIndex() <= log.lastIndex(),
                    "a peer confirms entry %d, and its leader has %d",
                    reply.matchIndex(),
                    log.lastIndex());
            progress.matched(reply, node.now());
            if (progress.state() == State.SNAPSHOT
                    && reply.matchIndex() >= node.snapshots().lastOnlyInSnapshot(from)) {
                progress.probe(progress.matchIndex() + 1);
            }
            node.snapshots().onMatched(from, progress.matchIndex(), node.now());
        } else if (progress.hasLost(reply.prevLogIndex(), reply.sequence())) {
            effects.event(
                    EngineEvent.Kind.PROTOCOL,
                    node.commitIndex(),
                    "node " + from + " has lost entries it had; it starts from the beginning");
            sessions++;
            Progress restarted = newSession(Math.min(reply.conflictIndex(), log.lastIndex()) + 1);
            restarted.onReply(reply.sequence(), reply.priority(), node.now());
            peers.put(from, restarted);
        } else if (progress.state() != State.SNAPSHOT && progress.isCurrentRejection(reply.prevLogIndex())) {
            long below = Math.min(reply.conflictIndex(), reply.prevLogIndex() - 1);
            progress.rejected(log.lastOfTermAtMost(reply.conflictTerm(), below) + 1);
        }
        return true;
    }

    // ---- snapshots ----

    private void offerSnapshot(NodeId to, Progress progress, Effects<RaftMessage> effects) {
        if (progress.state() == State.SNAPSHOT || !isInContact(progress)) {
            return;
        }
        SnapshotTracker snapshots = node.snapshots();
        check(snapshots.index() >= log.baseIndex(), "no snapshot for entries that were compacted");
        if (snapshots.index() == 0) {
            // The host is taking the first snapshot.
            return;
        }
        progress.sendingSnapshot();
        snapshots.onOffered(to);
        new RaftMessage.InstallSnapshot(node.term(), snapshots.index(), snapshots.term()).sendTo(to, effects);
    }

    void onSnapshotSent(NodeId to, SnapshotInfo snapshot, boolean complete) {
        Progress progress = peers.get(to);
        if (progress != null && progress.state() == State.SNAPSHOT) {
            long next = complete ? snapshot.position() + 1 : progress.matchIndex() + 1;
            progress.probe(Math.max(Math.min(next, log.lastIndex() + 1), progress.matchIndex() + 1));
        }
    }

    void checkInvariants() {
        for (Progress progress : peers.values()) {
            progress.checkInvariants(log.lastIndex());
        }
    }
}
