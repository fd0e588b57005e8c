package io.quorate.kv.resp.program.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.kv.program.Scan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class PageCacheTest {
    private final TestProgram program = new TestProgram();
    private final CountingBudget budget = new CountingBudget();

    @Test
    void aPageIsWrittenAndPaidForOnceHoweverOftenItChanges() {
        program.call(context -> {
            PageStore store = new PageStore(context);
            PageCache cache = new PageCache(store, budget, true);
            Page page = page(10);
            for (int i = 0; i < 5; i++) {
                page.insert(0, Bytes.EMPTY, Bytes.utf8("v"));
                cache.changed(1, 1, page);
                cache.endChange(1);
            }
            assertThatThrownBy(() -> store.get(1, 1)).isInstanceOf(IllegalStateException.class);

            cache.writeBack();
            assertThat(store.get(1, 1)).isEqualTo(page.encode());
            assertThat(budget.changes).isEqualTo(1);

            cache.changed(1, 1, page);
            assertThat(budget.changes).isEqualTo(2);
        });
    }

    @Test
    void aDeletedPageIsNotWrittenBack() {
        program.call(context -> new PageStore(context).put(1, 1, page(10).encode()));
        program.call(context -> {
            PageCache cache = new PageCache(new PageStore(context), budget, true);
            cache.changed(1, 1, cache.get(1, 1, Bytes.EMPTY));
            cache.delete(1, 1);
            cache.writeBack();
            assertThatThrownBy(() -> cache.get(1, 1, Bytes.EMPTY)).isInstanceOf(IllegalStateException.class);
        });

        assertThat(program.rows("p")).isZero();
    }

    @Test
    void aFullCacheKeepsNoFurtherPageUnlessItChanges() {
        program.call(context -> {
            PageStore store = new PageStore(context);
            PageCache cache = new PageCache(store, budget, true);
            for (int number = 1; number <= 10; number++) {
                store.put(1, number, page(1_000_000).encode());
                cache.get(1, number, Bytes.EMPTY);
            }
            Page first = cache.get(1, 1, Bytes.EMPTY);
            Page last = cache.get(1, 10, Bytes.EMPTY);
            assertThat(cache.get(1, 1, Bytes.EMPTY)).isSameAs(first);
            assertThat(cache.get(1, 10, Bytes.EMPTY)).isNotSameAs(last);

            last.remove(0, 1);
            cache.changed(1, 10, last);
            assertThat(cache.get(1, 10, Bytes.EMPTY)).isSameAs(last);

            cache.endChange(0);
            assertThat(Page.decode(store.get(1, 10)).cells()).isZero();
            assertThat(cache.get(1, 1, Bytes.EMPTY)).isNotSameAs(first);
        });
    }

    @Test
    void aTreeLosesNoChangeWhenTheCacheIsEmptiedInTheMiddleOfACall() {
        Random random = new Random(1);
        TreeMap<Bytes, Bytes> model = new TreeMap<>();
        List<Bytes> root = new ArrayList<>();
        program.call(context -> {
            PageStore store = new PageStore(context);
            PageCache cache = new PageCache(store, budget, true);
            Tree tree = new Tree(cache);
            for (int step = 0; step < 1_200; step++) {
                Bytes key = Bytes.utf8("key" + random.nextInt(700));
                if (step % 5 == 4) {
                    assertThat(tree.remove(key)).isEqualTo(model.remove(key));
                } else {
                    Bytes value = Bytes.wrap(new byte[step % 2 * 40_000]).concat(Bytes.utf8("v" + step));
                    assertThat(tree.put(key, value)).isEqualTo(model.put(key, value));
                }
            }
            List<Bytes> written = new ArrayList<>();
            context.plainTable("pages").scan(Scan.prefix(Bytes.utf8("p")), (key, page) -> written.add(key));
            assertThat(written).as("pages written before the end of the call").isNotEmpty();
            cache.writeBack();
            root.add(tree.takeChangedRoot());
        });

        Map<Bytes, Bytes> stored = new TreeMap<>();
        program.call(context -> new Tree(new PageCache(new PageStore(context), budget, true), root.get(0))
                .forEach((key, value) -> stored.put(key, value) == null));
        assertThat(stored).isEqualTo(model);
    }

    private static Page page(int valueBytes) {
        Page page = Page.empty(true);
        page.insert(0, Bytes.EMPTY, Bytes.wrap(new byte[valueBytes]));
        return page;
    }
}
