package io.quorate.kv.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.HeldState;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvCursor;
import io.quorate.kv.KvOperation;
import io.quorate.kv.KvStore;
import io.quorate.kv.KvView;
import io.quorate.kv.Mutation;
import io.quorate.kv.PositionedCommand;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.RangeResult;
import io.quorate.kv.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Readers with views of different age, which share what they know about the history. */
class HistoryIndexTest {

    private static final String MAIN = KvStore.DEFAULT_COLUMN_FAMILY;
    private static final RangeQuery ALL =
            new RangeQuery(MAIN, Bytes.EMPTY, Optional.empty(), 1_000, false, false);

    private final HistoryIndex shared = new HistoryIndex();

    /** A state at some version. All of them are made by the same commands. */
    private static final class State {
        private final KvStore store = MemoryStores.packing(MemoryStores.open());
        private final VersionedStore versioned;

        State(KeptWindow window) {
            versioned = new VersionedStore(store, window);
        }

        static State at(long version) {
            return at(version, KeptWindow.DEFAULT);
        }

        static State at(long version, KeptWindow window) {
            State state = new State(window);
            state.writeUpTo(version);
            return state;
        }

        /** Each version writes one of 499 keys. */
        void writeUpTo(long version) {
            List<PositionedCommand> commands = new ArrayList<>();
            for (long next = versioned.appliedPosition() + 1; next <= version; next++) {
                Bytes key = Bytes.utf8("k" + next * next % 997);
                commands.add(command(next, new KvOperation.Put(MAIN, key, Layout.number(next))));
            }
            versioned.apply(commands);
        }

        private static PositionedCommand command(long version, KvOperation operation) {
            return new PositionedCommand(
                    version, new KvCommand(new KvCommand.Write(operation), Optional.empty(), 0));
        }

        /** Reads with a view that tells a position below what it contains. */
        RangeResult read(long version, long position, HistoryIndex known) {
            return store.read(
                    view ->
                            new PastReader(new TestView(view, position), known, MAIN, version)
                                    .range(ALL));
        }

        void requireRight(long version, long position, HistoryIndex known) {
            assertThat(read(version, position, known))
                    .as("version %s of %s, told %s", version, store.appliedPosition(), position)
                    .isEqualTo(read(version, store.appliedPosition(), new HistoryIndex()));
        }
    }

    /** A view that tells a given position, and notes the column family of each cursor. */
    private record TestView(KvView view, long position, List<String> searched) implements KvView {
        TestView(KvView view, long position) {
            this(view, position, new ArrayList<>());
        }

        @Override
        public List<String> columnFamilies() {
            return view.columnFamilies();
        }

        @Override
        public Optional<Bytes> get(String columnFamily, Bytes key) {
            return view.get(columnFamily, key);
        }

        @Override
        public KvCursor cursor(String columnFamily) {
            searched.add(columnFamily);
            return view.cursor(columnFamily);
        }
    }

    @Test
    void whatAViewContainsAboveItsPositionCountsAsWritten() {
        RangeResult then = State.at(100).read(100, 100, new HistoryIndex());
        State later = State.at(101);
        assertThat(later.read(100, 100, shared)).isEqualTo(then);
        assertThat(later.read(100, 101, shared)).isEqualTo(then);
    }

    @Test
    void theHistoryOfAHeldStateIsSearchedOnce() {
        KvStore store = State.at(120).store;
        List<String> searched = new ArrayList<>();
        HeldState state =
                new HeldState() {
                    @Override
                    public <T> T read(Function<KvView, T> query) {
                        return store.read(
                                view -> query.apply(new TestView(view, view.position(), searched)));
                    }

                    @Override
                    public void close() {}
                };
        HeldRanges held = new HeldRanges(state, 100, Runnable::run);
        RangeQuery unwritten = RangeQuery.prefix(MAIN, Bytes.utf8("z"), 10);

        held.range(unwritten).toCompletableFuture().join();
        assertThat(searched).contains(Layout.FAMILY);
        searched.clear();
        held.range(unwritten).toCompletableFuture().join();
        assertThat(searched).containsOnly(MAIN);
        assertThat(held.range(ALL))
                .isCompletedWithValue(State.at(100).read(100, 100, new HistoryIndex()));
    }

    @Test
    void anOlderViewLeavesNothingOutForOthers() {
        State old = State.at(5_000);
        State present = State.at(6_510);
        old.requireRight(4_900, 5_000, shared);
        present.requireRight(6_500, 6_510, shared);
        old.requireRight(4_900, 5_000, shared);
        present.requireRight(4_900, 6_510, shared);
        present.requireRight(5_600, 6_510, shared);
    }

    @Test
    void aViewWithoutOldHistoryLeavesNothingOutForOthers() {
        KeptWindow window = new KeptWindow(100, Long.MAX_VALUE);
        State.at(450, window).requireRight(440, 450, shared);
        State.at(610, window).requireRight(520, 610, shared);
        State.at(500, window).requireRight(460, 500, shared);
    }

    @Test
    void readersOfAnyAgeSeeEachVersionAsItWas() {
        Random random = new Random(1);
        List<State> states = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            states.add(new State(new KeptWindow(300, Long.MAX_VALUE)));
        }
        long newest = 0;
        for (int round = 0; round < 50; round++) {
            newest += random.nextInt(200);
            State written = states.get(random.nextInt(states.size()));
            written.writeUpTo(newest);
            for (int i = 0; i < 5; i++) {
                State state = states.get(random.nextInt(states.size()));
                long last = state.versioned.appliedPosition();
                long oldest = state.versioned.stats().oldestVersion();
                long version = last - random.nextInt((int) (last - oldest) + 1);
                long position = last - random.nextInt((int) (last - version) + 1);
                state.requireRight(version, position, shared);
            }
        }
    }

    /** What is known shows when a version is asked for whose history is deleted. */
    @Test
    void keysThatNobodyMayAskForAreForgotten() {
        State state = new State(new KeptWindow(5, Long.MAX_VALUE));
        for (int version = 1; version <= 30; version++) {
            Mutation[] puts = new Mutation[1_000];
            for (int i = 0; i < puts.length; i++) {
                puts[i] = new Mutation.Put(MAIN, Layout.number(version * 1_000L + i), Bytes.EMPTY);
            }
            KvCommand.Commit commit = new KvCommand.Commit(Transaction.blind(puts));
            state.versioned.apply(
                    List.of(
                            new PositionedCommand(
                                    version, new KvCommand(commit, Optional.empty(), 0))));
            assertThat(above(state, version)).isEmpty();
        }
        assertThat(above(state, 1).size()).isLessThan(15_000);
    }

    private List<Bytes> above(State state, long version) {
        return state.store.read(
                view ->
                        shared.keys()
                                .above(version, view, 0, KeyRange.all(MAIN), false, 1_000_000));
    }
}
