package io.quorate.kv.resp.program.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.kv.program.Invariant;
import io.quorate.kv.program.Keyspace;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PageStoreTest {
    private static final Bytes PAGE = Bytes.utf8("page");

    private final TestProgram program = new TestProgram();

    @Test
    void aLargeTreeIsSweptInBoundedStepsAndItsNeighboursStay() {
        long before = tree(0, 3, Keyspace.NEVER);
        long large = tree(0, 1_300, Keyspace.NEVER);
        long after = tree(0, 3, Keyspace.NEVER);
        discard(large);

        program.nowMillis = program.wakeTime();
        List<Integer> left = new ArrayList<>();
        for (int step = 0; step < 3; step++) {
            assertThat(program.wakeTime()).isLessThanOrEqualTo(program.nowMillis);
            program.wakeOnce();
            left.add(program.rows("p") - 6);
        }

        assertThat(left).containsExactly(788, 276, 0);
        assertThat(program.wakeTime()).isEqualTo(Keyspace.NEVER);
        store(pages ->
                assertThat(List.of(pages.get(before, 3), pages.get(after, 1))).containsOnly(PAGE));
    }

    @ParameterizedTest
    @ValueSource(ints = {31, 32, 33, 64, 100})
    void manySweepsOfOneTimeAreSpreadOverWakeUps(int trees) {
        for (int i = 0; i < trees; i++) {
            tree(0, 1, 2_000);
        }
        program.nowMillis = 2_000;

        program.wakeOnce();
        assertThat(program.rows("p")).isEqualTo(Math.max(0, trees - 32));

        program.passMillis(0);
        assertNothingIsLeft();
    }

    @Test
    void pagesLastUntilTheirDeadline() {
        tree(0, 2, 5_000);
        tree(0, 3, 5_001);

        program.passMillis(3_999);
        assertThat(program.rows("p")).isEqualTo(5);
        program.passMillis(1);
        assertThat(program.rows("p")).isEqualTo(3);
        program.passMillis(1);
        assertNothingIsLeft();
    }

    @Test
    void theCursorDoesNotSkipASweepThatIsAddedBeforeADistantOne() {
        tree(0, 1, 1_000_000);
        discard(tree(0, 5, Keyspace.NEVER));
        program.passMillis(100);

        tree(0, 7, program.nowMillis + 1);
        program.passMillis(1);

        assertThat(program.rows("p")).isEqualTo(1);
        assertThat(program.wakeTime()).isEqualTo(1_000_000);
    }

    @Test
    void aFlushTakesAllItsTreesButNoneThatCameLaterOrBelongToAnotherTable() {
        for (int i = 0; i < 600; i++) {
            tree(0, 1, i % 2 == 0 ? Keyspace.NEVER : 1_000_000);
        }
        long other = tree(1, 1, Keyspace.NEVER);
        store(pages -> pages.discardAll(0));
        long later = tree(0, 1, Keyspace.NEVER);

        program.passMillis(100);
        program.passMillis(100);

        assertThat(List.of(program.rows("p"), program.rows("o"), program.rows("s")))
                .containsExactly(2, 2, 0);
        store(pages ->
                assertThat(List.of(pages.get(other, 1), pages.get(later, 1))).containsOnly(PAGE));
    }

    @Test
    void aFlushWritesNothingIfThereNeverWasATree() {
        store(pages -> pages.discardAll(0));

        assertThat(program.rows("")).isZero();
        assertThat(program.wakeTime()).isEqualTo(Keyspace.NEVER);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void exactlyTheOwnedTreesRemainWhateverInterruptsTheSweeps(int seed) {
        record Owned(long tree, int table, int pages, long deadline) {}
        Random random = new Random(seed);
        List<Owned> owned = new ArrayList<>();
        for (int step = 0; step < 400; step++) {
            int table = random.nextInt(3);
            long deadline = random.nextBoolean() ? Keyspace.NEVER : program.nowMillis + 1 + random.nextInt(900);
            int choice = random.nextInt(20);
            if (choice < 10 || owned.isEmpty()) {
                int size = random.nextInt(25) == 0 ? 600 : 2;
                owned.add(new Owned(tree(table, size, deadline), table, size, deadline));
            } else if (choice < 14) {
                Owned old = owned.remove(random.nextInt(owned.size()));
                store(pages -> {
                    pages.release(old.table(), old.tree(), old.deadline());
                    pages.retain(table, old.tree(), deadline);
                });
                owned.add(new Owned(old.tree(), table, old.pages(), deadline));
            } else if (choice == 14) {
                store(pages -> pages.discardAll(table));
                owned.removeIf(each -> each.table() == table);
            } else {
                program.nowMillis += random.nextInt(80);
                program.wakeOnce();
                owned.removeIf(each -> each.deadline() <= program.nowMillis);
            }
        }
        program.passMillis(1_000);
        program.passMillis(1_000);

        owned.removeIf(each -> each.deadline() != Keyspace.NEVER);
        assertThat(program.rows("p"))
                .isEqualTo(owned.stream().mapToInt(Owned::pages).sum());
        assertThat(program.rows("o")).isEqualTo(owned.size()).isPositive();
        assertThat(program.rows("s")).isZero();
        store(pages -> owned.forEach(
                each -> assertThat(pages.get(each.tree(), each.pages())).isEqualTo(PAGE)));
    }

    private long tree(int table, int size, long deadline) {
        long[] id = new long[1];
        store(pages -> {
            id[0] = pages.newId();
            for (int number = 1; number <= size; number++) {
                pages.put(id[0], number, PAGE);
            }
            pages.retain(table, id[0], deadline);
        });
        return id[0];
    }

    private void discard(long tree) {
        store(pages -> {
            pages.release(0, tree, Keyspace.NEVER);
            pages.discard(tree);
        });
    }

    private void store(Consumer<PageStore> call) {
        program.call(context -> call.accept(new PageStore(context)));
    }

    private void assertNothingIsLeft() {
        assertThat(List.of(program.rows("p"), program.rows("o"), program.rows("s")))
                .containsOnly(0);
        assertThat(program.wakeTime()).isEqualTo(Keyspace.NEVER);
    }

    @Test
    void aTreeNoticesALeafThatHasLostACell() {
        program.call(context -> {
            PageStore store = new PageStore(context);
            PageCache pages = new PageCache(store, new CountingBudget(), true);
            Tree tree = new Tree(pages);
            for (int i = 0; i < 400; i++) {
                tree.insert(i, PAGE);
            }
            Bytes root = tree.takeChangedRoot();
            pages.writeBack();
            Page leaf = Page.decode(store.get(Tree.idIn(root), 1));
            leaf.remove(0, 1);
            store.put(Tree.idIn(root), 1, leaf.encode());

            Tree damaged = new Tree(new PageCache(store, new CountingBudget(), true), root);
            assertThatThrownBy(() -> damaged.at(0)).isInstanceOf(Invariant.Violation.class);
        });
    }
}
