package io.quorate.runtime.host;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.Echo;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineStatus;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.Replicas;
import io.quorate.api.Storage;
import io.quorate.api.Transport;
import io.quorate.mock.MockEngineProvider;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.storage.MemoryDisk;
import io.quorate.runtime.storage.Storages;
import io.quorate.runtime.storage.WalStorage;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;

/** On a node with many groups, whoever asks for a status or an explanation reads the core. */
class StatusBoardRaceTest {

    @RaceTest({
        @Planted(
                in = StatusBoard.class,
                right = "betweenBatches.test(this::pollIfRunning)",
                wrong = "((Predicate<Runnable>) task -> { task.run(); return true; }).test(this::pollIfRunning)"),
        @Planted(
                in = StatusBoard.class,
                right = "if (isOnDemand && !betweenBatches.test(this::explainIfRunning)) {",
                wrong = "explainIfRunning(); if (isOnDemand) {")
    })
    void theCoreIsReadOnlyBetweenBatches() {
        explore(40, () -> {
            QueuedLanes lanes = new QueuedLanes();
            try (Storage storage = WalStorage.open(
                            new MemoryDisk(), Storages.context("mock"), lanes.background, new UUID(1, 1));
                    ConsensusEngine engine = hosted(storage, lanes)) {
                engine.start();
                lanes.settle();
                engine.propose(Bytes.EMPTY);
                lanes.settle();
                long next = engine.status().decided() + 1;
                lanes.skipTo(2_000_000);
                engine.propose(Bytes.EMPTY);
                concurrently(lanes::settle, () -> {
                    EngineStatus first = engine.status();
                    engine.explain();
                    EngineStatus second = engine.status();
                    check(
                            first.applied() <= second.applied() && first.decided() <= second.decided(),
                            "no position goes back");
                    check(second.applied() <= second.decided(), "only decided commands are applied");
                });
                EngineStatus last = engine.status();
                check(last.applied() == next && last.decided() == next, "the positions are new");
            }
        });
    }

    private static ConsensusEngine hosted(Storage storage, Lanes lanes) {
        EngineContext alone = Replicas.context(storage, new Echo());
        return new MockEngineProvider()
                .create(new EngineContext(
                        alone.cluster(),
                        0,
                        0,
                        alone.self(),
                        Replicas.ALONE,
                        alone.transport(),
                        storage,
                        alone.stateMachine(),
                        alone.limits(),
                        alone.settings(),
                        1,
                        Optional.of(new Host(lanes, new NodeBudget(Long.MAX_VALUE)))));
    }

    private record Host(Lanes lanes, NodeBudget budget) implements GroupHost {
        @Override
        public Lanes blockingLanes() {
            return lanes;
        }

        @Override
        public boolean attach(int generation, HostedReplica replica) {
            return false;
        }

        @Override
        public void onAwake() {}

        @Override
        public void whenAwake(Runnable task) {
            task.run();
        }

        @Override
        public void releaseFollowers(List<NodeId> followers) {}

        @Override
        public void onLeading(HostedReplica replica) {}

        @Override
        public void onNotLeading(HostedReplica replica) {}

        @Override
        public long heartbeatNanos() {
            return Long.MAX_VALUE;
        }

        @Override
        public boolean vouchesFor(NodeId peer, long sinceNanos) {
            return false;
        }

        @Override
        public boolean isBack(NodeId peer, long sinceNanos) {
            return false;
        }

        @Override
        public OptionalLong clockOf(NodeId peer, long sinceNanos) {
            return OptionalLong.empty();
        }

        @Override
        public List<PeerLink> recentLinks(Transport ofGroup) {
            return ofGroup.links();
        }

        @Override
        public long silentNanos(NodeId leader, long sinceNanos) {
            return 0;
        }

        @Override
        public boolean isAlive(NodeId node) {
            return true;
        }

        @Override
        public boolean isPreferred(List<NodeId> voters) {
            return true;
        }

        @Override
        public boolean isNew() {
            return true;
        }

        @Override
        public long joinedAt() {
            return 0;
        }
    }
}
