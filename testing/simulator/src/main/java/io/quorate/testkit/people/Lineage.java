package io.quorate.testkit.people;

import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A history as the simulator sees it, without trusting the identity that the nodes give it: the commands that it has
 * applied, and the boots that have taken part.
 *
 * <p>Each new folder begins a lineage of its own. A lineage that has decided nothing dissolves into the first one that
 * its engine exchanges a message with.
 */
final class Lineage {

    /** The digest of the state after each command. */
    private final List<Long> digests;

    /** How many of the commands came from a backup. */
    private final int restored;

    /** The lineage of which this one is a clone, or this one. */
    private final Lineage original;

    private final Set<Long> undecided = new TreeSet<>();

    /** The latest boot of each node. It has several if rivals took part in different places. */
    private final List<Boot> latestBoots = new ArrayList<>();

    /** The changes of the members that were requested, and may have taken effect. */
    private final List<MembershipChange> openChanges = new ArrayList<>();

    /** The boots that have sent anything after the change of the engine. */
    private final Set<Integer> inNextGeneration = new TreeSet<>();

    private @Nullable Membership members;
    private @Nullable Lineage dissolvedInto;
    private int acknowledged;

    /** The highest epoch in which a write was acknowledged. */
    private long epoch;

    /** Whether a leader has used, or may have proposed, other quorums than majorities. */
    private boolean hasOtherQuorums;

    /** The number of the acknowledged commands, and the highest epoch of any. */
    record Acknowledged(int commands, long epoch) {
        static final Acknowledged NOTHING = new Acknowledged(0, 0);
    }

    private Lineage(List<Long> digests, @Nullable Lineage original) {
        this.digests = new ArrayList<>(digests);
        this.restored = digests.size();
        this.acknowledged = digests.size();
        this.original = original == null ? this : original;
    }

    static Lineage empty() {
        return new Lineage(List.of(), null);
    }

    /** The lineage of a folder that is restored from a backup of this one's first commands. */
    Lineage restoredAt(int commands) {
        return new Lineage(digests.subList(0, commands), null);
    }

    /** The lineage of copies that are made of all this one's folders at the same moment. */
    Lineage cloned() {
        Lineage clone = new Lineage(digests, original);
        clone.undecided.addAll(undecided);
        clone.latestBoots.addAll(latestBoots);
        clone.openChanges.addAll(openChanges);
        clone.members = members;
        clone.hasOtherQuorums = hasOtherQuorums;
        clone.acknowledged = acknowledged;
        return clone;
    }

    /** This lineage, or the one into which it has dissolved. */
    Lineage current() {
        return dissolvedInto == null ? this : dissolvedInto.current();
    }

    boolean isCloneOf(Lineage other) {
        return this != other && original == other.original;
    }

    boolean hasDecided() {
        return digests.size() > restored || original != this;
    }

    boolean isUnused() {
        return digests.isEmpty() && latestBoots.isEmpty();
    }

    /** Notes that engines of the two lineages exchange messages. */
    void meet(Lineage other) {
        if (other == this) {
            return;
        }
        if (canDissolveInto(other)) {
            dissolveInto(other);
        } else if (other.canDissolveInto(this)) {
            other.dissolveInto(this);
        }
    }

    private boolean canDissolveInto(Lineage other) {
        return !hasDecided() && (restored == 0 || digests.equals(other.digests.subList(0, other.restored)));
    }

    private void dissolveInto(Lineage other) {
        dissolvedInto = other;
        other.undecided.addAll(undecided);
        other.openChanges.addAll(openChanges);
        other.hasOtherQuorums |= hasOtherQuorums;
        latestBoots.forEach(other::add);
    }

    // ---- boots ----

    List<Boot> latestBoots(NodeId node) {
        return latestBoots.stream().filter(boot -> boot.node().equals(node)).toList();
    }

    /** Notes that a boot takes part, unless a later one or a rival does. */
    void admit(Boot boot) {
        if (latestBoots(boot.node()).stream().allMatch(boot::continues)) {
            add(boot);
        }
    }

    /** Makes a boot the only latest one of its node. */
    void supersede(Boot boot) {
        latestBoots.removeIf(known -> known.node().equals(boot.node()));
        latestBoots.add(boot);
    }

    void onHeardInNextGeneration(Boot boot) {
        inNextGeneration.add(boot.serial());
    }

    boolean hasHeardInNextGeneration(Boot boot) {
        return inNextGeneration.contains(boot.serial());
    }

    private void add(Boot boot) {
        if (latestBoots(boot.node()).stream().noneMatch(known -> known.continues(boot))) {
            latestBoots.removeIf(known -> known.node().equals(boot.node()) && boot.continues(known));
            latestBoots.add(boot);
        }
    }

    // ---- commands ----

    void onProposed(long command) {
        undecided.add(command);
    }

    /** Checks the command after the first {@code count}, and returns what is wrong with it. */
    Optional<String> onApplied(int count, long command, long digest) {
        if (count < digests.size()) {
            return digests.get(count) == digest
                    ? Optional.empty()
                    : Optional.of("applies another command than its history as number " + (count + 1));
        }
        if (!undecided.remove(command)) {
            return Optional.of("applies a command of another history, or one for the second time");
        }
        digests.add(digest);
        return Optional.empty();
    }

    /** Whether this lineage has had the state with this many commands and this digest. */
    boolean hasHad(int count, long digest) {
        return count == 0 || (count <= digests.size() && digests.get(count - 1) == digest);
    }

    /** The most commands that a client knows to be applied. */
    int acknowledged() {
        return acknowledged;
    }

    Acknowledged acknowledgedSoFar() {
        return new Acknowledged(acknowledged, epoch);
    }

    void onWrittenIn(long leaderEpoch) {
        epoch = Math.max(epoch, leaderEpoch);
    }

    void onAcknowledged(int count) {
        acknowledged = Math.max(acknowledged, count);
    }

    // ---- members ----

    /** The newest membership that is known to be in effect. */
    Optional<Membership> members() {
        return Optional.ofNullable(members);
    }

    /** Notes the membership of a leader; all but the first are known only from their changes. */
    void onLeader(Membership current) {
        if (members == null) {
            members = current;
        }
    }

    void onOtherQuorums() {
        hasOtherQuorums = true;
    }

    void onRequested(MembershipChange change) {
        openChanges.add(change);
    }

    void onChanged(Membership confirmed) {
        if (members == null || members.version() < confirmed.version()) {
            members = confirmed;
        }
        openChanges.removeIf(change -> change.expectedVersion() < confirmed.version());
    }

    /** Whether these nodes are a majority, and so a quorum, whichever changes have taken effect. */
    boolean isMajority(List<NodeId> nodes) {
        return members != null
                && !hasOtherQuorums
                && isMajority(nodes, members.members())
                && openChanges.stream().allMatch(change -> isMajority(nodes, change.members()));
    }

    private static boolean isMajority(List<NodeId> nodes, List<Member> members) {
        List<NodeId> voters = Membership.initial(members).voters();
        return 2 * voters.stream().filter(nodes::contains).count() > voters.size();
    }
}
