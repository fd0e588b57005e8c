package io.quorate.api;

import java.util.List;
import java.util.stream.IntStream;

/**
 * A node in the membership.
 *
 * @param id its ID, which is never reused
 * @param address where its transport listens, in the transport's own notation ({@code host:port})
 * @param clientAddress where clients reach it; empty if it serves no clients
 * @param role whether it votes
 */
public record Member(NodeId id, String address, String clientAddress, Role role) {

    /** Whether a member counts in quorums. */
    public enum Role {
        /** Counts in quorums. */
        VOTER,
        /** Receives every decision, but counts in no quorum. */
        LEARNER
    }

    public Member {
        if (address.isBlank()) {
            throw new IllegalArgumentException("member " + id + " has no address");
        }
    }

    /** A voter without a client address. */
    public static Member voter(NodeId id, String address) {
        return new Member(id, address, "", Role.VOTER);
    }

    /** Voters at these addresses, without client addresses; their IDs count from 1. */
    public static List<Member> voters(String... addresses) {
        return IntStream.rangeClosed(1, addresses.length)
                .mapToObj(id -> voter(NodeId.of(id), addresses[id - 1]))
                .toList();
    }

    public boolean isVoter() {
        return role == Role.VOTER;
    }
}
