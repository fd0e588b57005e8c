package io.quorate.testkit.people;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.testkit.sim.SimRandom;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Lists of members. Both clusters have the same addresses, each in a namespace of its own. */
final class Lists {

    private static final String HOST = "node-";

    private Lists() {}

    /** The voters 1 to {@code count}. */
    static List<Member> voters(int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(id -> member(NodeId.of(id), id, Member.Role.VOTER))
                .toList();
    }

    static List<Member> with(List<Member> members, NodeId node, Member.Role role) {
        return with(members, member(node, node.value(), role));
    }

    static List<Member> with(List<Member> members, Member member) {
        return Stream.concat(without(members, member.id()).stream(), Stream.of(member))
                .toList();
    }

    static List<Member> without(List<Member> members, NodeId node) {
        return members.stream().filter(member -> !member.id().equals(node)).toList();
    }

    static Member member(NodeId node, int host, Member.Role role) {
        return new Member(node, HOST + host, "", role);
    }

    /** The number of the host in a member's address. */
    static int hostOf(Member member) {
        return Integer.parseInt(
                member.address(), HOST.length(), member.address().length(), 10);
    }

    static <T> T any(List<T> choices, SimRandom random) {
        return choices.get(random.below(choices.size()));
    }
}
