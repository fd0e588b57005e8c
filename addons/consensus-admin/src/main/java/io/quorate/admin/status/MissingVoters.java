package io.quorate.admin.status;

import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.support.QuorumRule;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Counts the voters to which a node is connected, to explain why a group has no leader. */
final class MissingVoters {

    /** What an operator can do about missing voters. */
    static final String ADVICE = ": start the others; if they are lost for good, 'quorate cluster salvage' saves"
            + " what the remaining nodes have, for a new cluster";

    private MissingVoters() {}

    /**
     * A sentence with the number of running and of needed voters; empty if a leader is known, enough voters are up, or
     * the quorum is not a majority.
     */
    static Optional<String> of(String quorum, EngineStatus status, List<PeerLink> links) {
        boolean isMajority = quorum.isEmpty() || quorum.equals(QuorumRule.MAJORITY);
        if (status.leader().isPresent() || !isMajority) {
            return Optional.empty();
        }
        Set<NodeId> up = new HashSet<>(Set.of(status.node()));
        links.stream().filter(PeerLink::connected).map(PeerLink::peer).forEach(up::add);
        List<Member> voters =
                status.membership().members().stream().filter(Member::isVoter).toList();
        long votersUp = voters.stream().filter(voter -> up.contains(voter.id())).count();
        int needed = voters.size() / 2 + 1;
        return votersUp >= needed
                ? Optional.empty()
                : Optional.of(votersUp
                        + " of "
                        + voters.size()
                        + (votersUp == 1 ? " voters is up, " : " voters are up, ")
                        + needed
                        + " are needed");
    }
}
