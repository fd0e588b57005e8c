package io.quorate.runtime.host;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.ArrayList;
import java.util.List;

class MailboxRaceTest {

    @RaceTest(
            @Planted(
                    in = Mailbox.class,
                    right = "notifyAll(); scheduled = !waiting.isEmpty() && !closed;",
                    wrong = "notifyAll(); scheduled = false;"))
    void eachItemIsProcessedOnce() {
        explore(
                100,
                () -> {
                    List<Integer> done = new ArrayList<>();
                    Mailbox<Integer> mailbox =
                            new Mailbox<>(new InlineLanes(), batch -> done.addAll(batch));
                    mailbox.open();
                    concurrently(() -> mailbox.put(1), () -> mailbox.putAndWork(2));
                    check(
                            done.size() == 2 && done.contains(1) && done.contains(2),
                            "each item is processed once");
                });
    }

    private static final class InlineLanes implements Lanes {
        @Override
        public void loop(Runnable task) {
            task.run();
        }

        @Override
        public void loopAfter(long delayNanos, Runnable task) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void apply(Runnable task) {
            task.run();
        }

        @Override
        public void background(Runnable task) {
            task.run();
        }

        @Override
        public long nanoTime() {
            return 0;
        }

        @Override
        public void close() {}
    }
}
