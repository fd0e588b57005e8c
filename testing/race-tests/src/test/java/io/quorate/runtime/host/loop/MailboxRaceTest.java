package io.quorate.runtime.host.loop;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.runtime.host.QueuedLanes;
import io.quorate.support.Burst;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

class MailboxRaceTest {

    @RaceTest(
            @Planted(
                    in = Mailbox.class,
                    right = "notifyAll(); } scheduled = !waiting.isEmpty() && !closed;",
                    wrong = "notifyAll(); } scheduled = false;"))
    void eachItemIsProcessedOnceAndInOrder() {
        explore(150, () -> {
            World world = new World();
            concurrently(
                    () -> {
                        world.mailbox.put(1);
                        world.mailbox.putLong(2);
                    },
                    () -> world.mailbox.putAndWork(3),
                    () -> {
                        world.mailbox.open();
                        world.lanes.settle();
                    });
            world.checkAllDone();
        });
    }

    @RaceTest(
            @Planted(
                    in = Mailbox.class,
                    right = "private void burstEnded() { synchronized (this) {",
                    wrong = "private void burstEnded() { {"))
    void burstHoldsUpNoOtherThread() {
        explore(300, () -> {
            World world = new World();
            world.mailbox.open();
            concurrently(
                    () -> Burst.run(() -> {
                        world.mailbox.put(1);
                        world.mailbox.put(2);
                    }),
                    () -> world.mailbox.putAndWork(3),
                    world.lanes::settle);
            world.checkAllDone();
        });
    }

    @RaceTest({
        @Planted(in = Mailbox.class, right = "notifyAll();", wrong = ""),
        @Planted(
                in = Mailbox.class,
                right = "List<T> batch; synchronized (this) { if (closed) { return; }",
                wrong = "List<T> batch; synchronized (this) {")
    })
    void closeAwaitsTheBatchAndReturnsTheRest() {
        explore(150, () -> {
            World world = new World();
            world.mailbox.open();
            List<Integer> accepted = new ArrayList<>();
            List<Integer> seen = new ArrayList<>();
            concurrently(
                    () -> {
                        if (world.mailbox.putAndWork(1)) {
                            accepted.add(1);
                        }
                        if (world.mailbox.put(2)) {
                            accepted.add(2);
                        }
                    },
                    world.lanes::settle,
                    () -> {
                        List<Integer> left = world.mailbox.close();
                        world.isClosed = true;
                        seen.addAll(world.done);
                        seen.addAll(left);
                    });
            world.lanes.settle();
            check(seen.equals(accepted), "an accepted item is processed, or returned");
        });
    }

    @RaceTest(@Planted(in = Mailbox.class, right = "endLinger(); if (scheduled) { return; }", wrong = "endLinger();"))
    void lingerEndsOnceAndKeepsTheOrder() {
        explore(300, () -> {
            World world = new World();
            world.mailbox.open();
            for (int i = 0; i < Linger.SCORE_NEEDED; i++) {
                world.mailbox.onResults(2, 1);
                world.mailbox.putProposal(0, 2);
            }
            world.lanes.settle();
            world.done.clear();
            world.mailbox.onResults(2, 1);
            world.mailbox.putProposal(1, 1);
            world.lanes.settle();
            check(world.done.isEmpty(), "the first proposal lingers");
            concurrently(
                    () -> world.mailbox.putProposal(2, 1),
                    () -> world.mailbox.putAndWork(3),
                    world.lanes.timers::runNext);
            world.checkAllDone();
        });
    }

    @RaceTest(
            @Planted(
                    in = Mailbox.class,
                    right = "if (postponedBy == null) { return; } postponedBy = null;",
                    wrong = "postponedBy = null;"))
    void burstsOfTwoThreadsTakeOverFromEachOther() {
        explore(300, () -> {
            World world = new World();
            world.mailbox.open();
            concurrently(
                    () -> Burst.run(() -> {
                        world.mailbox.putAndWork(1);
                        world.mailbox.putAndWork(2);
                    }),
                    () -> Burst.run(() -> world.mailbox.putAndWork(3)),
                    world.lanes::settle);
            world.checkAllDone();
        });
    }

    @RaceTest({
        @Planted(
                in = Mailbox.class,
                right = "boolean isIdle = isOpen && worker == null && !closed;",
                wrong = "boolean isIdle = isOpen && !closed;"),
        @Planted(
                in = Mailbox.class,
                right = "public synchronized boolean readIfIdle(",
                wrong = "public boolean readIfIdle(")
    })
    void aReaderSeesNoHalfOfABatch() {
        explore(100, () -> {
            AtomicInteger steps = new AtomicInteger();
            QueuedLanes lanes = new QueuedLanes();
            Mailbox<Integer> mailbox = new Mailbox<>(lanes, batch -> {
                steps.incrementAndGet();
                steps.incrementAndGet();
            });
            mailbox.open();
            concurrently(
                    () -> mailbox.putAndWork(1),
                    () -> mailbox.readIfIdle(() -> check(steps.get() != 1, "no batch is running")));
        });
    }

    private static final class World {
        final QueuedLanes lanes = new QueuedLanes();
        final List<Integer> done = new ArrayList<>();
        final Mailbox<Integer> mailbox = new Mailbox<>(lanes, this::work);
        volatile boolean isClosed;

        private void work(List<Integer> batch) {
            check(!isClosed, "no batch runs after the close");
            done.addAll(batch);
        }

        void checkAllDone() {
            lanes.settle();
            check(done.size() == 3 && done.containsAll(List.of(1, 2, 3)), "each item once");
            check(done.indexOf(1) < done.indexOf(2), "the items of a thread keep their order");
        }
    }
}
