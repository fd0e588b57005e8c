package io.quorate.store.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.Settings;
import io.quorate.api.TransactionalStore.UncertainFailure;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvStore;
import io.quorate.kv.KvStoreContext;
import io.quorate.kv.rocksdb.RocksKvStoreProvider;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which failures are rejections, which are this machine's, and which the group must judge. */
class FailureTest {

    private static final InstantSource TIME = InstantSource.fixed(Instant.EPOCH);
    private static final Bytes KEY = Bytes.utf8("key");

    private RocksStore store;

    /** Runs before each read of a key and each write of the underlying store. */
    private Runnable fault = () -> {};

    /** @param before gets the name and the arguments of each call of the underlying store */
    static RocksStore open(Path folder, BiConsumer<String, Object[]> before) {
        RocksKvStoreProvider provider = new RocksKvStoreProvider();
        KvStore real = provider.open(new KvStoreContext(folder, KvLimits.DEFAULT, false, Settings.defaults(provider)));
        InvocationHandler handler = (proxy, method, arguments) -> {
            before.accept(method.getName(), arguments);
            try {
                return method.invoke(real, arguments);
            } catch (InvocationTargetException e) {
                throw e.getTargetException();
            }
        };
        return new RocksStore(
                (KvStore)
                        Proxy.newProxyInstance(KvStore.class.getClassLoader(), new Class<?>[] {KvStore.class}, handler),
                folder);
    }

    @BeforeEach
    void create(@TempDir Path folder) {
        store = open(folder, (method, arguments) -> {
            if (method.equals("get") || method.equals("apply")) {
                fault.run();
            }
        });
    }

    @AfterEach
    void close() {
        store.close();
    }

    private void failWith(String message, boolean isInCommit) throws IOException {
        fault = () -> {
            throw new UncheckedIOException(new IOException(message));
        };
        KeyValues data = store.beginCommand(TIME);
        data.put(KEY, KEY);
        if (isInCommit) {
            store.endCommand();
            assertThatThrownBy(() -> store.commit(1, Map.of())).isExactlyInstanceOf(IOException.class);
        } else {
            assertThatThrownBy(() -> data.get(Bytes.EMPTY)).hasMessageContaining(message);
            assertThatThrownBy(store::endCommand).isExactlyInstanceOf(IOException.class);
        }
    }

    private void assertGoesOn() throws IOException {
        fault = () -> {};
        store.rollBack();
        assertThat(store.beginCommand(TIME).get(KEY)).isEmpty();
        store.endCommand();
        store.commit(1, Map.of());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBrokenDiskIsNotRolledBack(boolean isInCommit) throws IOException {
        failWith("Input/output error", isInCommit);

        assertThatThrownBy(store::rollBack).hasMessageContaining("Input/output error");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aShortageIsRolledBack(boolean isInCommit) throws IOException {
        failWith("Too many open files", isInCommit);

        assertGoesOn();
    }

    @Test
    void anErrorWithinTheStoreIsUncertain() throws IOException {
        Error error = new OutOfMemoryError();
        fault = () -> {
            throw error;
        };
        KeyValues data = store.beginCommand(TIME);
        data.put(KEY, KEY);
        assertThatThrownBy(() -> data.get(Bytes.EMPTY)).isSameAs(error);

        assertThatThrownBy(store::endCommand)
                .isInstanceOf(UncertainFailure.class)
                .hasCause(error);
        assertThatThrownBy(store::undoCommand).isInstanceOf(UncertainFailure.class);
        assertGoesOn();
    }

    @Test
    void aRangeThatEndsBeforeItBeginsIsARejection() throws IOException {
        KeyValues data = store.beginCommand(TIME);

        assertThatThrownBy(() -> data.range(KEY, Optional.of(Bytes.EMPTY)))
                .hasMessageContaining("ends before it begins");

        assertThat(store.undoCommand()).isTrue();
    }

    @Test
    void keysAndValuesBeyondTheServersLimitsAreCommitted() throws Exception {
        Bytes large = Bytes.wrap(new byte[9 << 20]);
        store.beginCommand(TIME).put(large, large);
        store.endCommand();

        store.commit(1, Map.of());

        long found = store.query(data -> data.withPrefix(large).count());
        assertThat(found).isEqualTo(1);
    }

    @Test
    void aCommandFailsBeforeItsChangesFillTheHeap() {
        Batch batch = new Batch(1 << 20);

        assertThatThrownBy(() ->
                        IntStream.range(0, 10_000).forEach(i -> batch.set(Bytes.utf8("key" + i), Optional.of(KEY))))
                .isInstanceOf(OutOfMemoryError.class);
        assertThat(batch.changes()).hasSizeBetween(1_000, 3_000);
    }

    @Test
    void aCommandIsRejectedIfWhatItLeavesIsTooLargeForACommit() {
        Optional<Bytes> value = Optional.of(Bytes.wrap(new byte[1 << 20]));
        Batch batch = new Batch(Long.MAX_VALUE);
        int count = Batch.COMMAND_BYTES_MAX >> 20;
        for (int i = 0; i < count; i++) {
            batch.set(Bytes.utf8("key" + i), value);
        }

        assertThatThrownBy(batch::keepCommand).hasMessageContaining("split it");

        batch.undoCommand();
        for (int i = 0; i < count; i++) {
            batch.set(KEY, value);
        }
        batch.keepCommand();
        assertThat(batch.take(1)).hasSize(1);
    }
}
