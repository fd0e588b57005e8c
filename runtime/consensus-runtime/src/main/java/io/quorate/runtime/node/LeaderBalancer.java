package io.quorate.runtime.node;

import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.runtime.Invariant;
import io.quorate.runtime.core.CatchUpWatch;
import io.quorate.runtime.host.HostedReplica;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Transfers leaderships to peers that lead fewer groups. In each round, a node gives a peer only a fraction of the
 * difference between the numbers of groups that the two lead, since other nodes may be transferring to the same peer.
 * Used on the node's loop lane.
 */
final class LeaderBalancer {

    /**
     * After a failed transfer, a group is not transferred again for this many {@linkplain SharedParts#timeoutNanos
     * silence timeouts}.
     */
    private static final int RETRY_TIMEOUTS = 30;

    /** If more groups than this lag on a node, no leadership at all is transferred to that node. */
    private static final int LAGGING_MAX = 256;

    private static final int LOOKS_PER_TICK = 32;

    /** The most ticks between two looks at a group: half of the pause between two rounds. */
    private static final int LOOK_TICKS_MAX = PeerNode.SILENT_TICKS / 2;

    private record Transfer(HostedGroup group, NodeId target) {}

    /** A voter that has not caught up is not made the leader, since clients would wait for it. */
    private static final class Progress {
        final CatchUpWatch watch = new CatchUpWatch();

        /** The applied position at the last look, if further commands were decided then; else -1. */
        long behindAt = -1;
    }

    private final SharedParts node;
    private final Map<Integer, HostedGroup> groups;
    private final GroupChanges.Watch watch;
    private final WakeWindow window;
    private final BooleanSupplier isOn;
    private final ArrayDeque<Transfer> planned = new ArrayDeque<>();
    private final Map<HostedGroup, Long> failedNanos = new HashMap<>();

    /** For each group that is awake or has commands to apply, and knows a leader. */
    private final Map<Integer, Progress> progress = new HashMap<>();

    private final Set<Integer> lagging = new TreeSet<>();
    private final Set<Transfer> inFlight = new HashSet<>();
    private long ticks;

    /** The numbers of the groups that this node leads. */
    private final BitSet led = new BitSet();

    /**
     * When the last round of leadership transfers ended. The next round waits until heartbeats have reported how many
     * groups each node leads after it.
     */
    private long roundNanos;

    LeaderBalancer(SharedParts node, Map<Integer, HostedGroup> groups, WakeWindow window, BooleanSupplier isOn) {
        this.groups = groups;
        this.watch = node.changes().watch();
        this.node = node;
        this.window = window;
        this.isOn = isOn;
        this.roundNanos = node.control().nanoTime();
    }

    /**
     * How many groups this node leads, as reported in {@link NodeMessage.Heartbeat#leading}; -1 if balancing is off, or
     * if too many groups lag on this node.
     */
    int leading() {
        return isOn.getAsBoolean() && lagging.size() <= LAGGING_MAX ? led.cardinality() : -1;
    }

    /**
     * The groups whose state machine on this node is too far behind to lead, as reported in
     * {@link NodeMessage.Heartbeat#lagging}; at most {@link #LAGGING_MAX} of them.
     */
    List<Integer> lagging() {
        return lagging.stream().limit(LAGGING_MAX).toList();
    }

    /** @param isElecting whether this node has elections to run, which will change how many groups each node leads */
    void onTick(boolean isElecting, long nowNanos) {
        if (!isOn.getAsBoolean()) {
            return;
        }
        if (isElecting || !inFlight.isEmpty() || !planned.isEmpty()) {
            roundNanos = nowNanos;
        }
        countSome();
        if (nowNanos - roundNanos >= node.timeoutNanos()) {
            roundNanos = nowNanos;
            plan(nowNanos);
        }
        if (!isElecting) {
            startTransfers();
        }
    }

    /** Looks at the groups that may have changed. If many are awake, they take turns. */
    private void countSome() {
        int period = Math.min(LOOK_TICKS_MAX, 1 + progress.size() / LOOKS_PER_TICK);
        long turn = ticks++ % period;
        watch.visit(number -> (progress.containsKey(number) && number % period != turn) || count(number));
    }

    /**
     * Records whether this node leads a group, and whether its state machine lags. Returns whether the group must be
     * looked at again.
     */
    private boolean count(int number) {
        HostedGroup group = groups.get(number);
        boolean isAwake = group != null && !group.isAsleep();
        EngineStatus status = group == null ? null : group.engine().status();
        led.set(number, status != null && status.leading());
        lagging.remove(number);
        boolean isBehind = status != null && status.applied() < status.decided();
        if (status == null || status.leader().isEmpty() || !(isAwake || isBehind)) {
            progress.remove(number);
            if (isBehind) {
                lagging.add(number);
            }
            return isAwake || isBehind;
        }
        Progress own = progress.computeIfAbsent(number, absent -> new Progress());
        if (status.applied() < goal(number, status) || (isBehind && status.applied() == own.behindAt)) {
            lagging.add(number);
        }
        own.behindAt = isBehind ? status.applied() : -1;
        return true;
    }

    /** The position that a member must have to count as caught up. */
    private long goal(int number, EngineStatus status) {
        Progress known = progress.get(number);
        return known == null
                ? status.decided()
                : known.watch.goalOfRecentLooks(status.decided(), node.control().nanoTime());
    }

    private Stream<HostedGroup> ledGroups() {
        return led.stream().mapToObj(groups::get).filter(Objects::nonNull);
    }

    private void plan(long nowNanos) {
        int leading = led.cardinality();
        failedNanos.values().removeIf(at -> nowNanos - at > RETRY_TIMEOUTS * node.timeoutNanos());
        List<PeerNode> peers = node.peers().all().stream()
                .filter(peer -> peer.isAlive()
                        && peer.leading() >= 0
                        && nowNanos - peer.changedNanos() > 2 * node.timeoutNanos())
                .sorted(Comparator.comparingInt(PeerNode::leading))
                .toList();
        Set<HostedGroup> taken = new HashSet<>();
        for (PeerNode peer : peers) {
            if (leading - taken.size() - peer.leading() < 2) {
                break;
            }
            int share = Math.max(1, (leading - peer.leading()) / (peers.size() + 1));
            // A transfer pauses a group's writes, so prefer sleeping groups.
            Stream.concat(ledGroups().filter(HostedGroup::isAsleep), ledGroups())
                    .filter(group -> !failedNanos.containsKey(group) && canTakeOver(peer, group) && taken.add(group))
                    .limit(share)
                    .forEach(group -> planned.add(new Transfer(group, peer.id())));
        }
    }

    /** Whether a peer is a voter whose replica is known to be open and up to date. */
    private boolean canTakeOver(PeerNode peer, HostedGroup group) {
        EngineStatus status = group.engine().status();
        if (!status.leading()
                || peer.lagsIn(group.number())
                || !status.membership().member(peer.id()).map(Member::isVoter).orElse(false)) {
            return false;
        }
        Optional<HostedReplica.Asleep> asleep = group.host().asleep();
        if (asleep.isPresent()) {
            return asleep.get().sinceNanos() - peer.changedNanos() > 0
                    && !asleep.get().unconfirmed().contains(peer.id());
        }
        long timeoutMillis = TimeUnit.NANOSECONDS.toMillis(node.timeoutNanos());
        return status.peers().stream()
                .anyMatch(each -> each.id().equals(peer.id())
                        && each.sinceContactMillis() >= 0
                        && each.sinceContactMillis() < timeoutMillis / 2
                        && each.matched() >= goal(group.number(), status));
    }

    private void startTransfers() {
        while (window.hasRoom() && !planned.isEmpty()) {
            Transfer next = planned.remove();
            PeerNode peer = node.peers().get(next.target);
            if (peer != null && peer.isAlive() && canTakeOver(peer, next.group)) {
                inFlight.add(next);
                window.add(new GroupTurn(next.group, node, () -> inFlight.contains(next)));
                next.group
                        .engine()
                        .transferLeadership(next.target)
                        .whenComplete((done, failure) -> node.control().loop(() -> onEnded(next, failure == null)));
            }
        }
    }

    private void onEnded(Transfer transfer, boolean hasSucceeded) {
        boolean wasInFlight = inFlight.remove(transfer);
        Invariant.check(wasInFlight, "a transfer of group %d ends, but none has started", transfer.group.number());
        if (!hasSucceeded) {
            failedNanos.put(transfer.group, node.control().nanoTime());
        }
    }
}
