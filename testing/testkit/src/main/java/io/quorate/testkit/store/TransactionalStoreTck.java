package io.quorate.testkit.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.StateSnapshot;
import io.quorate.api.TransactionalStore;
import io.quorate.support.OpenParts;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The contract of a {@link TransactionalStore}. Extend it with a class that has a constructor without arguments, since
 * a child process also runs it, and is killed.
 *
 * <p>A killed process loses what the store has not given to the operating system. The kit cannot cut the power, so it
 * does not notice a missing {@code fsync}.
 *
 * @param <T> what commands and queries reach the store through
 */
@Timeout(120)
public abstract class TransactionalStoreTck<T> {

    private static final Bytes ROW = Bytes.utf8("row");
    private static final Bytes OTHER_ROW = Bytes.wrap(new byte[] {0, -1});
    private static final int KILLS = 4;

    private final List<TransactionalStore<T>> opened = new ArrayList<>();
    private Path root = Path.of("");

    /** Opens the store in an existing folder, and creates it if the folder is empty. */
    protected abstract TransactionalStore<T> open(Path folder) throws Exception;

    /** Creates what the methods below need, such as a table. It is a store's first command. */
    protected void createSchema(T transaction) throws Exception {}

    /** Sets a key. Keys and values have up to a kilobyte. */
    protected abstract void put(T transaction, String key, String value) throws Exception;

    /** Reads a key. */
    protected abstract Optional<String> get(T transaction, String key) throws Exception;

    /** Makes a call of the transaction throw, as a full or broken disk would. */
    protected abstract void provokeFailure(T transaction) throws Exception;

    @BeforeEach
    final void setRoot(@TempDir Path folder) {
        root = folder;
    }

    @AfterEach
    final void closeStores() {
        OpenParts.closeAll(opened);
    }

    private TransactionalStore<T> openIn(String name) throws Exception {
        TransactionalStore<T> store = open(Files.createDirectories(root.resolve(name)));
        opened.add(store);
        return store;
    }

    /** A store at position 1. */
    private TransactionalStore<T> create(String name) throws Exception {
        TransactionalStore<T> store = openIn(name);
        initialize(store);
        return store;
    }

    final void initialize(TransactionalStore<T> store) throws Exception {
        createSchema(begin(store));
        store.endCommand();
        store.commit(1, Map.of());
    }

    private T begin(TransactionalStore<T> store) throws IOException {
        return store.beginCommand(InstantSource.fixed(Instant.EPOCH));
    }

    final void command(TransactionalStore<T> store, String key, String value) throws Exception {
        put(begin(store), key, value);
        store.endCommand();
    }

    final Optional<String> read(TransactionalStore<T> store, String key) throws Exception {
        return store.query(transaction -> get(transaction, key));
    }

    static Map<Bytes, Optional<Bytes>> row(String value) {
        return Map.of(ROW, Optional.of(Bytes.utf8(value)));
    }

    static byte[] bytesOf(StateSnapshot snapshot) throws IOException {
        try (snapshot) {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            snapshot.writeTo(out);
            return out.toByteArray();
        }
    }

    private void assertState(TransactionalStore<T> store, long position, String value) throws Exception {
        assertThat(store.position()).as("the position").isEqualTo(position);
        assertThat(read(store, "a")).as("the data").contains(value);
        assertThat(store.sessionRows()).as("the session rows").isEqualTo(Map.of(ROW, Bytes.utf8(value)));
    }

    private void commitState(TransactionalStore<T> store, long position, String value) throws Exception {
        command(store, "a", value);
        store.commit(position, row(value));
    }

    @Test
    final void aNewStoreIsAtPositionZeroWithoutSessionRows() throws Exception {
        TransactionalStore<T> store = openIn("one");

        assertThat(store.position()).isZero();
        assertThat(store.sessionRows()).isEmpty();
    }

    @Test
    final void commandsSeeTheirBatchAndQueriesOnlyWhatIsCommitted() throws Exception {
        TransactionalStore<T> store = create("one");
        command(store, "a", "1");

        assertThat(get(begin(store), "a")).contains("1");
        store.endCommand();
        assertThat(read(store, "a")).isEmpty();
        assertThat(store.position()).isEqualTo(1);
        store.commit(5, row("1"));
        assertState(store, 5, "1");
    }

    @Test
    final void anUndoneCommandLeavesNothing() throws Exception {
        TransactionalStore<T> store = create("one");
        command(store, "a", "1");
        T undone = begin(store);
        put(undone, "a", "2");
        put(undone, "a", "3");
        put(undone, "b", "2");

        if (!store.undoCommand()) {
            command(store, "a", "1");
        }
        command(store, "c", "4");
        store.commit(2, row("1"));

        assertState(store, 2, "1");
        assertThat(read(store, "b")).isEmpty();
        assertThat(read(store, "c")).contains("4");
    }

    @Test
    final void aFailureThatTheApplicationSwallowsFailsTheEndOfTheCommand() throws Exception {
        TransactionalStore<T> store = create("one");
        T transaction = begin(store);
        assertThatThrownBy(() -> provokeFailure(transaction));

        assertThatThrownBy(store::endCommand).isInstanceOf(IOException.class);
    }

    @Test
    final void aFailureIsNeverUndoneLikeARejection() throws Exception {
        TransactionalStore<T> store = create("one");
        T transaction = begin(store);
        assertThatThrownBy(() -> provokeFailure(transaction));

        assertThatThrownBy(store::undoCommand).isInstanceOf(IOException.class);
    }

    @Test
    final void rollingBackReturnsToTheLastCommitFromAnyPoint() throws Exception {
        TransactionalStore<T> store = create("one");
        commitState(store, 2, "1");
        store.rollBack();

        command(store, "b", "between commands");
        store.rollBack();

        command(store, "b", "before an open command");
        T open = begin(store);
        put(open, "a", "in an open command");
        store.rollBack();
        assertThatThrownBy(() -> put(open, "a", "too late"));

        command(store, "b", "before an undone command");
        put(begin(store), "a", "in an undone command");
        store.undoCommand();
        store.rollBack();

        assertGoesOnFromTheLastCommit(store);
    }

    @Test
    final void rollingBackRepairsAStackOverflowWithinTheStore() throws Exception {
        TransactionalStore<T> store = create("one");
        commitState(store, 2, "1");
        T transaction = begin(store);
        assertThatThrownBy(() -> putRecursively(transaction, Integer.MAX_VALUE));

        store.rollBack();

        assertGoesOnFromTheLastCommit(store);
    }

    private void putRecursively(T transaction, int depth) throws Exception {
        if (depth > 0) {
            put(transaction, "b", "depth " + depth);
            putRecursively(transaction, depth - 1);
        }
    }

    /** The last commit was at position 2, with the value 1. */
    private void assertGoesOnFromTheLastCommit(TransactionalStore<T> store) throws Exception {
        assertState(store, 2, "1");
        T next = begin(store);
        assertThat(get(next, "a")).contains("1");
        assertThat(get(next, "b")).isEmpty();
        store.endCommand();
        commitState(store, 3, "2");
        assertState(store, 3, "2");
        assertThat(read(store, "b")).isEmpty();
    }

    @Test
    final void queriesAndSnapshotsOutlastARollBack() throws Exception {
        TransactionalStore<T> store = create("one");
        commitState(store, 2, "1");
        StateSnapshot snapshot = store.snapshot();
        FutureTask<Boolean> failure = new FutureTask<>(() -> {
            put(begin(store), "a", "2");
            store.rollBack();
            commitState(store, 3, "3");
            return true;
        });

        List<Optional<String>> seen = store.query(transaction -> {
            Optional<String> before = get(transaction, "a");
            new Thread(failure).start();
            failure.get(1, TimeUnit.MINUTES);
            return List.of(before, get(transaction, "a"));
        });

        assertThat(seen).containsOnly(Optional.of("1"));
        TransactionalStore<T> target = openIn("other");
        target.restore(2, new ByteArrayInputStream(bytesOf(snapshot)));
        assertState(target, 2, "1");
    }

    @Test
    final void aTransactionEndsWithItsCommand() throws Exception {
        TransactionalStore<T> store = create("one");
        T kept = begin(store);
        store.endCommand();

        assertThatThrownBy(() -> put(kept, "a", "1"));
    }

    @Test
    final void aQueryChangesNothing() throws Exception {
        TransactionalStore<T> store = create("one");

        assertThatThrownBy(() -> store.query(transaction -> {
            put(transaction, "a", "2");
            return true;
        }));

        assertThat(read(store, "a")).isEmpty();
        commitState(store, 2, "1");
        assertState(store, 2, "1");
    }

    @Test
    final void aQuerySeesOneStateWhileCommandsGoOn() throws Exception {
        TransactionalStore<T> store = create("one");
        command(store, "b", "1");
        commitState(store, 2, "1");
        FutureTask<Boolean> change = new FutureTask<>(() -> {
            command(store, "b", "2");
            commitState(store, 3, "2");
            return true;
        });

        List<Optional<String>> seen = store.query(transaction -> {
            Optional<String> before = get(transaction, "a");
            new Thread(change).start();
            change.get(1, TimeUnit.MINUTES);
            return List.of(before, get(transaction, "a"), get(transaction, "b"));
        });

        assertThat(seen).containsOnly(Optional.of("1"));
    }

    @Test
    final void aQueryWithAPositionSeesThatStateWhileCommandsGoOn() throws Exception {
        TransactionalStore<T> store = create("one");
        commitState(store, 2, "1");
        FutureTask<Boolean> change = new FutureTask<>(() -> {
            commitState(store, 3, "2");
            return true;
        });

        Optional<String> seen = store.queryWithPosition(position -> transaction -> {
            new Thread(change).start();
            change.get(1, TimeUnit.MINUTES);
            return position + ": " + get(transaction, "a").orElseThrow();
        });

        // A store need not offer such queries.
        assertThat(seen.orElse("2: 1")).isEqualTo("2: 1");
    }

    @Test
    final void sessionRowsAreAnyBytesAndCanBeDeleted() throws Exception {
        TransactionalStore<T> store = create("one");
        store.commit(2, Map.of(ROW, Optional.of(ROW), OTHER_ROW, Optional.of(Bytes.EMPTY)));
        store.commit(3, Map.of(ROW, Optional.empty(), Bytes.utf8("unknown"), Optional.empty()));
        store.commit(7, Map.of());

        assertThat(store.sessionRows()).isEqualTo(Map.of(OTHER_ROW, Bytes.EMPTY));
        assertThat(store.position()).isEqualTo(7);
    }

    @Test
    final void closingKeepsWhatIsCommittedAndDiscardsTheBatch() throws Exception {
        TransactionalStore<T> store = create("one");
        commitState(store, 2, "1");
        command(store, "a", "2");

        store.close();

        assertState(openIn("one"), 2, "1");
    }

    @Test
    final void aSnapshotHasTheStateOfItsCaptureAndReplacesAllOfAnother() throws Exception {
        TransactionalStore<T> source = create("one");
        commitState(source, 9, "1");
        StateSnapshot snapshot = source.snapshot();
        commitState(source, 10, "2");
        TransactionalStore<T> target = create("other");
        command(target, "b", "3");
        target.commit(2, Map.of(OTHER_ROW, Optional.of(ROW)));

        assertThat(snapshot.position()).isEqualTo(9);
        target.restore(9, new ByteArrayInputStream(bytesOf(snapshot)));

        assertState(target, 9, "1");
        assertThat(read(target, "b")).isEmpty();
        commitState(target, 11, "4");
        target.close();
        assertState(openIn("other"), 11, "4");
    }

    @Test
    final void aSnapshotThatIsCutShortChangesNothing() throws Exception {
        TransactionalStore<T> source = create("one");
        commitState(source, 9, "1");
        byte[] whole = bytesOf(source.snapshot());
        TransactionalStore<T> target = create("other");
        commitState(target, 2, "2");

        assertThatThrownBy(() -> target.restore(9, new ByteArrayInputStream(whole, 0, whole.length / 2)))
                .isInstanceOf(IOException.class);

        assertState(target, 2, "2");
        commitState(target, 3, "3");
        assertState(target, 3, "3");
    }

    @Test
    final void theCanonicalFormDependsOnTheDataAlone() throws Exception {
        TransactionalStore<T> batched = create("one");
        TransactionalStore<T> single = create("other");
        for (int i = 0; i < 20; i++) {
            command(batched, "key" + i % 7, "value" + i);
            command(single, "key" + i % 7, "value" + i);
            single.commit(2 + i, row("row" + i));
        }
        batched.commit(99, Map.of());
        TransactionalStore<T> restored = openIn("third");
        restored.restore(99, new ByteArrayInputStream(bytesOf(batched.snapshot())));
        StateSnapshot earlier = batched.canonicalForm();
        command(batched, "key0", "other");
        batched.commit(100, Map.of());

        assertThat(bytesOf(earlier))
                .isEqualTo(bytesOf(single.canonicalForm()))
                .isEqualTo(bytesOf(restored.canonicalForm()))
                .isNotEqualTo(bytesOf(batched.canonicalForm()));
    }

    @Test
    final void aKilledProcessLeavesOneCommitThatIsNoOlderThanItsLastSnapshot() throws Exception {
        create("one").close();
        Random random = new Random(1);
        for (int kill = 0; kill < KILLS; kill++) {
            long durable = KilledProcess.run(getClass(), root.resolve("one"), random);

            try (TransactionalStore<T> store = open(root.resolve("one"))) {
                assertThat(store.position()).as("the position after a crash").isGreaterThanOrEqualTo(durable);
                String value = KilledProcess.valueAt(store.position());
                assertState(store, store.position(), value);
                assertThat(read(store, "z")).as("the end of the batch").contains(value);
            }
        }
    }
}
