package io.quorate.runtime.host;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.Echo;
import io.quorate.api.EngineStatus;
import io.quorate.api.ReadMode;
import io.quorate.api.Replicas;
import io.quorate.api.Storage;
import io.quorate.mock.MockEngineProvider;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.runtime.storage.Storages;
import io.quorate.support.Burst;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

class ReplicaEngineRaceTest {

    @RaceTest(@Planted(in = CoreLoop.class, right = "left.forEach(this::refuse);", wrong = ""))
    void everyRequestEndsWhenTheEngineCloses() {
        explore(20, () -> {
            Echo state = new Echo();
            try (Storage storage = Storages.inMemory()) {
                ConsensusEngine engine = new MockEngineProvider().create(Replicas.context(storage, state));
                List<CompletionStage<?>> requests = new CopyOnWriteArrayList<>();
                AtomicInteger atClose = new AtomicInteger();
                engine.start();
                engine.propose(Bytes.EMPTY).toCompletableFuture().join();
                concurrently(
                        () -> {
                            requests.add(engine.propose(Bytes.EMPTY));
                            requests.add(engine.read(ReadMode.LINEARIZABLE));
                            engine.explain();
                        },
                        () -> Burst.run(() -> requests.add(engine.proposeAll(List.of(Bytes.EMPTY)))),
                        () -> {
                            engine.close();
                            atClose.set(state.batches.get());
                        });
                check(requests.stream().allMatch(Replicas::isDone), "each has an outcome");
                check(state.batches.get() == atClose.get(), "nothing is applied afterwards");
                check(engine.status().health() == EngineStatus.Health.CLOSED, "it stays closed");
            }
        });
    }
}
