package io.quorate.runtime.host.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.runtime.host.ThreadLanes;
import io.quorate.runtime.platform.Lanes;
import io.quorate.support.Burst;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MailboxTest {

    private static final int THREADS = 4;
    private static final int ITEMS = 20_000;

    private final AtomicLong now = new AtomicLong();
    private final Lanes lanes = new ClockedLanes(new ThreadLanes("mailbox-test"), now);

    @AfterEach
    void close() {
        lanes.close();
    }

    @Test
    void aThreadThatPutsWorkIntoAnIdleMailboxMayDoIt() {
        List<Thread> workers = new ArrayList<>();
        Mailbox<Integer> mailbox = new Mailbox<>(lanes, batch -> workers.add(Thread.currentThread()));
        mailbox.open();
        assertThat(mailbox.putAndWork(1)).isTrue();
        assertThat(workers).containsExactly(Thread.currentThread());
    }

    @Test
    void aShortBurstIsOneBatchOfTheThreadThatBringsIt() {
        List<List<Integer>> batches = new ArrayList<>();
        List<Thread> workers = new ArrayList<>();
        Mailbox<Integer> mailbox = new Mailbox<>(lanes, batch -> {
            batches.add(List.copyOf(batch));
            workers.add(Thread.currentThread());
        });
        mailbox.open();
        Burst.run(() -> List.of(1, 2, 3).forEach(mailbox::put));
        assertThat(batches).containsExactly(List.of(1, 2, 3));
        assertThat(workers).containsExactly(Thread.currentThread());
    }

    private Mailbox<Integer> recording(List<List<Integer>> batches) {
        Mailbox<Integer> mailbox = new Mailbox<>(lanes, batch -> batches.add(List.copyOf(batch)));
        mailbox.open();
        return mailbox;
    }

    private static void onAnotherThread(Runnable task) {
        CompletableFuture.runAsync(task, started -> new Thread(started).start()).join();
    }

    @Test
    void theMailboxesOfABurstWorkInOnePassAtItsEnd() {
        List<String> done = new ArrayList<>();
        Runnable wakeUp = () -> done.add("wake");
        Consumer<List<Integer>> work = batch -> {
            Burst.wake(wakeUp);
            done.add(batch.toString());
        };
        Mailbox<Integer> one = new Mailbox<>(lanes, work);
        Mailbox<Integer> other = new Mailbox<>(lanes, work);
        one.open();
        other.open();
        Burst.run(() -> {
            one.putAndWork(1);
            other.putAndWork(2);
            one.putAndWork(3);
            assertThat(done).isEmpty();
        });
        assertThat(done).containsExactly("[1, 3]", "[2]", "wake");
    }

    @Test
    void aThreadThatWorksTakesOverFromAnotherThreadsBurst() {
        List<List<Integer>> batches = new ArrayList<>();
        Mailbox<Integer> mailbox = recording(batches);
        Burst.run(() -> {
            mailbox.putAndWork(1);
            onAnotherThread(() -> mailbox.putAndWork(2));
            assertThat(batches).containsExactly(List.of(1, 2));
        });
        assertThat(batches).hasSize(1);
    }

    @Test
    void aBurstTakesOverFromAnotherThreadsBurst() {
        List<List<Integer>> batches = new ArrayList<>();
        Mailbox<Integer> mailbox = recording(batches);
        Burst.run(() -> {
            mailbox.putAndWork(1);
            onAnotherThread(() -> Burst.run(() -> List.of(2, 3).forEach(mailbox::putAndWork)));
            assertThat(batches).containsExactly(List.of(1, 2, 3));
        });
        assertThat(batches).hasSize(1);
    }

    @Test
    void aReaderRunsOnlyBetweenTheBatchesOfAnOpenMailbox() {
        List<String> reads = new ArrayList<>();
        List<Mailbox<Integer>> self = new ArrayList<>();
        Runnable during = () -> self.get(0).readIfIdle(() -> reads.add("during"));
        Mailbox<Integer> mailbox = new Mailbox<>(lanes, batch -> onAnotherThread(during));
        self.add(mailbox);
        assertThat(mailbox.readIfIdle(() -> reads.add("before"))).isFalse();
        mailbox.open();
        mailbox.putAndWork(1);
        assertThat(mailbox.readIfIdle(() -> reads.add("between"))).isTrue();
        mailbox.close();
        assertThat(mailbox.readIfIdle(() -> reads.add("after"))).isFalse();
        assertThat(reads).containsExactly("between");
    }

    @Test
    void aLongBurstIsWorkedOnMeanwhile() {
        CountDownLatch begun = new CountDownLatch(1);
        Mailbox<Integer> mailbox = new Mailbox<>(lanes, batch -> begun.countDown());
        mailbox.open();
        Burst.run(() -> {
            IntStream.range(0, 300).forEach(mailbox::put);
            await(begun);
        });
    }

    @Test
    void aFewHeavyItemsMakeALongBurst() {
        CountDownLatch begun = new CountDownLatch(1);
        Mailbox<Integer> mailbox = new Mailbox<>(lanes, batch -> begun.countDown());
        mailbox.open();
        Burst.run(() -> {
            mailbox.put(1, 150);
            mailbox.put(2, 150);
            await(begun);
        });
    }

    @Test
    void longWorkDoesNotWaitForTheEndOfABurst() {
        CountDownLatch begun = new CountDownLatch(1);
        Mailbox<Integer> mailbox = new Mailbox<>(lanes, batch -> begun.countDown());
        mailbox.open();
        Burst.run(() -> {
            mailbox.put(1);
            mailbox.putLong(2);
            await(begun);
        });
    }

    @Test
    void aBurstThatTakesLongHoldsUpNoOtherThread() {
        CountDownLatch begun = new CountDownLatch(1);
        Mailbox<Integer> mailbox = new Mailbox<>(lanes, batch -> begun.countDown());
        mailbox.open();
        Thread other = new Thread(() -> mailbox.put(2));
        Burst.run(() -> {
            mailbox.put(1);
            now.addAndGet(TimeUnit.MILLISECONDS.toNanos(3));
            other.start();
            await(begun);
        });
    }

    @Test
    void itemsThatComeDuringABatchAreTheNextOne() throws InterruptedException {
        List<List<Integer>> batches = new ArrayList<>();
        CountDownLatch done = new CountDownLatch(2);
        List<Mailbox<Integer>> self = new ArrayList<>();
        Mailbox<Integer> mailbox = new Mailbox<>(lanes, batch -> {
            batches.add(List.copyOf(batch));
            if (batch.contains(1)) {
                self.get(0).putAndWork(2);
                self.get(0).put(3);
            }
            done.countDown();
        });
        self.add(mailbox);
        mailbox.open();
        mailbox.putAndWork(1);
        assertThat(done.await(60, TimeUnit.SECONDS)).isTrue();
        assertThat(batches).containsExactly(List.of(1), List.of(2, 3));
    }

    @Test
    void oneThreadWorksAtATimeAndNoItemIsLost() throws InterruptedException {
        AtomicInteger inside = new AtomicInteger();
        AtomicInteger most = new AtomicInteger();
        CountDownLatch left = new CountDownLatch(THREADS * ITEMS);
        Mailbox<Integer> mailbox = new Mailbox<>(lanes, batch -> {
            most.accumulateAndGet(inside.incrementAndGet(), Math::max);
            batch.forEach(item -> left.countDown());
            inside.decrementAndGet();
        });
        mailbox.open();
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < THREADS; i++) {
            boolean works = i % 2 == 0;
            Thread thread = new Thread(() -> putAll(mailbox, works));
            threads.add(thread);
            thread.start();
        }
        for (Thread thread : threads) {
            thread.join();
        }
        assertThat(left.await(60, TimeUnit.SECONDS)).isTrue();
        assertThat(most).hasValue(1);
    }

    private static void putAll(Mailbox<Integer> mailbox, boolean works) {
        for (int i = 0; i < ITEMS; i++) {
            if (works) {
                mailbox.putAndWork(i);
            } else {
                mailbox.put(i);
            }
        }
    }

    @Test
    void closingWaitsForAnotherThreadThatWorks() throws InterruptedException {
        CountDownLatch began = new CountDownLatch(1);
        CountDownLatch mayEnd = new CountDownLatch(1);
        List<Integer> worked = new ArrayList<>();
        Mailbox<Integer> mailbox = new Mailbox<>(lanes, batch -> {
            began.countDown();
            await(mayEnd);
            worked.addAll(batch);
        });
        mailbox.open();
        Thread worker = new Thread(() -> mailbox.putAndWork(1));
        worker.start();
        assertThat(began.await(60, TimeUnit.SECONDS)).isTrue();
        mailbox.put(2);
        List<Integer> left = new ArrayList<>();
        List<Integer> seen = new ArrayList<>();
        Thread closer = new Thread(() -> {
            left.addAll(mailbox.close());
            seen.addAll(worked);
        });
        closer.start();
        while (closer.getState() != Thread.State.TIMED_WAITING) {
            Thread.onSpinWait();
        }
        mayEnd.countDown();
        closer.join();
        worker.join();
        assertThat(seen).containsExactly(1);
        assertThat(left).containsExactly(2);
        assertThat(mailbox.put(3)).isFalse();
    }

    private static void await(CountDownLatch latch) {
        try {
            assertThat(latch.await(60, TimeUnit.SECONDS)).isTrue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Real threads, with a clock that moves only when the test moves it. */
    private record ClockedLanes(Lanes threads, AtomicLong now) implements Lanes {

        @Override
        public void loop(Runnable task) {
            threads.loop(task);
        }

        @Override
        public void loopHere(Runnable task) {
            threads.loopHere(task);
        }

        @Override
        public void apply(Runnable task) {
            threads.apply(task);
        }

        @Override
        public void background(Runnable task) {
            threads.background(task);
        }

        @Override
        public void loopAfter(long delayNanos, Runnable task) {
            throw new AssertionError("a mailbox sets no timer");
        }

        @Override
        public long nanoTime() {
            return now.get();
        }

        @Override
        public void close() {
            threads.close();
        }
    }
}
