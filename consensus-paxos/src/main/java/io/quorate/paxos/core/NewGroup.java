package io.quorate.paxos.core;

import io.quorate.api.Beginning;
import io.quorate.api.Membership;
import java.util.List;

/** Creates the initial storage of a new group that starts from an existing state, such as a backup. */
public final class NewGroup {

    private NewGroup() {}

    /**
     * The initial content of each member's storage.
     *
     * @param position the last slot that counts as applied in the existing state; the log starts after it
     * @param quorum the kind of quorums, see {@link Quorums#of}
     */
    public static Beginning behind(long position, Membership members, String quorum) {
        Quorums quorums = Quorums.of(quorum, members.voters());
        Configuration initial = new Configuration(Membership.initial(members.members()), 0, quorums);
        return new Beginning(
                new Configurations(initial).header(position),
                List.of(Records.checkpoint(Ballot.NONE, position, position)));
    }
}
