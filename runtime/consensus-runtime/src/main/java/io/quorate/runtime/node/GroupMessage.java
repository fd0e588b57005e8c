package io.quorate.runtime.node;

import io.quorate.api.ClusterId;
import io.quorate.api.Envelope;
import io.quorate.api.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * A {@link GroupFrame} with the fields that it takes from its envelope, whether it has that envelope to itself or
 * shares it in a {@link Bundle}.
 *
 * @param target the one of the {@link ReservedGroups} that names its listener in the group
 */
record GroupMessage(int target, int generation, int kind, GroupFrame frame) {

    Envelope toEnvelope(ClusterId cluster, NodeId from, NodeId to) {
        return new Envelope(cluster, target, generation, from, to, kind, frame.encode());
    }

    /** Returns null if the payload is too short. */
    static @Nullable GroupMessage of(Envelope envelope) {
        GroupFrame frame = GroupFrame.decode(envelope.payload());
        return frame == null ? null : new GroupMessage(envelope.group(), envelope.generation(), envelope.kind(), frame);
    }
}
