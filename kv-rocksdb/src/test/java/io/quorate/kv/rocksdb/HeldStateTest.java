package io.quorate.kv.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.StateSnapshot;
import io.quorate.kv.HeldState;
import io.quorate.kv.KvOperation;
import io.quorate.kv.PositionedOperation;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A held state is what it was, whatever is written to the store. */
class HeldStateTest {

    private static final Bytes KEY = Bytes.utf8("key");

    @TempDir
    Path scratch = Path.of("");

    private RocksKvStore store;

    @BeforeEach
    void open() {
        store = Stores.open(scratch.resolve("store"), false, Map.of());
        apply(1, new KvOperation.CreateColumnFamily("other"));
        apply(2, new KvOperation.Put("other", KEY, Bytes.utf8("old")));
    }

    @AfterEach
    void close() {
        store.close();
    }

    private void apply(long position, KvOperation operation) {
        store.apply(List.of(new PositionedOperation(position, operation)));
    }

    private static Optional<Bytes> valueIn(HeldState state) {
        return state.read(view -> view.get("other", KEY));
    }

    @Test
    void staysWhileItsColumnFamilyIsDropped() {
        try (HeldState held = store.hold().orElseThrow()) {
            apply(3, new KvOperation.Put("other", KEY, Bytes.utf8("new")));
            apply(4, new KvOperation.DropColumnFamily("other"));
            assertThat(valueIn(held)).contains(Bytes.utf8("old"));
        }
    }

    @Test
    void endsWithTheDatabaseThatARestoreReplaces() throws IOException {
        ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
        try (StateSnapshot now = store.snapshot()) {
            now.writeTo(snapshot);
        }
        NativeDatabase replaced = store.database();
        try (HeldState held = store.hold().orElseThrow()) {
            store.restore(2, new ByteArrayInputStream(snapshot.toByteArray()));

            assertThatThrownBy(() -> valueIn(held)).isInstanceOf(UncheckedIOException.class);
            assertThat(replaced.directory()).doesNotExist();
        }
    }

    @Test
    void endsWithTheStore() {
        HeldState held = store.hold().orElseThrow();
        store.close();
        assertThatThrownBy(() -> valueIn(held)).isInstanceOf(UncheckedIOException.class);
        held.close();
    }
}
