package io.quorate.api;

import java.nio.file.Path;
import java.util.List;

/**
 * Creates the builders of replicas, nodes and elections. The module {@code consensus-runtime} implements it, and each
 * of Quorate's engines brings that module. Internal.
 *
 * @hidden
 */
public interface ReplicaRuntime {

    /**
     * Finds the runtime.
     *
     * @throws ConsensusException with {@link ConsensusError.Invalid} if its module is missing
     */
    static ReplicaRuntime find() {
        String missing =
                "a replica needs the module io.quorate:consensus-runtime; add it to the class path, or an engine such as consensus-raft, which brings it";
        return Providers.services(ReplicaRuntime.class)
                .findFirst()
                .orElseThrow(new ConsensusError.Invalid(missing)::asException);
    }

    /** As {@link Replica#builder}. */
    ReplicaBuilder replica(NodeId self, List<Member> members, Path folder, StateMachine state);

    /** As {@link ReplicaNode#builder}. */
    ReplicaNodeBuilder node(NodeId self, List<Member> nodes, Path folder);

    /** For an election that starts a replica of its own. */
    ElectionBuilder election(ReplicaBuilder own);

    /** For an election on a replica that runs. */
    ElectionBuilder election(Replica given);
}
