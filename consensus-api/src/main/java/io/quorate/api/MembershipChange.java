package io.quorate.api;

import java.util.List;

/**
 * A request to replace the members, valid only while the membership has the version that it names.
 *
 * @param expectedVersion the version that this change is based on; if the members have changed since, the change is
 *     refused with {@link ConsensusError.StaleMembership} and nothing happens
 * @param members all members after the change
 * @param forced whether to remove voters even if too many of the remaining ones are down for the group to continue;
 *     otherwise such a change is refused
 */
public record MembershipChange(long expectedVersion, List<Member> members, boolean forced) {
    public MembershipChange {
        members = new Membership(expectedVersion, members).members();
    }

    /** A change that is not forced. */
    public MembershipChange(long expectedVersion, List<Member> members) {
        this(expectedVersion, members, false);
    }
}
