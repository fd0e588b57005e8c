package io.quorate.raft.core;

import io.quorate.api.Beginning;
import io.quorate.api.Membership;
import java.util.List;
import java.util.Optional;

/** Creates the initial storage of a new group that starts from an existing state, such as a backup. */
public final class NewGroup {

    /** The term of the last log index that the new group's initial state covers. */
    private static final long TERM = 1;

    private NewGroup() {}

    /**
     * The initial content of each member's storage.
     *
     * @param position the log index up to which the existing state counts as applied; the log starts after it
     */
    public static Beginning behind(long position, Membership members) {
        Configuration initial = new Configuration(0, members.members(), List.of());
        HardState state = new HardState(TERM, Optional.empty(), 1);
        return new Beginning(
                new SnapshotHeader(TERM, initial).encode(),
                List.of(Records.hardState(state), Records.beginning(position, TERM)));
    }
}
