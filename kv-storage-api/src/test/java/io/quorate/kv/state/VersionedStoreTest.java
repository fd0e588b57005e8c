package io.quorate.kv.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvOperation;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.KvStore;
import io.quorate.kv.PositionedCommand;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class VersionedStoreTest {

    private Consumer<String> beforeStoreCall = method -> {};
    private final VersionedStore versions =
            new VersionedStore(MemoryStores.observed(MemoryStores.open(), method -> beforeStoreCall.accept(method)));

    private Optional<Bytes> get() {
        return versions.get("default", Bytes.utf8("k"));
    }

    private static PositionedCommand put(long position) {
        return new PositionedCommand(
                position,
                new KvCommand(
                        new KvCommand.Write(
                                new KvOperation.Put("default", Bytes.utf8("k"), Bytes.utf8("v" + position))),
                        Optional.empty(),
                        0));
    }

    @Test
    void listenerThatThrowsChangesNothingForAnybodyElse() {
        AtomicInteger notified = new AtomicInteger();
        versions.addListener(() -> {
            throw new IllegalStateException("the listener fails");
        });
        versions.addListener(notified::incrementAndGet);

        assertThat(versions.apply(List.of(put(1)))).containsExactly(new KvOutcome.Done(1));
        assertThat(versions.apply(List.of(put(2)))).containsExactly(new KvOutcome.Done(2));

        assertThat(notified).hasValue(2);
        assertThat(get()).contains(Bytes.utf8("v2"));
    }

    @Test
    void valueIsNotReadBeforeItIsStoredNorAfterTheStoreFailed() {
        versions.apply(List.of(put(1)));
        beforeStoreCall = method -> {
            if (method.equals("apply")) {
                assertThat(get()).contains(Bytes.utf8("v1"));
                throw new IllegalStateException("disk full");
            }
        };

        assertThatThrownBy(() -> versions.apply(List.of(put(2)))).hasMessage("disk full");
        assertThat(get()).contains(Bytes.utf8("v1"));
        assertThatThrownBy(() -> versions.restore(2, InputStream.nullInputStream()))
                .hasMessageStartingWith("the store failed");
    }

    @Test
    void restoredValueIsReadAsSoonAsTheStoreHasIt() throws IOException {
        KvStore ahead = MemoryStores.open();
        new VersionedStore(ahead).apply(List.of(put(1), put(2)));
        versions.apply(List.of(put(1)));
        List<Optional<Bytes>> whileLoading = new ArrayList<>();
        beforeStoreCall = method -> {
            if (method.equals("read")) {
                beforeStoreCall = next -> {};
                whileLoading.add(get());
            }
        };

        versions.restore(2, MemoryStores.snapshotOf(ahead));

        assertThat(whileLoading).containsOnly(Optional.of(Bytes.utf8("v2")));
    }
}
