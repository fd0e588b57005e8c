package io.quorate.runtime.node;

import io.quorate.api.NodeId;
import io.quorate.api.QuorumRule;
import io.quorate.runtime.host.HostedReplica;
import io.quorate.runtime.host.HostedReplica.Asleep;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;

/**
 * Wakes the sleeping groups that need it although nobody asks them: those without a leader, those
 * whose leader's node is gone, and leaders with a follower that may be behind. Only a few are woken
 * at a time, so a start or a crash causes no storm of elections. Used on the node's loop lane.
 */
final class WakeScheduler {

    /** The most groups that were woken here, and are not asleep again. */
    private static final int WAKING_MAX = 192;

    /** While nothing has changed, the groups are visited only once in so many ticks. */
    private static final int CALM_TICKS = 5;

    private static final int DOUBLINGS_MAX = 5;

    private enum Need {
        NONE,

        /** The group needs a wake-up, but not yet. */
        WAITING,

        /** Another node should act, and this one does if that one does not. */
        AFTER_OTHERS,

        NOW
    }

    /** What is known about a group that is not in order. */
    private static final class Trouble {
        private long sinceNanos;
        private long wokenNanos;
        private int attempts;
    }

    private final NodeParts node;
    private final Map<HostedGroup, Trouble> troubles = new IdentityHashMap<>();
    private final List<HostedGroup> waking = new ArrayList<>();

    /** When a peer last came, went or restarted. */
    private long changedNanos;

    private boolean haveLeadersLostPeers;
    private int calmTicksLeft;

    /** Whether to visit the groups twice, since a new one waits for half a tick. */
    private boolean haveGroupsChanged;

    WakeScheduler(NodeParts node) {
        this.node = node;
        this.changedNanos = node.control().nanoTime();
    }

    /** Called when a peer has come, gone or restarted. */
    void onPeersChanged(long nowNanos) {
        changedNanos = nowNanos;
        haveLeadersLostPeers = true;
        calmTicksLeft = 0;
    }

    /** Called when a group may need a wake-up. */
    void onGroupChanged() {
        calmTicksLeft = 0;
        haveGroupsChanged = true;
    }

    /** Whether elections are waiting their turn. */
    boolean isBusy() {
        return waking.size() >= WAKING_MAX / 2;
    }

    void onTick(Collection<HostedGroup> groups, long nowNanos) {
        waking.removeIf(group -> hasSettled(group, nowNanos));
        if (calmTicksLeft-- > 0) {
            return;
        }
        troubles.keySet().removeIf(HostedGroup::isClosed);
        List<HostedGroup> urgent = new ArrayList<>();
        List<HostedGroup> others = new ArrayList<>();
        for (HostedGroup group : groups) {
            switch (needOf(group, nowNanos)) {
                case NOW -> urgent.add(group);
                case AFTER_OTHERS -> others.add(group);
                case NONE, WAITING -> {}
            }
        }
        urgent.addAll(others);
        int free = WAKING_MAX - waking.size();
        haveLeadersLostPeers &= urgent.size() > free;
        calmTicksLeft = urgent.isEmpty() && !haveGroupsChanged ? CALM_TICKS - 1 : 0;
        haveGroupsChanged = false;
        urgent.stream()
                .sorted(Comparator.comparingInt(group -> troubleOf(group, nowNanos).attempts))
                .limit(free)
                .forEach(group -> wake(group, nowNanos));
    }

    private boolean hasSettled(HostedGroup group, long nowNanos) {
        Trouble trouble = troubles.get(group);
        return trouble == null
                || group.isClosed()
                || nowNanos - trouble.wokenNanos > 2 * node.timeoutNanos()
                || group.host()
                        .asleep()
                        .filter(state -> state.sinceNanos() - trouble.wokenNanos > 0)
                        .isPresent();
    }

    private void wake(HostedGroup group, long nowNanos) {
        Trouble trouble = troubleOf(group, nowNanos);
        trouble.wokenNanos = nowNanos;
        trouble.attempts++;
        waking.add(group);
        group.host().replica().ifPresent(HostedReplica::wakeToElect);
    }

    private Trouble troubleOf(HostedGroup group, long nowNanos) {
        return troubles.computeIfAbsent(
                group,
                absent -> {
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
            need =
                    group.host().silentNanos(leader, state.sinceNanos()) == Long.MAX_VALUE
                            ? needOfElection(group, nowNanos)
                            : Need.NONE;
        }
        if (need == Need.NONE && !troubles.isEmpty()) {
            troubles.remove(group);
        }
        return need;
    }

    private Need needWithoutLeader(HostedGroup group, Asleep state, long nowNanos) {
        boolean isDue =
                changedNanos - state.sinceNanos() > 0
                        || nowNanos - state.sinceNanos()
                                >= backoffNanos(troubleOf(group, nowNanos).attempts);
        return isDue && isQuorumAlive(group, QuorumRule::canElect)
                ? needOfElection(group, nowNanos)
                : Need.WAITING;
    }

    private Need needOfElection(HostedGroup group, long nowNanos) {
        Trouble trouble = troubleOf(group, nowNanos);
        if (nowNanos - trouble.wokenNanos < node.timeoutNanos()) {
            return Need.WAITING;
        }
        if (group.host().isPreferred(group.engine().status().membership().voters())) {
            return Need.NOW;
        }
        long waited = Math.min(nowNanos - trouble.sinceNanos, nowNanos - changedNanos);
        return waited > 2 * node.timeoutNanos()
                        || nowNanos - trouble.sinceNanos > 10 * node.timeoutNanos()
                ? Need.AFTER_OTHERS
                : Need.WAITING;
    }

    /**
     * A leader wakes to step down without a quorum, and to reach followers that are up but have not
     * confirmed.
     */
    private Need needOfLeader(HostedGroup group, Asleep state, long nowNanos) {
        if (haveLeadersLostPeers && !isQuorumAlive(group, QuorumRule::canDecide)) {
            return Need.NOW;
        }
        Need need = Need.NONE;
        for (NodeId follower : state.unconfirmed()) {
            PeerNode peer = node.peers().get(follower);
            if (peer != null && peer.isAlive()) {
                int attempts =
                        peer.changedNanos() - state.sinceNanos() > 0
                                ? 0
                                : troubleOf(group, nowNanos).attempts;
                if (nowNanos - state.sinceNanos() >= backoffNanos(attempts + 1)) {
                    return Need.AFTER_OTHERS;
                }
                need = Need.WAITING;
            }
        }
        return need;
    }

    /** Half a tick at first, so that the other members can add the group too. */
    private long backoffNanos(int attempts) {
        return attempts == 0
                ? node.tickNanos() / 2
                : node.timeoutNanos() << Math.min(DOUBLINGS_MAX, attempts - 1);
    }

    private boolean isQuorumAlive(
            HostedGroup group, BiPredicate<QuorumRule, Set<NodeId>> suffices) {
        List<NodeId> voters = group.engine().status().membership().voters();
        Set<NodeId> alive = new TreeSet<>(voters);
        return !alive.removeIf(voter -> !node.peers().isAlive(voter))
                || suffices.test(QuorumRule.orMajority(group.engine().quorum(), voters), alive);
    }
}
