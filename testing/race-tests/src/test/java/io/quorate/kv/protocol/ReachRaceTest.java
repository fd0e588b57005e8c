package io.quorate.kv.protocol;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.kv.fake.Answers;
import io.quorate.kv.fake.FakeConnection;
import io.quorate.kv.fake.ManualLoop;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

class ReachRaceTest {

    @RaceTest(
            @Planted(
                    in = Reach.class,
                    right = "if (!lost || probing) { return; } probing = true; }",
                    wrong = "if (!lost || probing) { return; } }"))
    void oneProbeRunsWhileTheNodeIsLost() {
        explore(40, () -> {
            AtomicInteger pings = new AtomicInteger();
            Reach reach = new Reach(
                    new FakeConnection(ping -> {
                        pings.incrementAndGet();
                        return new CompletableFuture<>();
                    }),
                    probe -> {});
            concurrently(() -> reach.unanswered(false), () -> reach.unanswered(false), () -> reach.answered());
            check(pings.get() <= 1, "probes do not overlap");
            check(!reach.isLost() || pings.get() == 1, "a lost node is probed");
        });
    }

    @RaceTest(@Planted(in = Reach.class, right = "synchronized void close()", wrong = "void close()"))
    void probingEndsWithAnAnswerOrTheClose() {
        explore(40, () -> {
            Answers node = new Answers();
            ManualLoop timer = new ManualLoop();
            Reach reach = new Reach(new FakeConnection(ping -> node.later(KvMethod.PING::reply)), timer);
            reach.unanswered(false);
            concurrently(
                    () -> node.settle(timer), () -> reach.unanswered(false), () -> reach.close(), () -> reach.isLost());
            timer.runDue();
            check(node.mostOpen() == 1, "probes do not overlap");
        });
    }
}
