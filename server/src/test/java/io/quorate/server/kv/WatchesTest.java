package io.quorate.server.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.kv.ChangePage;
import io.quorate.kv.ChangeQuery;
import io.quorate.kv.KvChange;
import io.quorate.server.config.ProcessLimits;
import io.quorate.server.thread.ManualScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class WatchesTest {
    private static final long REFUSAL_TIMEOUT_MILLIS = TimeUnit.NANOSECONDS.toMillis(Watch.REFUSAL_TIMEOUT_NANOS);

    private static CompletionStage<ChangePage> nothing(ChangeQuery query) {
        return CompletableFuture.completedStage(new ChangePage(List.of(), query.fromVersion() - 1));
    }

    /** Refuses every query. */
    private static CompletionStage<ChangePage> refusal(ChangeQuery unanswered) {
        return CompletableFuture.failedStage(new ConsensusError.NotLeader(Optional.empty()).asException());
    }

    private final FakeChanges database = new FakeChanges();
    private final ManualScheduler scheduler = new ManualScheduler(0);
    private final List<Runnable> wakeUps = new ArrayList<>();
    private final Watches watches =
            new Watches(database, new ProcessLimits(1L << 30, 65_536, 2), wakeUps::add, scheduler);
    private final FakeClient client = new FakeClient();

    private static final class FakeClient implements Watch.Client {
        final List<ChangePage> pages = new CopyOnWriteArrayList<>();
        final List<Throwable> ends = new CopyOnWriteArrayList<>();
        volatile boolean hasCapacity = true;

        /** Accepts one page, and then none before the test allows it. */
        boolean slow;

        @Override
        public boolean hasRoom() {
            return hasCapacity;
        }

        @Override
        public void send(ChangePage page) {
            pages.add(page);
            hasCapacity = !slow;
        }

        @Override
        public void end(Throwable failure) {
            ends.add(failure);
        }
    }

    @AfterEach
    void close() {
        watches.close();
    }

    private static Function<ChangeQuery, CompletionStage<ChangePage>> through(long version, Bytes value) {
        return query -> query.fromVersion() > version
                ? nothing(query)
                : CompletableFuture.completedStage(
                        new ChangePage(List.of(new KvChange(version, Bytes.utf8("k"), Optional.of(value))), version));
    }

    private Watch begin(FakeClient to) {
        Watch watch = watches.create(new ChangeQuery("default", Bytes.EMPTY, 1), to);
        watches.begin(watch);
        return watch;
    }

    @Test
    void liveWatchGetsAppliedChangesWithoutAReadAndGoesOnAfterThem() {
        database.answer(through(7, Bytes.utf8("v")));
        Watch watch = begin(client);
        List<Long> asked = new ArrayList<>();
        database.answer(query -> {
            asked.add(query.fromVersion());
            return nothing(query);
        });
        ChangePage page = new ChangePage(List.of(new KvChange(8, Bytes.utf8("k"), Optional.empty())), 9);
        database.inMemory = Optional.of(page);

        database.applied();
        wakeUps.remove(0).run();
        assertThat(client.pages).last().isEqualTo(page);
        assertThat(asked).isEmpty();

        watch.heartbeat();
        assertThat(asked).containsExactly(10L);
    }

    @Test
    void watchOutlastsATimeWithoutLeaderAndGoesOnWhereItWas() {
        database.answer(through(7, Bytes.utf8("v")));
        Watch watch = begin(client);
        List<Long> asked = new ArrayList<>();
        database.answer(query -> {
            asked.add(query.fromVersion());
            return refusal(query);
        });
        watch.wake();
        scheduler.advance(REFUSAL_TIMEOUT_MILLIS - 1);
        watch.wake();
        assertThat(client.ends).isEmpty();
        assertThat(asked).contains(8L).containsOnly(8L);

        database.answer(through(9, Bytes.utf8("w")));
        watch.wake();

        assertThat(client.pages).extracting(ChangePage::throughVersion).contains(7L, 9L);
        database.answer(WatchesTest::refusal);
        watch.wake();
        scheduler.advance(REFUSAL_TIMEOUT_MILLIS - 1);
        watch.wake();
        assertThat(client.ends).as("the time starts again").isEmpty();
    }

    @Test
    void watchEndsWhenItIsRefusedForTooLong() {
        database.answer(WatchesTest::refusal);
        Watch watch = begin(client);
        scheduler.advance(REFUSAL_TIMEOUT_MILLIS);
        watch.wake();

        assertThat(client.ends).hasSize(1);
        watch.wake();
        assertThat(client.ends).hasSize(1);
    }

    @Test
    void permanentFailureEndsAWatchAtOnce() {
        database.answer(query -> CompletableFuture.failedStage(new IllegalStateException("it broke")));
        begin(client);

        assertThat(client.ends).hasSize(1);
    }

    @Test
    void watchesReadOnTheWakerAndNotOnTheThreadThatApplies() {
        database.answer(WatchesTest::nothing);
        begin(client);
        database.answer(through(7, Bytes.utf8("v")));

        database.applied();
        assertThat(client.pages).extracting(ChangePage::throughVersion).doesNotContain(7L);

        wakeUps.remove(0).run();
        assertThat(client.pages).extracting(ChangePage::throughVersion).contains(7L);
    }

    @Test
    void watchThatFailsTakesNoOtherWithIt() {
        database.answer(WatchesTest::nothing);
        begin(client);
        FakeClient other = new FakeClient();
        begin(other);
        CountDownLatch asked = new CountDownLatch(2);
        database.answer(query -> {
            asked.countDown();
            throw new IllegalStateException("it broke");
        });

        database.applied();
        wakeUps.remove(0).run();

        assertThat(asked.getCount()).as("watches that were not tried").isZero();
    }

    /** 64 changes of a MiB are the most that may wait for clients that accept nothing. */
    @Test
    void largeChangesAreHeldForNoMoreClientsThanThereIsMemoryFor() {
        Bytes large = Bytes.wrap(new byte[(1 << 20) - 1]);
        database.answer(through(7, large));
        List<FakeClient> slow = new ArrayList<>();
        List<Watch> all = new ArrayList<>();
        for (int i = 0; i < 70; i++) {
            FakeClient next = new FakeClient();
            next.slow = true;
            slow.add(next);
            Watch watch = watches.create(new ChangeQuery("default", Bytes.EMPTY, 1), next);
            all.add(watch);
            watch.wake();
        }
        assertThat(slow.stream().filter(each -> !each.pages.isEmpty())).hasSize(64);

        for (int i = 0; i < 6; i++) {
            slow.get(i).hasCapacity = true;
            all.get(i).wake();
        }
        for (int i = 64; i < 70; i++) {
            all.get(i).wake();
        }
        assertThat(slow).allSatisfy(each -> assertThat(each.pages).isNotEmpty());
        assertThat(slow).allSatisfy(each -> assertThat(each.ends).isEmpty());
    }

    @Test
    void namespaceGetsOnlyAShareOfTheWatchesOfItsNode() {
        try (Watches shop = new Watches(database, new ProcessLimits(1L << 30, 65_536, 2), wakeUps::add, scheduler)) {
            shop.shareLimitsWith(watches);
            assertThat(openUntilRefused(shop)).isEqualTo(800);
            assertThat(openUntilRefused(watches)).isEqualTo(160);
        }
    }

    private static int openUntilRefused(Watches all) {
        FakeClient stalled = new FakeClient();
        stalled.hasCapacity = false;
        int opened = -1;
        for (; stalled.ends.isEmpty(); opened++) {
            all.begin(all.create(new ChangeQuery("default", Bytes.EMPTY, 1), stalled));
        }
        return opened;
    }
}
