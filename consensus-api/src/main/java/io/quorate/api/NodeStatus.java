package io.quorate.api;

import java.util.Optional;

/**
 * The status of a {@link ReplicaNode}. Its numbers are not read atomically together.
 *
 * @param groups the groups that it stores
 * @param open those of them that are open
 * @param leading the open groups that it leads
 * @param leaderless the open groups whose leader it does not know
 * @param asleep the open groups that are paused because they are idle
 * @param failed the open groups that have stopped after an error
 * @param requestBytes the part of {@link NodeLimits#requestBytesMax} in use
 * @param logBytes the size of the log's segments
 * @param logSyncs the syncs of the log since it was created
 * @param failure why the whole node has stopped; only a restart recovers from such a failure
 * @param stalled the open groups whose state machine makes no progress; see {@link EngineEvent.Kind#APPLY_STALLED}
 */
public record NodeStatus(
        int groups,
        int open,
        int leading,
        int leaderless,
        int asleep,
        int failed,
        long requestBytes,
        long logBytes,
        long logSyncs,
        Optional<ConsensusError> failure,
        int stalled) {}
