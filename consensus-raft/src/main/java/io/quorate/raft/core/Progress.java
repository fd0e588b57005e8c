package io.quorate.raft.core;

import static io.quorate.runtime.Invariant.check;

import io.quorate.runtime.core.LinkQueue;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * The leader's view of the replication to one peer.
 *
 * <p>A new peer is <em>probed</em>: it gets entries once, and then only empty heartbeats, until a reply shows where the
 * logs match. Then entries are <em>replicated</em>: pipelined without waiting for replies, up to the in-flight limits
 * and the room in the {@link LinkQueue}. A peer that needs compacted entries gets a <em>snapshot</em>.
 *
 * <p>Invariant: {@code matchIndex < nextIndex}, and {@code matchIndex} never falls.
 */
final class Progress {

    /** How entries are sent to this peer. */
    enum State {
        PROBE,
        REPLICATE,
        SNAPSHOT
    }

    private record Inflight(long lastIndex, long bytes) {}

    private final long session;
    private final LinkQueue linkQueue;
    private final ArrayDeque<Inflight> inflight = new ArrayDeque<>();
    private long inflightBytes;
    private State state = State.PROBE;
    private long matchIndex;
    private long matchBefore;
    private long matchSequence;
    private long nextIndex;
    private long ackedSequence;
    private long promisedSequence;
    private long contactTick;
    private long aliveTick;
    private long unconfirmedSinceTick;
    private boolean hasReplied;

    /** The entries of the probe that has no reply yet. */
    private @Nullable Inflight pendingProbe;

    private int priority = RaftMessage.AppendEntriesReply.NO_CLAIM;

    /**
     * @param session identifies this instance in messages, so that replies to an earlier replication session are
     *     ignored
     */
    Progress(long session, long nextIndex, int heartbeatTicks, long nowTick) {
        this.session = session;
        this.linkQueue = new LinkQueue(heartbeatTicks);
        this.nextIndex = nextIndex;
        this.contactTick = nowTick;
    }

    long session() {
        return session;
    }

    /** The entries that may still be on the link. They are in flight until they are durable too. */
    LinkQueue link() {
        return linkQueue;
    }

    State state() {
        return state;
    }

    long matchIndex() {
        return matchIndex;
    }

    long nextIndex() {
        return nextIndex;
    }

    /** The sequence number of the newest message that the peer has acknowledged. */
    long ackedSequence() {
        return ackedSequence;
    }

    /**
     * The sequence number of the newest message that the peer has acknowledged with a lease promise; 0 if there is
     * none.
     */
    long promisedSequence() {
        return promisedSequence;
    }

    void promised(long sequence) {
        promisedSequence = Math.max(promisedSequence, sequence);
    }

    long contactTick() {
        return contactTick;
    }

    long aliveTick() {
        return Math.max(contactTick, aliveTick);
    }

    void onAlive(long nowTick) {
        aliveTick = nowTick;
    }

    boolean hasReplied() {
        return hasReplied;
    }

    /** The priority in the peer's newest reply. */
    int priority() {
        return priority;
    }

    void onReply(long sequence, int claim, long nowTick) {
        priority = sequence >= ackedSequence ? claim : priority;
        hasReplied = true;
        contactTick = nowTick;
        ackedSequence = Math.max(ackedSequence, sequence);
        linkQueue.onReply(sequence, nowTick);
    }

    /** The ticks for which entries have been in flight without the peer confirming any; 0 if none are in flight. */
    long waitedTicks(long nowTick) {
        return inflight.isEmpty() ? 0 : nowTick - unconfirmedSinceTick;
    }

    /** Whether entries may be sent now. */
    boolean maySend(int messagesMax, long bytesMax) {
        if (!linkQueue.hasRoom()) {
            return false;
        }
        return switch (state) {
            case PROBE -> pendingProbe == null;
            case REPLICATE -> inflight.size() < messagesMax && inflightBytes < bytesMax;
            case SNAPSHOT -> false;
        };
    }

    /** Records that entries up to {@code lastIndex} were sent. */
    void sent(long lastIndex, long bytes, long nowTick) {
        if (state == State.REPLICATE && lastIndex >= nextIndex) {
            if (inflight.isEmpty()) {
                unconfirmedSinceTick = nowTick;
            }
            nextIndex = lastIndex + 1;
            inflight.addLast(new Inflight(lastIndex, bytes));
            inflightBytes += bytes;
        } else if (state == State.PROBE) {
            pendingProbe = new Inflight(lastIndex, bytes);
        }
    }

    /** Records a reply that has accepted a message. The peer has the entries that it confirms durably. */
    void matched(RaftMessage.AppendEntriesReply reply, long nowTick) {
        matchSequence = Math.max(matchSequence, reply.sequence());
        matchIndex = Math.max(matchIndex, reply.matchIndex());
        if (state == State.PROBE) {
            endProbe(reply.prevLogIndex(), nowTick);
        }
        while (!inflight.isEmpty() && inflight.getFirst().lastIndex() <= matchIndex) {
            inflightBytes -= inflight.removeFirst().bytes();
            unconfirmedSinceTick = nowTick;
        }
        nextIndex = Math.max(nextIndex, matchIndex + 1);
    }

    /**
     * The reply to a heartbeat may overtake that to the probe, which waits for a sync. So the probe's entries stay in
     * flight, until a rejection shows their loss.
     */
    private void endProbe(long prevLogIndex, long nowTick) {
        state = State.REPLICATE;
        if (prevLogIndex != nextIndex - 1) {
            nextIndex = matchIndex + 1;
        } else if (pendingProbe != null) {
            sent(pendingProbe.lastIndex(), pendingProbe.bytes(), nowTick);
        }
        pendingProbe = null;
    }

    /**
     * Whether the rejection of message {@code sequence} proves that the peer has lost entries: it confirmed the entry
     * at {@code prevLogIndex} in reply to an earlier message.
     */
    boolean hasLost(long prevLogIndex, long sequence) {
        return prevLogIndex <= matchIndex && matchIndex > 0 && sequence > matchSequence;
    }

    /** Whether a rejection at {@code prevLogIndex} is current, and not a stale or duplicate one. */
    boolean isCurrentRejection(long prevLogIndex) {
        return prevLogIndex > matchIndex && (state == State.REPLICATE || prevLogIndex == nextIndex - 1);
    }

    /** Handles a rejection: probes again from {@code next} on. */
    void rejected(long next) {
        probe(Math.max(matchIndex + 1, next));
    }

    void probe(long next) {
        state = State.PROBE;
        nextIndex = next;
        pendingProbe = null;
        forgetInflight();
    }

    void sendingSnapshot() {
        state = State.SNAPSHOT;
        forgetInflight();
    }

    private void forgetInflight() {
        inflight.clear();
        inflightBytes = 0;
    }

    void checkInvariants(long lastIndex) {
        check(matchIndex < nextIndex, "match %d is not below next %d", matchIndex, nextIndex);
        check(matchIndex <= lastIndex, "match %d beyond the log's end %d", matchIndex, lastIndex);
        check(matchIndex >= matchBefore, "match fell to %d from %d", matchIndex, matchBefore);
        check(inflightBytes >= 0, "%d bytes in %d messages", inflightBytes, inflight.size());
        matchBefore = matchIndex;
    }
}
