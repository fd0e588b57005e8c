package io.quorate.runtime.support;

import io.quorate.api.Member;
import java.util.ArrayList;
import java.util.List;

/** A node that starts from a list of members which is older than its own membership. */
public final class Newcomer {

    private Newcomer() {}

    /**
     * The earlier members, and the node as a learner. It may have taken over the address of one of them. A membership
     * must not have an address twice, so the node's own is then marked, which is harmless because no node connects to
     * itself.
     */
    public static List<Member> among(List<Member> earlier, Member self) {
        boolean isTaken = earlier.stream().anyMatch(other -> other.address().equals(self.address()));
        String address = isTaken ? self.address() + "#" : self.address();
        List<Member> all = new ArrayList<>(earlier);
        all.add(new Member(self.id(), address, self.clientAddress(), Member.Role.LEARNER));
        return all;
    }
}
