package io.quorate.runtime.replica;

import io.quorate.api.Concern;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.Echo;
import io.quorate.api.GroupAdmin;
import io.quorate.api.QueuedNetwork;
import io.quorate.api.Replicas;
import io.quorate.api.SubmitLimits;
import io.quorate.api.Transport;
import io.quorate.runtime.application.Callbacks;
import io.quorate.runtime.group.OpenGroup;
import io.quorate.runtime.host.QueuedLanes;
import io.quorate.runtime.session.ReplicaSessions;
import io.quorate.runtime.storage.Storages;
import java.util.List;

/** A group that has only an engine: its sessions and its transport never run. */
record IdleGroup(ConsensusEngine engine) implements OpenGroup {

    @Override
    public ReplicaSessions sessions() {
        return new ReplicaSessions(
                Replicas.context(Storages.inMemory(), new Echo()), SubmitLimits.DEFAULT, new QueuedLanes(), () -> 1);
    }

    @Override
    public Transport transport() {
        return new QueuedNetwork().transportOf(Replicas.ONE);
    }

    @Override
    public GroupAdmin admin() {
        throw new UnsupportedOperationException();
    }

    @Override
    public Callbacks startCallbacks() {
        return Callbacks.IN_PLACE;
    }

    @Override
    public List<Concern> concerns() {
        return List.of();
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
