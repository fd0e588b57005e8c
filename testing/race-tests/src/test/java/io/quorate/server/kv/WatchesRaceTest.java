package io.quorate.server.kv;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Bytes;
import io.quorate.api.ReadMode;
import io.quorate.kv.ChangePage;
import io.quorate.kv.ChangeQuery;
import io.quorate.kv.KvChange;
import io.quorate.kv.KvDatabase;
import io.quorate.kv.fake.Answers;
import io.quorate.kv.fake.ManualLoop;
import io.quorate.kv.fake.Transcript;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.server.config.ProcessLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;

class WatchesRaceTest {
    private static final ChangeQuery ALL = new ChangeQuery("default", Bytes.EMPTY, 1);
    private static final Bytes LARGE = Bytes.wrap(new byte[Watch.LARGE_PAGE_BYTES + 1]);

    /** A heap with room for one watch. */
    private static final ProcessLimits ONE_WATCH = new ProcessLimits(512 << 10, 1_024, 1);

    @RaceTest(@Planted(in = Watch.class, right = "hasMore = wokenWhileReading || moved;", wrong = "hasMore = moved;"))
    void eachChangeArrivesOnceAndInOrderWithoutAHeartbeat() {
        explore(100, () -> {
            Node node = new Node(Bytes.EMPTY);
            Client client = new Client();
            Watch watch = node.begin(client);
            concurrently(
                    () -> {
                        node.apply();
                        node.waker.runDue();
                    },
                    () -> node.reads.give());
            node.reads.settle(node.waker);
            check(client.versions.items().equals(List.of(1L)), "the first change arrives");
            concurrently(
                    () -> {
                        node.apply();
                        node.waker.runDue();
                    },
                    () -> {
                        watch.heartbeat();
                        node.reads.give();
                    },
                    () -> node.apply());
            node.reads.settle(node.waker);
            check(client.versions.items().equals(List.of(1L, 2L, 3L)), "each once, in order");
            check(node.reads.mostOpen() == 1, "one page is read at a time");
        });
    }

    @RaceTest(
            @Planted(
                    in = Watches.class,
                    right = "synchronized Optional<ConsensusError> admit(",
                    wrong = "Optional<ConsensusError> admit("))
    void aCloseEndsEachWatchOnceAndTheLimitHolds() {
        explore(40, () -> {
            Node node = new Node(Bytes.EMPTY);
            Client first = new Client();
            Client second = new Client();
            concurrently(() -> node.begin(first), () -> node.begin(second));
            check(first.versions.hasEnded() != second.versions.hasEnded(), "one is admitted");
            concurrently(
                    () -> {
                        node.apply();
                        node.reads.settle(node.waker);
                    },
                    () -> node.watches.close());
            check(first.versions.hasEnded() && second.versions.hasEnded(), "both end");
        });
    }

    @RaceTest(
            @Planted(
                    in = Watches.class,
                    right = "open.close().forEach(watch -> watch.end(new ConsensusError.Closed().asException()));",
                    wrong =
                            "open.items().forEach(watch -> watch.end(new ConsensusError.Closed().asException())); open.close();"))
    void aWatchThatBeginsDuringTheCloseEnds() {
        explore(100, () -> {
            Node node = new Node(Bytes.EMPTY);
            Client client = new Client();
            concurrently(() -> node.begin(client), () -> node.watches.close());
            check(client.versions.hasEnded(), "the watch ends");
        });
    }

    @RaceTest(@Planted(in = Watch.class, right = "if (ended) { release(); return; }", wrong = "if (ended) { return; }"))
    void largePagesGiveTheirMemoryBack() {
        explore(80, () -> {
            Node node = new Node(LARGE);
            node.apply();
            Semaphore memory = new Semaphore(LARGE.size());
            Watch.Shared shared = new Watch.Shared(node.database, memory, LARGE.size(), () -> 0, ended -> {});
            Watch first = new Watch(shared, ALL, new Client());
            Watch second = new Watch(shared, ALL, new Client());
            first.wake();
            second.wake();
            concurrently(() -> node.reads.give(), () -> first.cancel(), () -> {
                second.wake();
                second.end(new IllegalStateException());
            });
            node.reads.give();
            check(memory.availablePermits() == LARGE.size(), "the budget returns to zero");
        });
    }

    private static final class Node {
        final Answers reads = new Answers();
        final ManualLoop waker = new ManualLoop();
        final AtomicLong version = new AtomicLong();
        final List<Runnable> listeners = new ArrayList<>();
        final KvDatabase database;
        final Watches watches;

        Node(Bytes key) {
            database = new StubDatabase() {
                @Override
                public void addChangeListener(Runnable listener) {
                    listeners.add(listener);
                }

                @Override
                public CompletionStage<ChangePage> changes(ChangeQuery query, ReadMode mode) {
                    return reads.later(() -> page(key, query));
                }

                @Override
                public Optional<ChangePage> appliedChanges(ChangeQuery query) {
                    return Optional.of(page(key, query));
                }
            };
            watches = new Watches(database, ONE_WATCH, waker, new ManualLoop());
        }

        ChangePage page(Bytes key, ChangeQuery query) {
            long newest = version.get();
            List<KvChange> changes = new ArrayList<>();
            for (long at = query.fromVersion(); at <= newest; at++) {
                changes.add(new KvChange(at, key, Optional.empty()));
            }
            return new ChangePage(changes, newest);
        }

        void apply() {
            version.incrementAndGet();
            listeners.forEach(Runnable::run);
        }

        Watch begin(Client client) {
            Watch watch = watches.create(ALL, client);
            watches.begin(watch);
            return watch;
        }
    }

    private static final class Client implements Watch.Client {
        final Transcript<Long> versions = new Transcript<>();

        @Override
        public boolean hasRoom() {
            return true;
        }

        @Override
        public void send(ChangePage page) {
            page.changes().forEach(change -> versions.add(change.version()));
        }

        @Override
        public void end(Throwable failure) {
            versions.end();
        }
    }
}
