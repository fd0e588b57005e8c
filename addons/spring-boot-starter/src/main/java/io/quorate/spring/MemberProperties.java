package io.quorate.spring;

import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.TransportProvider;
import io.quorate.api.internal.TypedText;
import java.util.ArrayList;
import java.util.List;

/**
 * Parses the properties that list the members. Either all voters are plain addresses, which get IDs from 1 in order, or
 * all have the form {@code ID=address}.
 */
final class MemberProperties {

    private MemberProperties() {}

    static List<Member> parse(QuorateProperties properties, TransportProvider transport) {
        List<String> voters = properties.members();
        if (voters.isEmpty()) {
            throw PropertyChecks.invalid(
                    "members", "it is missing; list the addresses of all replicas, such as host1:7100");
        }
        boolean hasIds = voters.stream().anyMatch(voter -> voter.contains("="));
        List<Member> members = new ArrayList<>();
        for (String voter : voters) {
            String entry = hasIds ? voter : (members.size() + 1) + "=" + voter;
            members.add(PropertyChecks.parsed("members", () -> member(entry, Member.Role.VOTER, transport)));
        }
        for (String entry : properties.learners()) {
            members.add(PropertyChecks.parsed("learners", () -> member(entry, Member.Role.LEARNER, transport)));
        }
        return PropertyChecks.parsed("members", () -> Membership.initial(members))
                .members();
    }

    private static Member member(String entry, Member.Role role, TransportProvider transport) {
        String[] idAndAddress = TypedText.plain(entry).split("=", 2);
        if (idAndAddress.length < 2) {
            throw new IllegalArgumentException("'" + entry + "' needs its ID, as in 4=" + entry);
        }
        Member member = new Member(NodeId.parse(idAndAddress[0]), idAndAddress[1].strip(), "", role);
        transport.addressProblem(member.address()).ifPresent(problem -> {
            throw new IllegalArgumentException("the address of node " + member.id() + ": " + problem);
        });
        return member;
    }
}
