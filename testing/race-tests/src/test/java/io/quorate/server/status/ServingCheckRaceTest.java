package io.quorate.server.status;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineStatus;
import io.quorate.api.QueuedNetwork;
import io.quorate.api.Replicas;
import io.quorate.kv.fake.ManualLoop;
import io.quorate.kv.protocol.ServingState;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.races.Schedules.Action;
import io.quorate.server.thread.ScopedScheduler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

class ServingCheckRaceTest {

    private static final long MINUTE_MILLIS = 60_000;

    @RaceTest(
            @Planted(
                    in = ServingCheck.class,
                    right = "servedNanos = now; wasIdle = false;",
                    wrong = "wasIdle = false; servedNanos = now;"))
    void allChecksGiveAnIdleNamespaceTimeToElect() {
        explore(40, () -> {
            ManualLoop node = new ManualLoop();
            ScopedScheduler scheduler = new ScopedScheduler(node, node);
            scheduler.follow(() -> true);
            AtomicBoolean leads = new AtomicBoolean(true);
            ServingCheck serving = new ServingCheck(
                    engine(leads),
                    () -> Duration.ofSeconds(5),
                    new QueuedNetwork().transportOf(Replicas.ONE),
                    scheduler);
            node.advance(MINUTE_MILLIS);
            check(serving.state() == ServingState.SERVING, "the leader serves");
            node.advance(MINUTE_MILLIS);
            leads.set(false);
            Action asker = () -> check(serving.state() == ServingState.ELECTING, "the election has only begun");
            concurrently(asker, asker);
        });
    }

    /** An engine that has nothing but a status. */
    private static ConsensusEngine engine(AtomicBoolean leads) {
        return (ConsensusEngine) Proxy.newProxyInstance(
                ConsensusEngine.class.getClassLoader(),
                new Class<?>[] {ConsensusEngine.class},
                (engine, method, arguments) -> status(leads.get()));
    }

    private static EngineStatus status(boolean leads) {
        return new EngineStatus(
                Replicas.ONE,
                "",
                EngineStatus.Health.RUNNING,
                "",
                leads,
                leads ? Optional.of(Replicas.ONE) : Optional.empty(),
                1,
                0,
                0,
                0,
                Replicas.ALONE,
                List.of(),
                Optional.empty());
    }
}
