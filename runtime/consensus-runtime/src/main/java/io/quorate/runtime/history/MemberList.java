package io.quorate.runtime.history;

import io.quorate.api.HistoryStatus.Kind;
import io.quorate.api.HistoryStatus.Problem;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.runtime.history.History.Origin;
import io.quorate.runtime.support.Newcomer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The members that a node was started with, compared with those that its group has had. */
final class MemberList {

    private final NodeId self;
    private final Membership listed;
    private final Membership initial;
    private final GroupSettings settings;

    /** Whether the storage had a history at the start, which the list can contradict. */
    private final boolean wasFounded;

    MemberList(NodeId self, List<Member> members, GroupSettings settings, HistoryRecord stored) {
        this.settings = settings;
        this.self = self;
        this.listed = Membership.initial(members);
        Optional<History> group = stored.history().filter(history -> history.origin() != Origin.SHARED);
        this.wasFounded = group.isPresent();
        this.initial = group.filter(history -> !history.voters().equals(listed.voters()))
                .filter(history -> !isForListedVoters(history, stored))
                .map(history -> withListedAddresses(history.founders()))
                .orElse(listed);
    }

    /** Whether the settings were edited to suit a later membership. Their quorums may then not fit the founders. */
    private boolean isForListedVoters(History history, HistoryRecord stored) {
        return settings.contradict(history.settings()) && stored.lists().contains(listed.voters());
    }

    /**
     * An inherited history with the initial members that the engine has stored, if it has kept those in place of the
     * ones that it was given.
     */
    History corrected(History history, Membership current) {
        boolean hasOwn = current.version() == 0 && !current.voters().equals(initial.voters());
        return history.origin() == Origin.INHERITED && hasOwn ? history.withFounders(current.members()) : history;
    }

    /** The founders at their present addresses, and this node as a learner if it is not one. */
    private Membership withListedAddresses(List<Member> founders) {
        List<Member> members = new ArrayList<>(founders);
        for (int i = 0; i < members.size(); i++) {
            Member founder = members.get(i);
            Member now = listed.member(founder.id()).orElse(founder);
            if (isFree(now.address(), founder.id(), members)) {
                members.set(i, new Member(now.id(), now.address(), now.clientAddress(), founder.role()));
            }
        }
        boolean isFounder = founders.stream().anyMatch(founder -> founder.id().equals(self));
        return Membership.initial(isFounder ? members : Newcomer.among(members, own()));
    }

    private static boolean isFree(String address, NodeId node, List<Member> members) {
        return members.stream()
                .noneMatch(
                        other -> other.address().equals(address) && !other.id().equals(node));
    }

    Membership listed() {
        return listed;
    }

    Member own() {
        return listed.member(self).orElseThrow();
    }

    /**
     * The initial members for the engine. Once the storage has a history, these are its founders whatever the list
     * says, since an edited list would change the quorums on this node alone.
     */
    Membership initial() {
        return initial;
    }

    /**
     * The peers to connect to, given those that the engine wants. If the engine was given the founders in place of the
     * list, it would otherwise call removed founders for ever, and miss a listed member that was added while this node
     * was down.
     */
    List<Member> peers(List<Member> wanted, Membership current) {
        if (initial.equals(listed)) {
            return wanted;
        }
        List<Member> peers = new ArrayList<>(wanted);
        peers.removeIf(
                peer -> initial.contains(peer.id()) && !listed.contains(peer.id()) && !current.contains(peer.id()));
        for (Member member : listed.members()) {
            if (peers.stream().noneMatch(peer -> peer.id().equals(member.id()))
                    && isFree(member.address(), member.id(), peers)) {
                peers.add(member);
            }
        }
        return peers;
    }

    /** See {@link Hello.Belongs#isMisled}. */
    boolean isMisled(History history, Membership current) {
        return hasOtherVoters(history, current) || hasOtherSettings(history, current);
    }

    private boolean hasOtherSettings(History history, Membership current) {
        return current.version() == 0 && settings.contradict(history.settings());
    }

    private boolean hasOtherVoters(History history, Membership current) {
        return history.origin() != Origin.SHARED
                && current.version() == 0
                && (history.origin() == Origin.FOUNDED || current.voters().contains(self))
                && !current.voters().equals(history.voters());
    }

    /** The problem with a list that fits no membership which the group is known to have had. */
    Optional<Problem> problem(HistoryRecord record, Membership current) {
        History history = record.history().orElseThrow();
        if (hasOtherSettings(history, current)) {
            String text = "node %s is started with the setting %s, but its group began with %s";
            return Optional.of(
                    new Problem(Kind.FOUNDERS_DIFFER, self, text.formatted(self, settings, history.settings())));
        }
        if (wasFounded
                && history.origin() == Origin.INHERITED
                && current.version() == 0
                && !history.unmetVoters().isEmpty()
                && listed.voters().equals(history.voters())) {
            String text = "node %s has never met the voters %s, and cannot tell whether its group began with them";
            return Optional.of(new Problem(Kind.MEMBER_LIST, self, text.formatted(self, history.unmetVoters())));
        }
        if (wasFounded
                && listed.voters().equals(List.of(self))
                && current.voters().size() > 1) {
            String text =
                    "node %s is started with the voters %s, but its group has %s; without its data, it could bootstrap a second group";
            return Optional.of(
                    new Problem(Kind.MEMBER_LIST, self, text.formatted(self, listed.voters(), current.voters())));
        }
        if (!hasOtherVoters(history, current) && (!wasFounded || fits(record, current))) {
            return Optional.empty();
        }
        return Optional.of(new Problem(
                Kind.MEMBER_LIST,
                self,
                "node %s is started with the voters %s, but its group has %s"
                        .formatted(
                                self, listed.voters(), current.version() == 0 ? history.voters() : current.voters())));
    }

    private boolean fits(HistoryRecord record, Membership current) {
        History history = record.history().orElseThrow();
        List<List<NodeId>> known = new ArrayList<>(record.lists());
        known.add(current.voters());
        known.add(ids(current));
        // The founders of an inherited history are only the list at its upgrade.
        if (history.origin() == Origin.FOUNDED || history.unmetVoters().isEmpty()) {
            known.add(history.voters());
        }
        return known.contains(listed.voters()) || known.contains(ids(listed));
    }

    static List<NodeId> ids(Membership members) {
        return members.members().stream().map(Member::id).toList();
    }
}
