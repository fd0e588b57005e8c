package io.quorate.runtime.replica;

import io.quorate.api.Transport;
import io.quorate.api.SubmitLimits;
import io.quorate.api.Replicas;
import io.quorate.api.ReplicaRuntime;
import io.quorate.api.QueuedNetwork;
import io.quorate.api.Echo;
import io.quorate.api.ConsensusEngine;
import io.quorate.runtime.host.QueuedLanes;
import io.quorate.runtime.session.ReplicaSessions;
import io.quorate.runtime.storage.Storages;

/** A group that has only an engine: its sessions and its transport never run. */
record IdleGroup(ConsensusEngine engine) implements ReplicaRuntime.Group {

    @Override
    public ReplicaRuntime.Sessions sessions() {
        return new ReplicaSessions(
                Replicas.context(Storages.inMemory(), new Echo()),
                SubmitLimits.DEFAULT,
                new QueuedLanes(),
                () -> 1);
    }

    @Override
    public Transport transport() {
        return new QueuedNetwork().transportOf(Replicas.ONE);
    }

    @Override
    public boolean isAsleep() {
        return false;
    }

    @Override
    public boolean isJoining() {
        return false;
    }

    @Override
    public void close() {}
}
