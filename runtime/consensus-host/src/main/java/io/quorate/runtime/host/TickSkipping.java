package io.quorate.runtime.host;

import io.quorate.api.EngineStatus;
import io.quorate.api.NodeId;
import io.quorate.api.ReadMode;
import io.quorate.runtime.CoreStatus;
import io.quorate.runtime.Input;
import io.quorate.runtime.ProtocolCore;
import io.quorate.runtime.host.loop.EffectBatch;
import io.quorate.runtime.platform.Lanes;
import io.quorate.support.QuorumRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Lets an idle replica stay awake at next to no cost. Its core skips its ticks, so a leader sends no heartbeats, and a
 * follower misses none. The heartbeats between the nodes stand in for them. Unlike {@link GroupSleep}, this takes no
 * message to begin or end, and the node does not notice it. Used on the loop lane.
 *
 * <p>A leader skips ticks while its followers have caught up, and their nodes are heard. A follower skips them while
 * its leader's node is heard, and has not announced that it has stopped leading. When that ends, the follower gets the
 * ticks for which that node has been silent, and so fails over as soon as otherwise.
 *
 * <p>Invariant: a core never gets more ticks than have passed.
 *
 * <p>Invariant: a leader sends a heartbeat after {@link #TIMEOUTS_MAX} election timeouts, which makes up for any lost
 * message. A follower waits twice as long.
 *
 * @param <M> the core's messages
 */
final class TickSkipping<M> {

    /** Also how long a group stays awake after a request, if it can skip ticks. */
    static final int TIMEOUTS_MAX = 4;

    /** How often in an election timeout a replica that skips ticks looks at the nodes' contact. */
    private static final int CHECKS_PER_TIMEOUT = 3;

    /** The nodes' heartbeats can stand in only if an election timeout has this many of them. */
    private static final int NODE_HEARTBEATS_MIN = 4;

    private final NodeId self;
    private final GroupHost host;
    private final Lanes clock;
    private final long tickNanos;
    private final GroupSleep.Parts<M> parts;
    private final ProtocolCore<M> core;
    private final SleptTime hidden;

    /** The ticks that have passed since the last message; on a follower, since that of its leader. */
    private long silentTicks;

    /** The ticks skipped since a follower last heard its leader, or since a leader's last forced heartbeat. */
    private long skippedTicks;

    /** The ticks that the core has got since it last skipped any. */
    private long resumedTicks;

    /** The ticks that a follower's core has counted toward its election timeout. */
    private long countedTicks;

    /** The ticks that a leader must get before it may skip any, so that it sends a heartbeat. */
    private long heldTicks;

    /** Whether a follower has had a message from its leader's node since its last ticks. */
    private boolean hasLeaderMessage;

    /** When a leader has last looked for peers that are back, or the replica has begun anew. */
    private long lookedNanos;

    /** The peers that have sent nothing since a leader last sent them a message. */
    private final List<NodeId> unanswered = new ArrayList<>(0);

    private final List<NodeId> heardInBatch = new ArrayList<>(0);

    private boolean hasEverSkipped;
    private boolean isSkipping;

    TickSkipping(NodeId self, GroupHost host, Lanes clock, long tickNanos, GroupSleep.Parts<M> parts) {
        this.self = self;
        this.host = host;
        this.clock = clock;
        this.tickNanos = tickNanos;
        this.parts = parts;
        this.core = parts.core();
        this.hidden = new SleptTime(tickNanos);
    }

    /** Whether the nodes' heartbeats are frequent enough for this group's election timeout. */
    boolean isPossible() {
        return host.heartbeatNanos() <= core.electionTicks() * tickNanos / NODE_HEARTBEATS_MIN;
    }

    /** Skips no tick before a leader's next heartbeat, which a peer needs to learn who leads. */
    void awaitHeartbeat() {
        isSkipping = false;
        heldTicks = core.quietTicks() + 1;
    }

    /** Whether the core has skipped the last ticks, and has had no input since. */
    boolean isSkipping() {
        return isSkipping;
    }

    /** How many upcoming ticks need no timer, while {@link #isSkipping}. */
    long quietTicks() {
        return core.electionTicks() / CHECKS_PER_TIMEOUT;
    }

    void onRequest() {
        isSkipping = false;
    }

    void onMessage(NodeId from) {
        isSkipping = false;
        CoreStatus known = parts.status().get();
        if (known.leading()) {
            silentTicks = 0;
            if (!heardInBatch.contains(from)) {
                heardInBatch.add(from);
            }
        } else if (from.equals(known.leader().orElse(from))) {
            hasLeaderMessage = true;
        }
    }

    /** Called before the effects of a batch are executed. */
    void onEffects() {
        if (parts.status().get().leading()) {
            for (EffectBatch.Outgoing<M> outgoing : parts.effects().outgoing) {
                if (!unanswered.contains(outgoing.to())) {
                    unanswered.add(outgoing.to());
                }
            }
            // What the leader sends in return may need no answer.
            unanswered.removeAll(heardInBatch);
        }
        heardInBatch.clear();
    }

    /** Called when the replica wakes, or its leader changes. */
    void restart() {
        isSkipping = false;
        silentTicks = 0;
        skippedTicks = 0;
        countedTicks = 0;
        lookedNanos = clock.nanoTime();
    }

    /**
     * Gives the core those of the due ticks that it needs.
     *
     * @param mayContinue false if a leader is to go to sleep instead
     * @param tick delivers one tick
     * @return how many ticks the core has got
     */
    long deliver(long due, boolean mayContinue, Runnable tick) {
        NodeId leader = parts.status().get().leader().orElse(null);
        boolean wasSkipping = isSkipping;
        isSkipping = false;
        if (leader == null || !isPossible()) {
            return run(due, tick);
        }
        return leader.equals(self)
                ? deliverToLeader(due, wasSkipping, mayContinue, tick)
                : deliverToFollower(due, leader, wasSkipping, tick);
    }

    private long deliverToLeader(long due, boolean wasSkipping, boolean mayContinue, Runnable tick) {
        if (skippedTicks >= ticksMax()) {
            skippedTicks = 0;
            awaitHeartbeat();
        }
        // One tick after each message tells a contact before the skipped ticks from one after them.
        long first = silentTicks == 0 ? 1 : 0;
        run(first, tick);
        silentTicks += due;
        long rest = due - first;
        if (rest > 0
                && mayContinue
                && heldTicks == 0
                && core.maySkipTicks()
                && parts.requests().isEmpty()
                && parts.snapshots().isIdle()
                && skipAsLeader(rest)) {
            return first;
        }
        // The ticks for which no timer was set would make several heartbeats.
        long given = wasSkipping ? Math.min(rest, core.quietTicks() + 1) : rest;
        if (given < rest) {
            hide(rest - given);
        }
        return first + run(given, tick);
    }

    /** Skips ticks if each peer has caught up, has answered and is heard, or is down and not needed. */
    private boolean skipAsLeader(long count) {
        CoreStatus status = core.status();
        long now = clock.nanoTime();
        if (isAnyPeerBack(status, now)) {
            // A peer that does not answer for this long prevents further skipping.
            heldTicks = core.electionTicks() / 2 + 1L;
            return false;
        }
        List<EngineStatus.Peer> down = new ArrayList<>(0);
        long longestSilence = 0;
        for (EngineStatus.Peer peer : status.peers()) {
            long silence = peer.sinceContactMillis();
            if (silence >= 0
                    && silence <= core.electionTicks() / 2
                    && peer.matched() >= status.decided()
                    && !unanswered.contains(peer.id())
                    && host.vouchesFor(peer.id(), now)) {
                longestSilence = Math.max(longestSilence, silence);
            } else if (host.isAlive(peer.id())) {
                return false;
            } else {
                down.add(peer);
            }
        }
        if (!status.leading() || !(down.isEmpty() || canDecideWithout(down, status))) {
            return false;
        }
        down.forEach(peer -> parts.probes().onSkipped(peer, count));
        skip(count, longestSilence);
        return true;
    }

    /** Whether a peer may have forgotten its leader since the last call. */
    private boolean isAnyPeerBack(CoreStatus status, long nowNanos) {
        long sinceNanos = lookedNanos;
        lookedNanos = nowNanos;
        for (EngineStatus.Peer peer : status.peers()) {
            if (host.isBack(peer.id(), sinceNanos)) {
                return true;
            }
        }
        return false;
    }

    private boolean canDecideWithout(List<EngineStatus.Peer> down, CoreStatus status) {
        List<NodeId> voters = status.membership().voters();
        Set<NodeId> up = new TreeSet<>(voters);
        down.forEach(peer -> up.remove(peer.id()));
        return QuorumRule.orMajority(core.quorum(), voters).canDecide(up);
    }

    private long deliverToFollower(long due, NodeId leader, boolean wasSkipping, Runnable tick) {
        if (hasLeaderMessage && wasContact(leader)) {
            restart();
        }
        hasLeaderMessage = false;
        silentTicks += due;
        long heardNanos = clock.nanoTime() - silentTicks * tickNanos;
        if (silentTicks > 2 * ticksMax() || !host.vouchesFor(leader, heardNanos)) {
            return run(due + takeBack(due, leader, heardNanos), tick);
        }
        if (!wasSkipping && (skippedTicks > 0 || silentTicks > core.electionTicks() / 2)) {
            // The core has counted ticks for work of its own, or while its leader's node was not
            // heard.
            parts.loop().step(new Input.PeerAlive<>(leader));
            countedTicks = 0;
        }
        long given = 0;
        while (given < due && !core.maySkipTicks()) {
            given += run(1, tick);
        }
        if (given < due) {
            skip(due - given, resumedTicks == 0 ? Long.MAX_VALUE : GroupSleep.sinceContact(core.status(), leader));
        }
        return given;
    }

    /**
     * The skipped ticks that a follower needs to know how long its leader has been silent, up to an election timeout.
     */
    private long takeBack(long due, NodeId leader, long heardNanos) {
        if (skippedTicks == 0) {
            return 0;
        }
        long missed = silentTicks > 2 * ticksMax() ? silentTicks : host.silentNanos(leader, heardNanos) / tickNanos;
        long owed = Math.max(0, Math.min(skippedTicks, Math.min(missed, core.electionTicks()) - countedTicks - due));
        skippedTicks -= owed;
        return owed;
    }

    /** @param contactTicks the age of the core's contact with its leader or its quorum */
    private void skip(long count, long contactTicks) {
        hidden.onAsleep(contactTicks >= 0 && contactTicks <= resumedTicks);
        hide(count);
        core.onTicksSkipped(count);
        skippedTicks += count;
        isSkipping = true;
    }

    /** Records ticks that the core will not count in the age of its state. */
    private void hide(long count) {
        hidden.onAwake(0, count * tickNanos);
        resumedTicks = 0;
        hasEverSkipped = true;
    }

    private long run(long count, Runnable tick) {
        for (long left = count; left > 0; left--) {
            tick.run();
        }
        resumedTicks += count;
        countedTicks += count;
        heldTicks = Math.max(0, heldTicks - count);
        return count;
    }

    long ticksMax() {
        return (long) TIMEOUTS_MAX * core.electionTicks();
    }

    /** As {@link SleptTime#tighten}, for the skipped ticks. */
    ReadMode tighten(ReadMode.Stale stale) {
        return hasEverSkipped ? hidden.tighten(stale, resumedTicks) : stale;
    }

    /**
     * A leader that has restarted campaigns, and those messages must not pass for its heartbeats. It cannot have done
     * so without a silence.
     */
    private boolean wasContact(NodeId leader) {
        return (skippedTicks == 0 && silentTicks <= core.electionTicks() / 5)
                || GroupSleep.sinceContact(core.status(), leader) == 0;
    }
}
