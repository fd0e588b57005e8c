package io.quorate.server.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.ReadMode;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvLimits;
import io.quorate.kv.PositionedCommand;
import io.quorate.kv.program.TimeToLive;
import io.quorate.kv.state.VersionedStore;
import io.quorate.server.thread.ManualScheduler;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ExpiryReadsTest {

    private static final Bytes KEY = Bytes.utf8("key");

    private final VersionedStore store = new VersionedStore(new FakeKvStore());

    /** The clock of the node is an hour past the key's deadline. */
    private final ManualScheduler scheduler = new ManualScheduler(0);

    private final ExpiryReads reads = new ExpiryReads(store, KvLimits.DEFAULT, () -> 3_600_100, scheduler);

    @BeforeEach
    void putAKeyThatExpires() {
        apply(
                new KvCommand.Run(
                        TimeToLive.ID,
                        TimeToLive.put("default", KEY, KEY, 100).arguments(),
                        KvLimits.DEFAULT,
                        List.of()),
                0);
    }

    @Test
    void readsOfAnOverdueKeyWaitForTheTick() {
        assertThat(get(Bytes.utf8("other"))).isDone();
        CompletableFuture<Optional<Bytes>> value = get(KEY);
        CompletableFuture<Long> version = reads.readVersion(ReadMode.LINEARIZABLE, ExpiryReadsTest::atOnce)
                .toCompletableFuture();

        apply(new KvCommand.EndSession(0), 100);
        apply(new KvCommand.Tick(), 100);

        assertThat(value).isCompletedWithValue(Optional.empty());
        assertThat(version).isCompletedWithValue(3L);
    }

    @Test
    void withoutATickTheKeyIsShownAndOnlyTheFirstReadWaits() {
        CompletableFuture<Optional<Bytes>> first = get(KEY);
        assertThat(first).isNotDone();

        scheduler.advance(1_000);

        assertThat(first).isCompletedWithValue(Optional.of(KEY));
        assertThat(get(KEY)).isCompletedWithValue(Optional.of(KEY));
    }

    private CompletableFuture<Optional<Bytes>> get(Bytes key) {
        return reads.get("default", key, ReadMode.LINEARIZABLE, ExpiryReadsTest::atOnce)
                .toCompletableFuture();
    }

    private static <T> CompletionStage<T> atOnce(ReadMode mode, Supplier<T> query) {
        return CompletableFuture.supplyAsync(query, Runnable::run);
    }

    private void apply(KvCommand.Action action, long time) {
        store.apply(List.of(
                new PositionedCommand(store.appliedPosition() + 1, new KvCommand(action, Optional.empty(), time))));
    }
}
