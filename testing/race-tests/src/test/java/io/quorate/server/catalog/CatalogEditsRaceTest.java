package io.quorate.server.catalog;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceCatalog;
import io.quorate.kv.fake.Answers;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.races.Schedules.Action;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

class CatalogEditsRaceTest {

    @RaceTest(
            @Planted(
                    in = CatalogEdits.class,
                    right = "isWriting = !batch.isEmpty();",
                    wrong = "} synchronized (this) { isWriting = !batch.isEmpty();"))
    void editThatMeetsTheEndOfAWriteIsStoredOnce() {
        explore(100, () -> {
            Store store = new Store();
            CatalogEdits edits = new CatalogEdits(store::read, store::write);
            AtomicInteger answered = new AtomicInteger();
            Action editor = () -> edits.add(catalog -> catalog.addNamespaces(Namespace.getDefaultInstance()))
                    .thenRun(answered::incrementAndGet);
            editor.run();
            concurrently(editor, store.writes::give);
            store.writes.give();
            check(answered.get() == 2, "both edits are answered");
            check(store.stored.getNamespacesCount() == 2, "each is stored once");
            check(store.writes.mostOpen() == 1, "writes do not overlap");
        });
    }

    private static final class Store {
        final Answers writes = new Answers();
        volatile NamespaceCatalog stored = NamespaceCatalog.getDefaultInstance();

        CompletionStage<NamespaceCatalog> read() {
            return CompletableFuture.completedFuture(stored);
        }

        CompletionStage<Optional<NamespaceCatalog>> write(NamespaceCatalog next) {
            return writes.later(() -> replace(next));
        }

        private synchronized Optional<NamespaceCatalog> replace(NamespaceCatalog next) {
            if (next.getRevision() != stored.getRevision()) {
                return Optional.empty();
            }
            stored = next.toBuilder().setRevision(next.getRevision() + 1).build();
            return Optional.of(stored);
        }
    }
}
