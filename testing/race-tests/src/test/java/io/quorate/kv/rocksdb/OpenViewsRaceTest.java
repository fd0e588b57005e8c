package io.quorate.kv.rocksdb;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

class OpenViewsRaceTest {

    @RaceTest(@Planted(in = OpenViews.class, right = "synchronized void retire(", wrong = "void retire("))
    void aRetiredDatabaseIsFreedOnceAfterItsLastView() {
        explore(40, () -> {
            Store store = new Store();
            View digest = store.open(false);
            View scan = store.open(true);
            AtomicInteger deletions = new AtomicInteger();
            concurrently(
                    () -> {
                        check(digest.read(), "only held views are aborted");
                        digest.close();
                    },
                    () -> scan.read(),
                    () -> {
                        store.views.abortHeld();
                        store.views.retire(deletions::incrementAndGet);
                    });
            check(store.frees.get() == 1 && deletions.get() == 1, "freed and deleted once");
        });
    }

    @RaceTest(
            @Planted(
                    in = OpenViews.class,
                    right = "list(false).forEach(abort); freeOnce();",
                    wrong = "freeOnce(); list(false).forEach(abort);"))
    void aCloseWaitsForARunningDigest() {
        explore(100, () -> {
            Store store = new Store();
            AtomicReference<View> digest = new AtomicReference<>();
            concurrently(() -> digest.set(store.open(false)), () -> store.views.anyMatch(view -> true));
            store.views.retire(() -> {});
            concurrently(
                    () -> {
                        digest.get().read();
                        digest.get().close();
                    },
                    () -> store.views.close());
            check(store.frees.get() == 1, "freed once");
        });
    }

    private static final class Store {
        final AtomicInteger frees = new AtomicInteger();
        final OpenViews<View> views = new OpenViews<>(View::close, frees::incrementAndGet);

        View open(boolean isHeld) {
            return views.open(() -> new View(this), isHeld);
        }
    }

    /** Locks as a {@link PinnedView} does, which needs RocksDB. */
    private static final class View {
        private final Store store;
        private boolean closed;

        View(Store store) {
            this.store = store;
        }

        synchronized boolean read() {
            check(closed || store.frees.get() == 0, "an open view has its database");
            return !closed;
        }

        synchronized void close() {
            if (!closed) {
                closed = true;
                store.views.remove(this);
            }
        }
    }
}
