package io.quorate.server.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Settings;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvOperation;
import io.quorate.kv.KvStore;
import io.quorate.kv.KvStoreContext;
import io.quorate.kv.KvStoreProvider;
import io.quorate.kv.MemoryKvStoreProvider;
import io.quorate.kv.PositionedCommand;
import io.quorate.kv.state.KeptWindow;
import io.quorate.kv.state.VersionedStore;
import io.quorate.server.kv.HistoryRelease;
import io.quorate.server.thread.ManualScheduler;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

final class HistoryFlushTest {

    private static final int VERSIONS = 2_000;

    private final ManualScheduler scheduler = new ManualScheduler(0);
    private final KvStoreProvider memory = new MemoryKvStoreProvider();
    private final VersionedStore store = new VersionedStore(
            memory.open(new KvStoreContext(Path.of("unused"), KvLimits.DEFAULT, false, Settings.defaults(memory))),
            new KeptWindow(VERSIONS, 64 << 20));
    private boolean isFull = true;
    private final HistoryFlush flush =
            new HistoryFlush(store::historyExtent, () -> apply(HistoryRelease.NO_OP), () -> isFull, scheduler);

    private CompletionStage<Long> apply(KvCommand.Action action) {
        KvCommand command = new KvCommand(action, Optional.empty(), 1);
        store.apply(List.of(new PositionedCommand(store.appliedPosition() + 1, command)));
        return CompletableFuture.completedFuture(store.version());
    }

    private void putAndDelete(int mebibytes) {
        Bytes key = Bytes.utf8("k");
        for (int i = 0; i < mebibytes; i++) {
            apply(new KvCommand.Write(
                    new KvOperation.Put(KvStore.DEFAULT_COLUMN_FAMILY, key, Bytes.wrap(new byte[1 << 20]))));
            apply(new KvCommand.Write(new KvOperation.Delete(KvStore.DEFAULT_COLUMN_FAMILY, key)));
        }
        flush.onRemoval();
    }

    @Test
    void deletedValuesLeaveTheHistoryLittleByLittle() {
        putAndDelete(20);

        scheduler.advance(2_500);
        assertThat(store.historyExtent().bytes()).isBetween(10L << 20, 19L << 20);

        scheduler.advance(60_000);
        assertThat(store.historyExtent().bytes()).isZero();
        assertThat(store.version()).isLessThan(2 * VERSIONS);
    }

    @Test
    void aSmallHistoryIsNotWorthTheLogSpace() {
        putAndDelete(2);
        scheduler.advance(60_000);

        assertThat(store.version()).isEqualTo(4);
    }

    @Test
    void theHistoryStaysOnceWritesHaveResumed() {
        putAndDelete(20);
        isFull = false;
        scheduler.advance(60_000);

        assertThat(store.version()).isEqualTo(40);
    }

    @Test
    void theLogIsPushedOnlyByTheFirstRemoval() {
        flush.logHasGrown();
        scheduler.advance(60_000);
        assertThat(store.version()).isZero();

        for (int i = 0; i < 3; i++) {
            flush.onRemoval();
            scheduler.advance(60_000);
        }

        assertThat(store.version())
                .isBetween((long) HistoryFlush.LOG_ENTRIES, (long) HistoryFlush.LOG_ENTRIES + HistoryFlush.BATCH_MAX);
    }
}
