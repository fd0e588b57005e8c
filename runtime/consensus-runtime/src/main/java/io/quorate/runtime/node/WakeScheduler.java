package io.quorate.runtime.node;

import io.quorate.api.NodeId;
import io.quorate.runtime.Invariant;
import io.quorate.runtime.host.HostedReplica;
import io.quorate.runtime.host.HostedReplica.Asleep;
import io.quorate.support.QuorumRule;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;

/**
 * Wakes the sleeping groups that have work to do even without a request: those without a leader, those whose leader's
 * node is down, and leaders with a follower that may be behind. The {@link WakeWindow} limits how many are woken at a
 * time, so a start or a crash causes no storm of elections. Used on the node's loop lane.
 */
final class WakeScheduler {

    /** After a scan that finds no group to wake, the next scan is delayed by one tick per this many waiting groups. */
    private static final int VISITS_PER_TICK = 1_000;

    /**
     * One scan queues at most this many wake-ups. The groups are then scanned again, since others may have become more
     * urgent.
     */
    private static final int DUE_MAX = 512;

    /**
     * While many groups are being opened, an election that no request needs is deferred for up to this many silence
     * timeouts ({@link SharedParts#timeoutNanos}).
     */
    private static final int DEFERRED_TIMEOUTS = 60;

    private static final int DOUBLINGS_MAX = 5;

    private enum Need {
        NONE,

        /** The group needs a wake-up, but not yet. */
        WAITING,

        /**
         * The group is due for a wake-up, but only after the groups whose need is {@link #NOW}. For example, another
         * node is the preferred one to start the group's election, but has not done so.
         */
        AFTER_OTHERS,

        NOW
    }

    /**
     * The retry state of a group that needs a wake-up: since when it has needed one, when it was last woken, and the
     * number of attempts.
     */
    private static final class Trouble {
        private long sinceNanos;
        private long wokenNanos;
        private int attempts;
    }

    private final SharedParts node;
    private final Map<HostedGroup, Trouble> troubles = new HashMap<>();
    private final Map<Integer, HostedGroup> groups;
    private final GroupChanges.Watch watch;
    private final WakeWindow window;
    private final OpeningPace opening;

    /** The groups that the last scan found in need of a wake-up, the most urgent first. */
    private final ArrayDeque<HostedGroup> due = new ArrayDeque<>();

    /** When a peer last came up, went down or restarted. */
    private long changedNanos;

    /** How many groups the peers lead together, and when that number last grew. */
    private int ledByPeers;

    private long peersElectedNanos;

    private boolean haveLeadersLostPeers;
    private int pauseTicks;

    WakeScheduler(SharedParts node, Map<Integer, HostedGroup> groups, WakeWindow window, OpeningPace opening) {
        this.opening = opening;
        this.groups = groups;
        this.watch = node.changes().watch();
        this.node = node;
        this.window = window;
        this.changedNanos = node.control().nanoTime();
        this.peersElectedNanos = changedNanos;
    }

    /** Called when a peer has come up, gone down or restarted. */
    void onPeersChanged(long nowNanos) {
        changedNanos = nowNanos;
        haveLeadersLostPeers = true;
        groups.keySet().forEach(watch::mark);
        due.clear();
        pauseTicks = 0;
    }

    /**
     * Whether groups are waiting for their first wake-up. Retries do not count, so that groups whose wake-ups keep
     * failing do not hold up other work.
     */
    boolean isBusy() {
        Trouble next = troubles.get(due.peek());
        return next != null && next.attempts == 0;
    }

    void onTick(long nowNanos) {
        followPeers(nowNanos);
        if (due.isEmpty() && window.hasRoom() && pauseTicks-- <= 0) {
            visit(nowNanos);
        }
        while (window.hasRoom() && !due.isEmpty()) {
            HostedGroup group = due.remove();
            if (!group.isClosed() && needOf(group, nowNanos).compareTo(Need.AFTER_OTHERS) >= 0) {
                wake(group, nowNanos);
            }
        }
    }

    private void followPeers(long nowNanos) {
        int led = node.peers().all().stream().mapToInt(PeerNode::leading).sum();
        if (led > ledByPeers) {
            peersElectedNanos = nowNanos;
        }
        ledByPeers = led;
    }

    private void visit(long nowNanos) {
        Invariant.check(due.isEmpty(), "a scan begins while %d wake-ups are queued", due.size());
        troubles.keySet().removeIf(HostedGroup::isClosed);
        List<HostedGroup> urgent = new ArrayList<>();
        List<HostedGroup> others = new ArrayList<>();
        List<HostedGroup> waiting = new ArrayList<>();
        watch.visit(number -> {
            HostedGroup group = groups.get(number);
            return group != null
                    && switch (needOf(group, nowNanos)) {
                        case NOW -> urgent.add(group);
                        case AFTER_OTHERS -> others.add(group);
                        case WAITING -> waiting.add(group);
                        case NONE -> false;
                    };
        });
        // Another node is the preferred one to start these groups' elections, and wakes them in
        // ascending order. This node starts from the other end, so that the two rarely pick the
        // same group.
        Collections.reverse(others);
        urgent.addAll(others);
        urgent.stream()
                .sorted(Comparator.comparingInt(group -> troubleOf(group, nowNanos).attempts))
                .limit(DUE_MAX)
                .forEach(due::add);
        haveLeadersLostPeers &= !due.isEmpty();
        pauseTicks = due.isEmpty() ? waiting.size() / VISITS_PER_TICK : 0;
    }

    private void wake(HostedGroup group, long nowNanos) {
        Trouble trouble = troubleOf(group, nowNanos);
        trouble.wokenNanos = nowNanos;
        trouble.attempts++;
        window.add(new GroupTurn(group, node, () -> false));
        group.host().replica().ifPresent(HostedReplica::wakeToElect);
    }

    private Trouble troubleOf(HostedGroup group, long nowNanos) {
        return troubles.computeIfAbsent(group, absent -> {
            Trouble trouble = new Trouble();
            trouble.sinceNanos = nowNanos;
            trouble.wokenNanos = nowNanos - node.timeoutNanos();
            return trouble;
        });
    }

    private Need needOf(HostedGroup group, long nowNanos) {
        Asleep state = group.host().asleep().orElse(null);
        if (state == null) {
            return Need.WAITING;
        }
        NodeId leader = state.leader().orElse(null);
        Need need;
        if (leader == null) {
            need = needWithoutLeader(group, state, nowNanos);
        } else if (leader.equals(node.self())) {
            need = needOfLeader(group, state, nowNanos);
        } else {
            need = group.host().silentNanos(leader, state.sinceNanos()) == Long.MAX_VALUE
                    ? needOfElection(group, nowNanos)
                    : Need.NONE;
        }
        if (need == Need.NONE && !troubles.isEmpty()) {
            troubles.remove(group);
        }
        return need;
    }

    private Need needWithoutLeader(HostedGroup group, Asleep state, long nowNanos) {
        if (!group.admission().hasBegun()) {
            return Need.WAITING;
        }
        if (opening.isRapid() && nowNanos - state.sinceNanos() < DEFERRED_TIMEOUTS * node.timeoutNanos()) {
            return Need.WAITING;
        }
        boolean isDue = changedNanos - state.sinceNanos() > 0
                || nowNanos - state.sinceNanos() >= backoffNanos(troubleOf(group, nowNanos).attempts);
        return isDue && isQuorumAlive(group, QuorumRule::canElect) ? needOfElection(group, nowNanos) : Need.WAITING;
    }

    private Need needOfElection(HostedGroup group, long nowNanos) {
        Trouble trouble = troubleOf(group, nowNanos);
        if (nowNanos - trouble.wokenNanos < node.timeoutNanos()) {
            return Need.WAITING;
        }
        if (group.host().isPreferred(group.engine().status().membership().voters())) {
            return Need.NOW;
        }
        // A peer that is working through its elections will come to this one. Taking it over would
        // cost a transfer of the leadership later.
        long waited = Math.min(
                nowNanos - trouble.sinceNanos, Math.min(nowNanos - changedNanos, nowNanos - peersElectedNanos));
        return waited > 2 * node.timeoutNanos() || nowNanos - trouble.sinceNanos > 10 * node.timeoutNanos()
                ? Need.AFTER_OTHERS
                : Need.WAITING;
    }

    /**
     * A sleeping leader must wake if it has lost its quorum, so that it steps down, or if a follower is up and has not
     * confirmed that it sleeps.
     */
    private Need needOfLeader(HostedGroup group, Asleep state, long nowNanos) {
        if (haveLeadersLostPeers && !isQuorumAlive(group, QuorumRule::canDecide)) {
            return Need.NOW;
        }
        Need need = Need.NONE;
        for (NodeId follower : state.unconfirmed()) {
            PeerNode peer = node.peers().get(follower);
            if (peer != null && peer.isAlive()) {
                int attempts = peer.changedNanos() - state.sinceNanos() > 0 ? 0 : troubleOf(group, nowNanos).attempts;
                if (nowNanos - state.sinceNanos() >= backoffNanos(attempts + 1)) {
                    return Need.AFTER_OTHERS;
                }
                need = Need.WAITING;
            }
        }
        return need;
    }

    /**
     * The back-off before a group's next wake-up. The first delay is half a tick, so that the other members have time
     * to add the group too.
     */
    private long backoffNanos(int attempts) {
        return attempts == 0 ? node.tickNanos() / 2 : node.timeoutNanos() << Math.min(DOUBLINGS_MAX, attempts - 1);
    }

    private boolean isQuorumAlive(HostedGroup group, BiPredicate<QuorumRule, Set<NodeId>> suffices) {
        List<NodeId> voters = group.engine().status().membership().voters();
        Set<NodeId> alive = new TreeSet<>(voters);
        return !alive.removeIf(voter -> !node.peers().isAlive(voter))
                || suffices.test(QuorumRule.orMajority(group.engine().quorum(), voters), alive);
    }
}
