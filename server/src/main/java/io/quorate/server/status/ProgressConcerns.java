package io.quorate.server.status;

import io.quorate.admin.status.StatusNotes;
import io.quorate.kv.v1.StatusReply;
import io.quorate.runtime.group.Group;
import java.util.Set;

/**
 * Reports the group's concerns about its progress. For its other concerns, the server has parts that know more, such as
 * the free space of its disk.
 */
public final class ProgressConcerns implements StatusPart {
    private static final Set<String> KINDS = Set.of(
            ConcernKind.MEMBER_BEHIND.word(),
            ConcernKind.ENGINE_CHANGE.word(),
            ConcernKind.DISK_STALLED.word(),
            ConcernKind.STATE_MACHINE_STALLED.word());

    private final Group group;

    public ProgressConcerns(Group group) {
        this.group = group;
    }

    @Override
    public void addTo(StatusReply.Builder status) {
        group.concerns().stream()
                .filter(concern -> KINDS.contains(concern.kind()))
                .forEach(concern -> StatusNotes.concern(status, concern));
    }
}
