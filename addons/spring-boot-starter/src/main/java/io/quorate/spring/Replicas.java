package io.quorate.spring;

import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import java.util.Optional;

/** What the starter runs: one {@link Replica}, or a {@link ReplicaNode}. */
sealed interface Replicas {

    /** The replica of a group, if it is open here. A replica on its own is group 0. */
    Optional<Replica> group(int number);

    ReplicaHealth health();

    record One(Replica replica) implements Replicas {
        @Override
        public Optional<Replica> group(int number) {
            return Optional.of(replica).filter(any -> number == 0);
        }

        @Override
        public ReplicaHealth health() {
            return ReplicaHealth.of(replica);
        }
    }

    record Many(ReplicaNode node) implements Replicas {
        @Override
        public Optional<Replica> group(int number) {
            return node.replica(number);
        }

        @Override
        public ReplicaHealth health() {
            return ReplicaHealth.of(node);
        }
    }
}
