package io.quorate.api;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The {@linkplain VersionedStateMachine#stateMachineVersion versions} of a group's state machines, as far as one
 * replica knows them.
 *
 * @param members the version that each present member has last announced, even if it is down now; 0 if it declares
 *     none, or was never heard
 * @param inUse see {@link GroupContext#versionInUse}; members below it cannot run
 */
public record MemberVersions(SortedMap<NodeId, Integer> members, int inUse) {

    public MemberVersions {
        members = Collections.unmodifiableSortedMap(new TreeMap<>(members));
    }

    /** Whether every member has this version or a later one; false if no member is known yet. */
    public boolean allHave(int version) {
        return !members.isEmpty() && lacking(version).isEmpty();
    }

    /** The members that are below this version, in the order of their IDs. */
    public List<NodeId> lacking(int version) {
        return members.keySet().stream()
                .filter(member -> members.getOrDefault(member, 0) < version)
                .toList();
    }
}
