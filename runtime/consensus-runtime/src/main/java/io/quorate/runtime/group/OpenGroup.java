package io.quorate.runtime.group;

import io.quorate.api.Concern;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.GroupAdmin;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.api.Transport;
import io.quorate.runtime.application.Callbacks;
import io.quorate.runtime.session.ReplicaSessions;
import java.util.List;
import java.util.function.LongConsumer;

/** A running replica: one on its own, or an open group of a {@link ReplicaNode}. */
public interface OpenGroup extends AutoCloseable {
    ConsensusEngine engine();

    ReplicaSessions sessions();

    /** The transport as the group sees it. */
    Transport transport();

    /** As {@link Replica#admin}. */
    GroupAdmin admin();

    /** Hands the group to an application, and returns where that one's code runs from now on. */
    Callbacks startCallbacks();

    /** As {@link Replica#concerns}. */
    List<Concern> concerns();

    /** As {@link Replica#timeSyncs}. */
    default void timeSyncs(LongConsumer listener) {}

    boolean isAsleep();

    /** Whether the replica has joined the group, and has yet to catch up. */
    boolean isJoining();

    /** Stops the replica. Its data stays. */
    @Override
    void close();
}
