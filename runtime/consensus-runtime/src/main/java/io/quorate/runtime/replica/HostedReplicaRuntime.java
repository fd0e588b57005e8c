package io.quorate.runtime.replica;

import io.quorate.api.ElectionBuilder;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaBuilder;
import io.quorate.api.ReplicaNodeBuilder;
import io.quorate.api.ReplicaRuntime;
import io.quorate.api.StateMachine;
import io.quorate.runtime.session.ManualClock;
import java.nio.file.Path;
import java.util.List;

/** The {@link ReplicaRuntime} on real threads, clocks and files. */
public final class HostedReplicaRuntime implements ReplicaRuntime {

    /** The default length of a node's queue for one peer, which holds the messages of all groups. */
    public static final int NODE_QUEUE_ENVELOPES = 1 << 16;

    /** For {@link java.util.ServiceLoader}. */
    public HostedReplicaRuntime() {}

    @Override
    public ReplicaBuilder replica(NodeId self, List<Member> members, Path folder, StateMachine state) {
        return new ReplicaChoices(self, members, folder, state);
    }

    /** As {@link Replica#builder}, for a replica in a test. All replicas of its group must have the same clock. */
    public static ReplicaBuilder replica(
            NodeId self, List<Member> members, Path folder, StateMachine state, ManualClock clock) {
        return new ReplicaChoices(self, members, folder, state).clock(clock);
    }

    @Override
    public ReplicaNodeBuilder node(NodeId self, List<Member> nodes, Path folder) {
        return new NodeChoices(self, nodes, folder);
    }

    @Override
    public ElectionBuilder election(ReplicaBuilder own) {
        return new ElectionChoices(own);
    }

    @Override
    public ElectionBuilder election(Replica given) {
        return new ElectionChoices((RunningReplica) given);
    }
}
