package io.quorate.runtime.generation;

import static io.quorate.api.Replicas.ONE;
import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Channel;
import io.quorate.api.Echo;
import io.quorate.api.QueuedNetwork;
import io.quorate.api.Replicas;
import io.quorate.api.Storage;
import io.quorate.api.Transport;
import io.quorate.mock.MockEngineProvider;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.runtime.host.QueuedLanes;
import io.quorate.runtime.storage.Storages;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

class GenerationsRaceTest {

    @RaceTest(@Planted(in = StartGate.class, right = "synchronized void open", wrong = "void open"))
    void tasksPassTheGateInOrder() {
        explore(30, () -> {
            QueuedLanes lanes = new QueuedLanes();
            StartGate gate = new StartGate(lanes);
            List<Integer> done = new ArrayList<>();
            gate.execute(() -> done.add(1));
            concurrently(gate::open, () -> gate.execute(() -> done.add(2)));
            lanes.settle();
            check(done.equals(List.of(1, 2)), "each once, and in order");
        });
    }

    @RaceTest(@Planted(in = GenerationRouter.class, right = "before.close();", wrong = ""))
    void anEngineGetsNothingAfterItHasStoppedListening() {
        explore(80, () -> {
            GenerationRouter router =
                    new GenerationRouter(new QueuedNetwork().transportOf(ONE), 0, List.of(), envelope -> {});
            Transport old = router.viewOf(generation(0));
            Transport next = router.viewOf(generation(1));
            AtomicBoolean hasStopped = new AtomicBoolean();
            AtomicInteger received = new AtomicInteger();
            old.listen(0, (channel, envelope) -> check(!hasStopped.get(), "it listens"));
            concurrently(
                    () -> {
                        router.onEnvelope(Channel.MESSAGES, Replicas.envelope(0, 0));
                        router.known();
                    },
                    () -> {
                        old.unlisten(0);
                        hasStopped.set(true);
                    },
                    () -> {
                        next.listen(0, (channel, envelope) -> received.incrementAndGet());
                        next.updatePeers(List.of());
                    });
            router.onEnvelope(Channel.MESSAGES, Replicas.envelope(1, 0));
            check(received.get() == 1, "the next one listens");
        });
    }

    @RaceTest(@Planted(in = SwitchableEngine.class, right = "results.add(outcome);", wrong = ""))
    void aChangeOfEngineEndsWhenTheEngineCloses() {
        explore(10, () -> {
            try (Storage storage = Storages.inMemory()) {
                Engines engines = new Engines(List.of(new MockEngineProvider()), name -> Map.of());
                SwitchableEngine engine =
                        SwitchableEngine.create(Replicas.context(storage, new Echo()), "mock", engines);
                AtomicReference<CompletionStage<?>> change = new AtomicReference<>();
                engine.start();
                concurrently(() -> change.set(engine.changeEngine(EngineChange.to("absent"))), engine::close);
                check(Replicas.isDone(change.get()), "it has an outcome");
            }
        });
    }

    private static Generation generation(int number) {
        return new Generation(number, "mock", Map.of(), Replicas.ALONE, 0, 0, 0, 0, "mock");
    }
}
