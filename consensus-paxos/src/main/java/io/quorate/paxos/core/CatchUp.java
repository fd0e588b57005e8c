package io.quorate.paxos.core;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotInfo;
import io.quorate.paxos.core.PaxosMessage.Learn;
import io.quorate.paxos.core.PaxosMessage.Learned;
import io.quorate.paxos.core.PaxosMessage.SnapshotNote;
import io.quorate.runtime.Effects;
import io.quorate.runtime.core.CatchUpLog;
import io.quorate.runtime.core.LogTail;
import io.quorate.runtime.core.SnapshotInterval;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Fetches chosen values that this node has missed from other nodes, and serves chosen values to nodes that have missed
 * them. It also takes, installs and offers snapshots.
 */
final class CatchUp {

    /** How many ticks a slot may be missing before this node requests it. */
    private static final int REQUEST_DELAY_TICKS = 2;

    private final PaxosConfig config;
    private final Acceptor acceptor;
    private final Learner learner;
    private final KnownLeader leader;
    private final NodeId self;
    private final Configurations configurations;
    private final SnapshotInterval interval;
    private final SnapshotOrigin origin;
    private final CatchUpLog keptLog;
    private final RecentRequests recent = new RecentRequests();
    private final Clock clock;

    private int nextPeer;
    private int quietTicks;
    private final ValueRequest request;

    /** The ranges that the open {@link #request} stands for. */
    private final LearnWindow window;

    /** The sender of the last message, which is asked first: it is alive, and has likely shown the gap. */
    private @Nullable NodeId lastSender;

    /** Whether a peer has failed to close the present gap, so that all are asked in turn. */
    private boolean isSearching;

    private @Nullable NodeId loadingFor;
    private long loadFirst;
    private long loadLast;

    /** The further requests of {@link #loadingFor}, which are answered after the load. */
    private final Deque<Learn> afterLoad = new ArrayDeque<>();

    private final ReadAhead readAhead;
    private boolean releaseAfterLoad;

    private long snapshotPosition;
    private long snapshotRequestedAt;

    CatchUp(NodeState node, KnownLeader leader, SplittableRandom random, Duration tick) {
        this.config = node.config();
        this.acceptor = node.acceptor();
        this.learner = node.learner();
        this.leader = leader;
        this.configurations = node.configurations();
        this.self = node.self();
        this.interval = new SnapshotInterval(config.snapshotSlots());
        this.origin = new SnapshotOrigin(config.electionTicks(), tick);
        this.keptLog = new CatchUpLog(config.catchUpBytes(), config.electionTicks());
        this.clock = node.clock();
        this.request = new ValueRequest(node);
        this.window = new LearnWindow(clock, config.batchBytes(), config.heartbeatTicks());
        this.readAhead = new ReadAhead(clock, config);
        int others = configurations.others(self).size();
        this.nextPeer = others == 0 ? 0 : random.nextInt(others);
    }

    /** Records a snapshot that was restored, taken or installed, unless a newer one is known. */
    void track(SnapshotInfo snapshot) {
        if (snapshot.position() > snapshotPosition) {
            snapshotPosition = snapshot.position();
            interval.follow(snapshot);
        }
    }

    long snapshotPosition() {
        return snapshotPosition;
    }

    boolean isInstalling() {
        return origin.isInstalling();
    }

    // ---- fetching ----

    void tick(Effects<PaxosMessage> effects) {
        origin.onTick(learner.isBehind());
        readAhead.onTick();
        if (keptLog.onTick(clock.now())) {
            dropSlotsNoLongerKept(effects);
        }
        List<NodeId> others = configurations.others(self);
        boolean awaitsReplies =
                request.peer().isPresent() && window.hasSeveral() && learner.firstMissing() <= lastToRequest();
        if ((!awaitsReplies && !shouldRequest(learner.firstMissing())) || others.isEmpty()) {
            quietTicks = 0;
            isSearching = false;
            request.end();
            remindOrigin(effects);
            if (learner.firstMissing() > lastToRequest()) {
                window.onCaughtUp();
            }
        } else if (request.peer().isPresent()) {
            await(request.peer().get(), effects);
        } else if (++quietTicks > REQUEST_DELAY_TICKS) {
            requestMissing(origin.peer().orElseGet(() -> nextPeer(others)), effects);
        }
    }

    private NodeId nextPeer(List<NodeId> others) {
        if (!isSearching && lastSender != null && others.contains(lastSender)) {
            nextPeer = others.indexOf(lastSender);
        } else {
            nextPeer = (nextPeer + 1) % others.size();
        }
        return others.get(nextPeer);
    }

    private void await(NodeId peer, Effects<PaxosMessage> effects) {
        switch (request.onTick()) {
            case WAIT -> {}
            case PROBE -> probe(peer, effects);
            case GIVE_UP -> isSearching = true;
        }
    }

    /** Requests no slot, which gets a small reply. */
    private void probe(NodeId peer, Effects<PaxosMessage> effects) {
        long first = learner.firstMissing();
        effects.send(peer, new Learn(first, first - 1));
    }

    void onContact(NodeId from) {
        lastSender = from;
        request.onAlive(from);
    }

    void onPeerDown(NodeId peer) {
        lastSender = peer.equals(lastSender) ? null : lastSender;
        if (request.peer().equals(Optional.of(peer))) {
            request.end();
        }
    }

    /**
     * Sends a keep-alive to the peer whose snapshot this node has installed. While this node applies its backlog it
     * requests nothing else, and without contact that peer would drop the slots that this node still needs.
     */
    private void remindOrigin(Effects<PaxosMessage> effects) {
        if (!origin.isInstalling() && clock.now() % config.electionTicks() == 0) {
            origin.peer().ifPresent(peer -> probe(peer, effects));
        }
    }

    boolean isInProgress() {
        return origin.peer().isPresent() || shouldRequest(learner.firstMissing());
    }

    /**
     * Whether to request the slots from {@code first} on. This node requests none while it installs a snapshot, or
     * while its backlog is too large.
     */
    private boolean shouldRequest(long first) {
        boolean hasCapacity = !acceptor.isFull() || first == learner.decided() + 1;
        return first <= lastToRequest() && !origin.isInstalling() && hasCapacity && !acceptor.isDiskBehind();
    }

    /**
     * The last slot that this node may have missed. A leader announces a commit behind the values that it covers, so
     * later values may still be on their way, even if others know them chosen.
     */
    private long lastToRequest() {
        boolean follows = leader.isActive() && leader.own().isEmpty();
        return follows ? Math.min(learner.known(), learner.announced()) : learner.known();
    }

    private long gapEnd(long first) {
        return Math.min(lastToRequest(), learner.gapEnd(first));
    }

    private void requestMissing(NodeId peer, Effects<PaxosMessage> effects) {
        long first = learner.firstMissing();
        quietTicks = 0;
        if (shouldRequest(first)) {
            request.onSent(peer, silenceTimeouts(peer));
            effects.send(peer, window.restart(peer, first, gapEnd(first)));
        }
    }

    /** A leader needs no credit for a large reply, since the host reports that it is alive. */
    private int silenceTimeouts(NodeId peer) {
        boolean leads = acceptor.promised() != Ballot.NONE
                && Ballot.node(acceptor.promised()).equals(peer);
        return peer.equals(lastSender) && !leads ? ValueRequest.BUSY_PEER_TIMEOUTS : 1;
    }

    void onLearned(NodeId from, Learned learned, Effects<PaxosMessage> effects) {
        configurations.registerMembers(learned.items(), effects);
        learner.observeDecided(learned.decided());
        if (!learned.items().isEmpty() || !shouldRequest(learner.firstMissing())) {
            origin.onLearned(from);
        }
        boolean isAnswer = false;
        if (learned.items().isEmpty()) {
            isSearching |= request.onEmptyReply(from);
        } else if (window.onReply(learned.items())) {
            request.onAnswer(!window.isEmpty(), window.answeredSentTick());
            isAnswer = true;
        }
        boolean anyNew = acceptor.learn(learned.items(), learner.decided(), effects);
        learner.advance(effects);
        if (anyNew && request.peer().isEmpty() && learner.firstMissing() <= learned.decided()) {
            if (isAnswer && !isSearching && window.isWorthFilling()) {
                requestAhead(from, learned.decided(), effects);
            } else {
                requestMissing(from, effects);
            }
        }
    }

    /** Keeps several requests open at a peer that has just answered one, and has decided up to {@code decided}. */
    private void requestAhead(NodeId peer, long decided, Effects<PaxosMessage> effects) {
        long first = learner.firstMissing();
        if (shouldRequest(first)) {
            window.fill(peer, first, slot -> Math.min(decided, gapEnd(slot)))
                    .forEach(learn -> effects.send(peer, learn));
        }
        if (!window.isEmpty()) {
            request.onSent(peer, silenceTimeouts(peer));
        }
    }

    void onSnapshotOffered(NodeId from, SnapshotInfo snapshot, Effects<PaxosMessage> effects) {
        if (origin.admits(from) && snapshot.position() > learner.decided() && isReadable(snapshot)) {
            origin.onOfferAccepted(from);
            effects.acceptSnapshot();
        }
    }

    private static boolean isReadable(SnapshotInfo snapshot) {
        try {
            Configurations.fromHeader(snapshot.header());
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    void onSnapshotInstalled(NodeId from, SnapshotInfo snapshot, Effects<PaxosMessage> effects) {
        long position = snapshot.position();
        origin.onInstalled(from);
        request.end();
        track(snapshot);
        if (position > learner.decided()) {
            long promised = acceptor.promised();
            long newest = acceptor.slots().newest();
            configurations.startAt(Configurations.fromHeader(snapshot.header()), position);
            effects.membership(configurations.reachable());
            learner.jumpTo(position, effects);
            acceptor.trim(position, learner.decided(), effects);
            check(
                    acceptor.promised() == promised,
                    "snapshots leave promises alone: %d became %d",
                    promised,
                    acceptor.promised());
            check(
                    newest <= position || acceptor.slots().newest() == newest,
                    "snapshots leave promises alone: slot %d is gone with those up to %d",
                    newest,
                    position);
            release(effects);
        }
    }

    // ---- serving ----

    void onLearn(NodeId from, Learn learn, Effects<PaxosMessage> effects) {
        keptLog.onContact(from, recent.add(from, learn.first()) - 1, clock.now());
        if (learn.first() <= acceptor.trimmed() || (learn.first() == 1 && configurations.lacksInitialData(from))) {
            offerSnapshot(from, learn.first(), effects);
            return;
        }
        if (from.equals(loadingFor)) {
            // An empty reply must not overtake the values, or they would count as lost.
            if (learn.first() != loadFirst
                    && learn.first() <= learn.last()
                    && afterLoad.size() < LearnWindow.REQUESTS_MAX) {
                afterLoad.addLast(learn);
            }
            return;
        }
        List<Item> loaded = readAhead.answer(learn);
        if (!loaded.isEmpty()) {
            effects.send(from, new Learned(loaded, learner.decided()));
            return;
        }
        List<Item> items = new ArrayList<>();
        long bytes = 0;
        for (Slot slot : acceptor.slots().between(learn.first(), learn.last())) {
            if (!slot.chosen || (!items.isEmpty() && bytes + slot.size > config.batchBytes())) {
                break;
            }
            if (slot.value == null) {
                if (items.isEmpty()) {
                    load(from, slot, learn.last(), effects);
                    return;
                }
                break;
            }
            items.add(new Item(slot.number, slot.ballot, slot.era, slot.value));
            bytes += slot.size;
        }
        effects.send(from, new Learned(items, learner.decided()));
    }

    private void offerSnapshot(NodeId to, long first, Effects<PaxosMessage> effects) {
        if (snapshotPosition >= first) {
            keptLog.onOffered(to, snapshotPosition);
            effects.sendSnapshot(to, new SnapshotNote(learner.decided()));
        } else {
            effects.takeSnapshot();
        }
    }

    void onSnapshotSent(NodeId to) {
        keptLog.onSent(to, clock.now());
    }

    private void load(NodeId to, Slot first, long last, Effects<PaxosMessage> effects) {
        if (loadingFor != null) {
            return;
        }
        long lastLsn = first.lsn;
        long bytes = 0;
        long lastRead = readAhead.isDiskSlow() ? Math.max(last, learner.decided()) : last;
        for (Slot slot : acceptor.slots().between(first.number, lastRead)) {
            if (!slot.chosen || slot.value != null || bytes > config.batchBytes()) {
                break;
            }
            lastLsn = Math.max(lastLsn, slot.lsn);
            bytes += slot.size;
        }
        loadingFor = to;
        loadFirst = first.number;
        loadLast = last;
        readAhead.onLoadBegun();
        acceptor.load(first.lsn, lastLsn, effects);
    }

    void onLoaded(long firstLsn, List<Bytes> records, Effects<PaxosMessage> effects) {
        NodeId to = loadingFor;
        loadingFor = null;
        List<Item> items = new ArrayList<>();
        List<Item> further = new ArrayList<>();
        for (int i = 0; i < records.size(); i++) {
            for (Item item : Records.items(records.get(i))) {
                Slot slot = acceptor.slots().get(item.slot());
                boolean wanted = item.slot() >= loadFirst;
                if (wanted && slot != null && slot.chosen && slot.lsn == firstLsn + i) {
                    check(
                            slot.holds(item.value()),
                            "chosen values stay: slot %d has another one in record %d",
                            slot.number,
                            slot.lsn);
                    if (item.slot() <= loadLast) {
                        items.add(item);
                    } else {
                        further.add(item);
                    }
                }
            }
        }
        readAhead.onLoaded(further);
        if (to != null) {
            effects.send(to, new Learned(items, learner.decided()));
        }
        if (releaseAfterLoad) {
            release(effects);
        }
        while (to != null && loadingFor == null && !afterLoad.isEmpty()) {
            onLearn(to, afterLoad.removeFirst(), effects);
        }
    }

    // ---- this node's own snapshots ----

    void onApplied(Effects<PaxosMessage> effects) {
        long last = Math.max(snapshotPosition, snapshotRequestedAt);
        if (interval.isOver(learner.applied() - last)) {
            snapshotRequestedAt = learner.applied();
            effects.takeSnapshot();
        }
    }

    void onSnapshotTaken(SnapshotInfo snapshot, Effects<PaxosMessage> effects) {
        long position = snapshot.position();
        long applied = learner.applied();
        check(position <= applied, "applied in order: snapshot %d, applied %d", position, applied);
        track(snapshot);
        long usual = lastUsuallyDropped(position);
        keptLog.enforceLimit(acceptor.trimmed(), usual, this::bytesAt, effects);
        acceptor.trim(keptLog.lastDropped(usual), learner.decided(), effects);
        configurations.forgetBefore(position);
        release(effects);
    }

    private void dropSlotsNoLongerKept(Effects<PaxosMessage> effects) {
        dropUpTo(lastUsuallyDropped(snapshotPosition), effects);
    }

    /** Drops all slots that the snapshot contains, except those from {@code wantedFrom} on. */
    void dropTail(long wantedFrom, Effects<PaxosMessage> effects) {
        dropUpTo(Math.min(snapshotPosition, wantedFrom - 1), effects);
    }

    /** Stops retaining slots for peers that are catching up from a snapshot. */
    void forgetPeers() {
        keptLog.clear();
        recent.clear();
    }

    private void dropUpTo(long last, Effects<PaxosMessage> effects) {
        long upTo = keptLog.lastDropped(last);
        if (upTo > acceptor.trimmed()) {
            acceptor.trim(upTo, learner.decided(), effects);
            release(effects);
        }
    }

    private long lastUsuallyDropped(long snapshot) {
        long least = Math.max(acceptor.trimmed(), snapshot - config.keptSlots());
        return LogTail.lastDropped(snapshot, least, this::bytesAt);
    }

    private long bytesAt(long position) {
        Slot slot = acceptor.slots().get(position);
        return slot == null ? 0 : slot.size;
    }

    /**
     * Releases the records that no slot needs. If a disk read for another node is in progress, the release waits for
     * it.
     */
    private void release(Effects<PaxosMessage> effects) {
        releaseAfterLoad = loadingFor != null;
        if (!releaseAfterLoad) {
            acceptor.release(effects);
        }
    }
}
