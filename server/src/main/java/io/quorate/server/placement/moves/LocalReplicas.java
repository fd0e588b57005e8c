package io.quorate.server.placement.moves;

import io.quorate.api.EngineStatus;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The replicas of one node, with their state machines. No method blocks. For each group, a {@link ReplicaMover} has at
 * most one call under way.
 */
public interface LocalReplicas {

    /** What a node has of a group. */
    enum Holding {
        NOTHING,
        /** A state or a log that can serve no more. It is kept until the group does without it. */
        REMAINS,
        /** A replica that does not run. */
        CLOSED,
        OPEN,
        /** The last replica of a group that has ended. It never runs again. */
        ENDED
    }

    Holding holding(int group);

    /** Empty unless the replica is open. */
    Optional<EngineStatus> status(int group);

    /** Stores a new group whose only member is this node. */
    CompletionStage<?> found(int group);

    /** Makes room for the state of a replica that is about to join. */
    CompletionStage<?> reserve(int group);

    CompletionStage<?> open(int group);

    /** Closes the replica, and durably makes it {@link Holding#ENDED}. */
    CompletionStage<?> end(int group);

    /** Closes the replica, and deletes its log and then its state, or puts them out of use. */
    CompletionStage<?> delete(int group);
}
