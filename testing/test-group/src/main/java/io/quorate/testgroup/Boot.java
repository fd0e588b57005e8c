package io.quorate.testgroup;

import io.quorate.api.AbstractTypedStateMachine;
import io.quorate.api.EngineStatus;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.TypedReplica;
import io.quorate.runtime.caller.CallerService;
import io.quorate.runtime.group.ApplicationGroup;

/** One replica from its start to its stop, with its state machine. */
record Boot<C, R, S extends AbstractTypedStateMachine<C, R>>(
        NodeId id, S state, Replica replica, CallerService callers) {

    TypedReplica<C, R> typed() {
        return replica.typed(state);
    }

    EngineStatus status() {
        return replica.engine().status();
    }

    ApplicationGroup group() {
        return ApplicationGroup.of(replica);
    }

    boolean isRunning() {
        return status().health() == EngineStatus.Health.RUNNING
                && replica.failure().isEmpty();
    }
}
