package io.quorate.server.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.KvStore;
import io.quorate.server.thread.ManualScheduler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CatalogFlushTest {

    private final ManualScheduler scheduler = new ManualScheduler(0);
    private final List<Long> flushed = new ArrayList<>();
    private long revision;
    private long applied;

    private final KvStore store =
            (KvStore)
                    Proxy.newProxyInstance(
                            KvStore.class.getClassLoader(),
                            new Class<?>[] {KvStore.class},
                            (proxy, method, arguments) ->
                                    method.getName().equals("flush")
                                            ? (Object) flushed.add(applied)
                                            : applied);

    @Test
    void flushesOnceTheStoreHasTheCatalog() {
        CatalogFlush flush = new CatalogFlush(() -> revision, store, scheduler);
        flush.start();
        assertThat(scheduler.isEmpty()).as("idle without a catalog").isTrue();

        revision = 7;
        flush.onChange();
        scheduler.advance(1_000);
        assertThat(flushed).isEmpty();

        applied = 7;
        scheduler.advance(1_000);
        assertThat(flushed).containsExactly(7L);
        assertThat(scheduler.isEmpty()).isTrue();
    }
}
