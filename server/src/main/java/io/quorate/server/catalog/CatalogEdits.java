package io.quorate.server.catalog;

import io.quorate.admin.v1.NamespaceCatalog;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Stores the changes of the catalog that one node makes. Those that wait share one write, which is repeated if another
 * node's came first. Thread-safe.
 */
final class CatalogEdits {

    private static final int ATTEMPTS_MAX = 50;

    private record Edit(Consumer<NamespaceCatalog.Builder> change, CompletableFuture<NamespaceCatalog> result) {}

    private final Supplier<CompletionStage<NamespaceCatalog>> read;
    private final Function<NamespaceCatalog, CompletionStage<Optional<NamespaceCatalog>>> write;
    private List<Edit> waiting = new ArrayList<>();
    private boolean isWriting;

    /** @param write completes with nothing if the catalog's revision is no longer the stored one */
    CatalogEdits(
            Supplier<CompletionStage<NamespaceCatalog>> read,
            Function<NamespaceCatalog, CompletionStage<Optional<NamespaceCatalog>>> write) {
        this.read = read;
        this.write = write;
    }

    CompletionStage<NamespaceCatalog> add(Consumer<NamespaceCatalog.Builder> change) {
        Edit edit = new Edit(change, new CompletableFuture<>());
        synchronized (this) {
            waiting.add(edit);
            if (isWriting) {
                return edit.result();
            }
            isWriting = true;
        }
        writeWaiting();
        return edit.result();
    }

    private void writeWaiting() {
        List<Edit> batch;
        synchronized (this) {
            batch = waiting;
            waiting = new ArrayList<>();
            isWriting = !batch.isEmpty();
        }
        if (!batch.isEmpty()) {
            attempt(batch, 1).whenComplete((done, failure) -> {
                if (failure != null) {
                    batch.forEach(edit -> edit.result().completeExceptionally(KvFailure.of(failure)));
                }
                writeWaiting();
            });
        }
    }

    private CompletionStage<Void> attempt(List<Edit> batch, int number) {
        if (number > ATTEMPTS_MAX) {
            throw KvFailure.answer(KvErrorCode.CONFLICT, "others keep changing the namespaces; try again", false);
        }
        return read.get().thenCompose(before -> {
            // A refusal may be due to an earlier edit of the batch, so it counts
            // only once that is stored.
            Map<Edit, RuntimeException> refused = new HashMap<>();
            NamespaceCatalog after = edited(before, batch, refused);
            CompletionStage<Optional<NamespaceCatalog>> stored =
                    after.equals(before) ? CompletableFuture.completedFuture(Optional.of(before)) : write.apply(after);
            return stored.thenCompose(catalog -> {
                if (catalog.isEmpty()) {
                    return attempt(batch, number + 1);
                }
                refused.forEach((edit, why) -> edit.result().completeExceptionally(why));
                batch.forEach(edit -> edit.result().complete(catalog.get()));
                return CompletableFuture.allOf();
            });
        });
    }

    private static NamespaceCatalog edited(
            NamespaceCatalog before, List<Edit> batch, Map<Edit, RuntimeException> refused) {
        NamespaceCatalog catalog = before;
        for (Edit edit : batch) {
            try {
                NamespaceCatalog.Builder next = catalog.toBuilder();
                edit.change().accept(next);
                catalog = next.build();
            } catch (RuntimeException e) {
                refused.put(edit, e);
            }
        }
        return catalog;
    }
}
