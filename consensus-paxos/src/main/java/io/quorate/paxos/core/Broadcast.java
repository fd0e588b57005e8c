package io.quorate.paxos.core;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.NodeId;
import io.quorate.paxos.core.PaxosMessage.Accept;
import io.quorate.runtime.Effects;
import io.quorate.runtime.core.CommitNotice;
import io.quorate.runtime.core.EarlyCommit;
import io.quorate.runtime.core.FastestQuorum;
import io.quorate.runtime.core.LinkQueue;
import java.util.Collection;
import java.util.List;

/**
 * Sends the leader's {@link Accept} messages to the other members. Each has a sequence number, so a reply proves that
 * its sender still followed this leader after the message was sent.
 *
 * <p>Values for which the link to a peer has no room wait in that peer's {@link Backlog}. Heartbeats never wait.
 */
final class Broadcast {

    /** After this many election timeouts without a reply, a peer is probably down. */
    private static final int SILENT_TIMEOUTS = 4;

    /** Small values need more memory than their bytes, so a backlog is bounded in slots too. */
    private static final int BACKLOG_WINDOWS = 4;

    private final long ballot;
    private final long base;
    private final PaxosConfig config;
    private final Peers peers;
    private final Clock clock;
    private final CommitNotice notice;
    private final FastestQuorum fastest = new FastestQuorum();
    private long seq;
    private long announced;

    /** The newest commit position that {@link #notice} knows of. */
    private long noticed;

    /** Commits up to this slot are announced without waiting for a next value. */
    private long awaited;

    /** @param base the leader proposes in this ballot only in slots above this one */
    Broadcast(long ballot, long base, PaxosConfig config, Peers peers, Clock clock) {
        this.ballot = ballot;
        this.base = base;
        this.config = config;
        this.peers = peers;
        this.clock = clock;
        // A pause is less than half a heartbeat interval.
        this.notice = new CommitNotice((config.heartbeatTicks() - 1) / 2);
    }

    /**
     * Forces the commit position to be announced again. Called when a configuration takes effect, since its new members
     * have not received that position.
     */
    void announceAgain() {
        announced = -1;
    }

    /** The sequence number of the newest message. */
    long seq() {
        return seq;
    }

    /** The sequence number of the next message. */
    long nextSeq() {
        return seq + 1;
    }

    /** Whether all members have been sent a commit position of at least {@code committed}. */
    boolean hasAnnounced(long committed) {
        return announced >= committed;
    }

    /** Marks the slots up to this one as awaited by other members, which learn of them at once. */
    void await(long slot) {
        awaited = Math.max(awaited, slot);
    }

    /** Called at the end of each batch, with the commit position. */
    void onCommitted(long committed) {
        if (committed > Math.max(noticed, announced)) {
            noticed = committed;
            notice.onCommitted(clock.now());
        }
    }

    /** Whether the commit position needs a heartbeat now; see {@link CommitNotice}. */
    boolean isNoticeDue(long committed) {
        return announced < committed && (announced < awaited || notice.isDue(clock.now()));
    }

    /** The number of upcoming ticks in which no notice becomes due. */
    long quietTicks() {
        return notice.quietTicks(clock.now());
    }

    /** Sends a heartbeat: no values, only the position up to which all slots are chosen. */
    void send(long committed, Effects<PaxosMessage> effects) {
        Accept heartbeat = nextForAll(List.of(), committed);
        for (NodeId peer : peers.ids()) {
            sendTo(peer, heartbeat, effects);
        }
        fastest.onHeartbeat();
    }

    /** Sends one peer a heartbeat. The early commit must end before its backlog. */
    void send(NodeId peer, long committed, EarlyCommit early, Effects<PaxosMessage> effects) {
        seq++;
        long sentUpTo = peers.backlog(peer).sentUpTo();
        effects.send(peer, new Accept(ballot, seq, base, Math.min(committed, sentUpTo), List.of(), early));
    }

    /** As {@link #send}, but not to a peer with a backlog, which hears of no later commit yet. */
    void sendCommitNotice(long committed, Effects<PaxosMessage> effects) {
        Accept heartbeat = nextForAll(List.of(), committed);
        for (NodeId peer : peers.ids()) {
            if (!peers.hasBacklog(peer)) {
                effects.send(peer, heartbeat);
            }
        }
        fastest.onHeartbeat();
    }

    /** Sends a heartbeat that confirms reads, to the {@link FastestQuorum}. */
    void sendReadRound(long committed, Effects<PaxosMessage> effects) {
        Collection<NodeId> recipients = fastest.beginRound(nextSeq(), peers.ids(), clock.now());
        if (fastest.isPartial()) {
            seq++;
            Accept accept = accept(List.of(), committed);
            for (NodeId peer : recipients) {
                sendTo(peer, accept, effects);
            }
        } else {
            send(committed, effects);
        }
    }

    void onTicksSkipped(long count) {
        notice.onTicksSkipped(count);
    }

    boolean isReadRoundPartial() {
        return fastest.isPartial();
    }

    boolean isReadRoundRepeatDue() {
        return fastest.isRepeatDue(clock.now());
    }

    void onReadsConfirmed(long round) {
        fastest.onConfirmed(round, peers.ids(), peer -> peers.hasAcknowledged(peer, round));
    }

    void onFollowerRead() {
        fastest.onFollowerRead();
    }

    /**
     * Sends new values in batches, and records in {@code flights} which message carried each. A batch for which a
     * peer's link has no room joins that peer's backlog.
     */
    void send(List<Item> items, Flights flights, Effects<PaxosMessage> effects) {
        int first = 0;
        while (first < items.size()) {
            int end = batchEnd(items, first);
            List<Item> batch = items.subList(first, end);
            Accept accept = nextForAll(batch, flights.committed());
            long bytes = Item.bytes(batch);
            for (NodeId peer : peers.ids()) {
                Backlog backlog = peers.backlog(peer);
                if (backlog.admits(batch.size(), bytes)) {
                    effects.send(peer, accept);
                    backlog.link().onSent(seq, bytes, clock.now(), clock.roundTripTicks(peer));
                } else {
                    backlog.hold(batch);
                }
            }
            flights.sent(batch, seq);
            first = end;
        }
    }

    /** Sends each peer as much of its backlog as its link has room for. */
    void sendBacklogs(Flights flights, Effects<PaxosMessage> effects) {
        for (NodeId peer : peers.ids()) {
            Backlog backlog = peers.backlog(peer);
            if (!backlog.isEmpty()) {
                backlog.dropUpTo(
                        isLeftBehind(peer, backlog, flights)
                                ? flights.committed()
                                : Math.min(flights.committed(), peers.decidedOf(peer)));
            }
            LinkQueue link = backlog.link();
            while (!backlog.isEmpty() && link.hasRoom()) {
                List<Item> batch = backlog.take(Math.min(config.batchBytes(), link.messageBytesMax()));
                seq++;
                sendTo(peer, accept(batch, flights.committed()), effects);
                link.onSent(seq, Item.bytes(batch), clock.now(), clock.roundTripTicks(peer));
                flights.sentLate(peer, batch, seq);
            }
        }
    }

    /**
     * Whether a peer must fetch the chosen values of its backlog by itself. They stay only while the peer replies, and
     * while the cache of decided values would hold them too.
     */
    private boolean isLeftBehind(NodeId peer, Backlog backlog, Flights flights) {
        long silenceTicks = (long) SILENT_TIMEOUTS * config.electionTicks() + clock.roundTripTicks();
        return !peers.isInContact(peer, clock.now(), silenceTicks)
                || backlog.bytes() - flights.bytes() > config.cacheBytes()
                || flights.committed() - backlog.sentUpTo() > (long) BACKLOG_WINDOWS * config.window();
    }

    /** Sends a voter values that it has evidently missed, if its link has room. */
    void sendMissed(NodeId voter, Flights flights, Effects<PaxosMessage> effects) {
        Backlog backlog = peers.backlog(voter);
        LinkQueue link = backlog.link();
        long bytesMax = link.hasRoom() ? Math.min(config.batchBytes(), link.messageBytesMax()) : 0;
        List<Item> items = flights.missedBy(voter, backlog.sentUpTo(), seq, clock.now(), bytesMax);
        int first = 0;
        while (first < items.size()) {
            int end = batchEnd(items, first);
            sendTo(voter, accept(items.subList(first, end), flights.committed()), effects);
            first = end;
        }
        if (!items.isEmpty()) {
            // These messages repeat a number, so only the reply to the next one shows them gone.
            link.onSent(nextSeq(), Item.bytes(items), clock.now(), clock.roundTripTicks(voter));
        }
    }

    /** Numbers the next message to all peers, which announces this commit position. */
    private Accept nextForAll(List<Item> items, long committed) {
        check(committed >= announced, "chosen values stay: up to %d, announced %d", committed, announced);
        seq++;
        announced = committed;
        notice.onSent(clock.now());
        return accept(items, committed);
    }

    private Accept accept(List<Item> items, long committed) {
        long first = items.isEmpty() ? base + 1 : items.get(0).slot();
        check(first > base, "proposals in bounds: sends slot %d, base %d", first, base);
        return new Accept(ballot, seq, base, committed, items);
    }

    /** A peer hears of no commit within its backlog, since it would fetch those values too. */
    private void sendTo(NodeId peer, Accept accept, Effects<PaxosMessage> effects) {
        long sentUpTo = peers.backlog(peer).sentUpTo();
        effects.send(peer, accept.committed() <= sentUpTo ? accept : accept(accept.items(), sentUpTo));
    }

    private int batchEnd(List<Item> items, int first) {
        long bytes = 0;
        int end = first;
        while (end < items.size()) {
            bytes += items.get(end).value().size();
            if (bytes > config.batchBytes() && end > first) {
                break;
            }
            end++;
        }
        return end;
    }
}
