package io.quorate.runtime.session;

import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Decides which members a {@link CodecCheck} waits for: those that run another version of the state machine than this
 * replica, or may do so, unless they are down. Loop lane only, except for {@link #mayExist}.
 *
 * <p>A member is down if it is not connected, or has not answered requests for its announcement for a while. One that
 * answers those is waited for, however long its codec takes.
 */
final class OtherVersions {

    /** The longest time between two calls of {@link #ask} while a member is silent. */
    static final long ASK_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(500);

    /** How long a member may be silent, and how long connections may take after the start. */
    private static final long ANSWER_NANOS = TimeUnit.SECONDS.toNanos(2);

    /**
     * What some commands still need.
     *
     * @param reachable the members that can check them, by version
     * @param isWaiting whether a member has yet to check them, to connect, or to tell its version
     * @param lacksMajority whether members are left out although this replica reaches no majority without them, so that
     *     it may be the one that is cut off
     */
    record Needs(SortedMap<Integer, List<NodeId>> reachable, boolean isWaiting, boolean lacksMajority) {}

    private final PeerClocks clocks;
    private final Announcements announcements;
    private final Supplier<VersionTable> table;
    private final long startNanos;

    /** Since when each member that is waited for has not been heard. */
    private final Map<NodeId, Long> silentSinceNanos = new HashMap<>();

    private long askedNanos;

    /** Whether a member that was not heard since the start may have an older version. */
    private volatile boolean isInDoubt;

    OtherVersions(PeerClocks clocks, Supplier<VersionTable> table, long nowNanos) {
        this.clocks = clocks;
        this.announcements = clocks.announcements();
        this.table = table;
        this.startNanos = nowNanos;
        this.isInDoubt = announcements.ownVersion() > 0;
    }

    /** Whether commands need a check. Any thread may ask. */
    boolean mayExist() {
        return isInDoubt || announcements.hasOtherDecoder();
    }

    /** @param checked the versions that have checked the commands already */
    Needs needs(EngineStatus status, Set<Integer> checked, long nowNanos) {
        Membership members = status.membership();
        List<NodeId> connected = clocks.connected();
        SortedMap<Integer, List<NodeId>> reachable = new TreeMap<>();
        boolean isWaiting = false;
        List<NodeId> leftOut = new ArrayList<>();
        for (Member member : members.members()) {
            NodeId id = member.id();
            OptionalInt heard = heardVersionOf(id);
            int version = heard.orElse(table.get().versionOf(id));
            boolean isDue = isOther(version) && !checked.contains(version);
            if (heard.isPresent() ? !(isDue && announcements.decodes(id)) : !isInDoubt) {
                continue;
            }
            if (connected.contains(id) && !isSilent(id, nowNanos)) {
                isWaiting = true;
                if (heard.isPresent()) {
                    reachable.computeIfAbsent(version, any -> new ArrayList<>()).add(id);
                }
            } else if (isDue && isStarting(nowNanos)) {
                isWaiting = true;
            } else {
                leftOut.add(id);
            }
        }
        long votersUp = members.members().stream()
                .filter(Member::isVoter)
                .map(Member::id)
                .filter(id -> id.equals(status.node()) || connected.contains(id))
                .filter(id -> !leftOut.contains(id))
                .count();
        boolean lacksMajority =
                !leftOut.isEmpty() && 2 * votersUp <= members.voters().size();
        return new Needs(reachable, isWaiting, lacksMajority || !members.contains(status.node()));
    }

    private OptionalInt heardVersionOf(NodeId member) {
        return announcements.versionOf(member, Long.MAX_VALUE);
    }

    /** A member that lacks a version in use stops anyway. */
    private boolean isOther(int version) {
        return version != announcements.ownVersion() && version >= table.get().inUse();
    }

    private boolean isStarting(long nowNanos) {
        return nowNanos - startNanos < ANSWER_NANOS;
    }

    private boolean isSilent(NodeId member, long nowNanos) {
        return nowNanos - silentSinceNanos.computeIfAbsent(member, any -> nowNanos) >= ANSWER_NANOS;
    }

    /**
     * Asks the members for their announcements, and takes note of those that have answered.
     *
     * @return whether one is silent. It must be asked again soon, also without commands, so that it is not left out
     *     once it is back
     */
    boolean ask(Membership members, long nowNanos) {
        for (NodeId member : List.copyOf(silentSinceNanos.keySet())) {
            long since = silentSinceNanos.getOrDefault(member, nowNanos);
            // A pause of this process is not the member's silence.
            boolean wasPaused = nowNanos - askedNanos > 2 * ASK_NANOS_MAX && askedNanos - since < ANSWER_NANOS;
            if (wasPaused
                    || announcements.versionOf(member, nowNanos - since).isPresent()
                    || !members.contains(member)
                    || !clocks.connected().contains(member)) {
                silentSinceNanos.remove(member);
            }
        }
        askedNanos = nowNanos;
        clocks.ask(members, nowNanos);
        return !silentSinceNanos.isEmpty();
    }

    /**
     * Called when commands have passed. From then on, the table is believed if it has this replica's version for a
     * member that is down: that one announces itself when it starts.
     */
    void onPassed(Membership members, long nowNanos) {
        isInDoubt = isInDoubt
                && members.members().stream()
                        .map(Member::id)
                        .filter(id -> heardVersionOf(id).isEmpty())
                        .anyMatch(id ->
                                isStarting(nowNanos) || isOther(table.get().versionOf(id)));
    }
}
