package io.quorate.kv.resp.subscriber;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Bytes;
import io.quorate.kv.fake.ManualLoop;
import io.quorate.kv.resp.enrolment.EnrolledWriter;
import io.quorate.kv.resp.enrolment.Enrolment;
import io.quorate.kv.resp.program.pubsub.SubscriptionKind;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

class SubscriberCountsRaceTest {
    private static final Bytes CHANNEL = Bytes.utf8("news");

    @RaceTest(@Planted(in = SubscriberCounts.class, right = "synchronized void onWritten(", wrong = "void onWritten("))
    void aWaitEndsOnlyWhenItsChangeIsStored() {
        explore(60, () -> {
            Roster roster = new Roster();
            SubscriberCounts counts = new SubscriberCounts(roster);
            counts.add(SubscriptionKind.CHANNEL, CHANNEL, 1);
            AtomicReference<CompletableFuture<Boolean>> isStored = new AtomicReference<>();
            concurrently(
                    () -> {
                        counts.add(SubscriptionKind.CHANNEL, CHANNEL, 1);
                        CompletableFuture<?> wait = counts.isChanging()
                                ? counts.whenStored(SubscriptionKind.CHANNEL, CHANNEL)
                                : CompletableFuture.completedFuture(true);
                        isStored.set(wait.thenApply(done -> roster.stored == 2));
                    },
                    () -> roster.loop.runDue(),
                    () -> counts.whenStored());
            roster.loop.runDue();
            check(isStored.get().getNow(false) && !counts.isChanging(), "the wait ends, and not early");
        });
    }

    @RaceTest(@Planted(in = SubscriberCounts.class, right = "synchronized void onDropped(", wrong = "void onDropped("))
    void aDroppedEnrolmentGetsItsNumbersAgain() {
        explore(20, () -> {
            Roster roster = new Roster();
            SubscriberCounts counts = new SubscriberCounts(roster);
            counts.add(SubscriptionKind.CHANNEL, CHANNEL, 2);
            roster.loop.runDue();
            roster.stored = 0;
            concurrently(() -> counts.add(SubscriptionKind.CHANNEL, CHANNEL, -1), () -> {
                counts.onDropped();
                counts.onCheck();
                roster.loop.runDue();
            });
            roster.loop.runDue();
            check(roster.stored == 1 && counts.whenStored().isDone(), "the last number is stored");
        });
    }

    private static final class Roster implements EnrolledWriter {
        final ManualLoop loop = new ManualLoop();
        volatile int stored;

        @Override
        public boolean isAvailable() {
            return true;
        }

        @Override
        public boolean isCutOff() {
            return false;
        }

        @Override
        public void execute(Runnable task) {
            loop.execute(task);
        }

        @Override
        public void write(Enrolment.Write write) {
            loop.execute(() -> {
                stored = Integer.parseInt(write.arguments().get(2).toUtf8());
                write.onReply().accept(Bytes.EMPTY);
            });
        }
    }
}
