package io.quorate.simulation.namespaces;

import io.quorate.api.EngineStatus;
import io.quorate.server.placement.moves.LocalReplicas;
import io.quorate.testkit.sim.SimHost;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.IntConsumer;

/** Tells the {@link GroupRules} what a node does to its replicas. */
record ObservedReplicas(NamespaceWorld world, SimHost host, LocalReplicas real, IntConsumer onOpened)
        implements LocalReplicas {
    @Override
    public Holding holding(int group) {
        return real.holding(group);
    }

    @Override
    public Optional<EngineStatus> status(int group) {
        return real.status(group);
    }

    @Override
    public CompletionStage<?> found(int group) {
        GroupRules rules = before("founds", group);
        return real.found(group).thenRun(() -> rules.onFounded(host.id()));
    }

    @Override
    public CompletionStage<?> reserve(int group) {
        world.folder(host.id()).reserved.add(group);
        return real.reserve(group);
    }

    @Override
    public CompletionStage<?> open(int group) {
        GroupRules rules = before("opens", group);
        if (world.folder(host.id()).reserved.remove(group)) {
            rules.onJoined(host.id());
            world.count("joins");
        }
        return real.open(group).thenRun(() -> onOpened.accept(group));
    }

    @Override
    public CompletionStage<?> end(int group) {
        before("ends", group).onEnded(host.id());
        world.count("ended groups");
        return real.end(group);
    }

    @Override
    public CompletionStage<?> delete(int group) {
        before("deletes", group).onReplicaDeleted(host.id());
        world.count("deleted replicas");
        return real.delete(group);
    }

    private GroupRules before(String what, int group) {
        host.log(what + " group " + group);
        world.observe();
        return world.rules(group);
    }
}
