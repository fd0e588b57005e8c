package io.quorate.server.frontend;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import java.util.function.Function;

/**
 * The addresses at which the members serve one client protocol. An unknown address is the empty string.
 *
 * @param lookup returns the address of a member
 */
public record MemberAddresses(ConsensusEngine engine, Function<Member, String> lookup) {
    String of(Member member) {
        return lookup.apply(member);
    }

    String of(int node) {
        return engine.status().membership().member(NodeId.of(node)).map(lookup).orElse("");
    }
}
