package io.quorate.server.kv;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Bytes;
import io.quorate.api.ReadMode;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvLimits;
import io.quorate.kv.MemoryKvStoreProvider;
import io.quorate.kv.PositionedCommand;
import io.quorate.kv.fake.ManualLoop;
import io.quorate.kv.program.Programs;
import io.quorate.kv.program.TimeToLive;
import io.quorate.kv.state.KeptWindow;
import io.quorate.kv.state.VersionedStore;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;

class ExpiryReadsRaceTest {
    private static final Bytes KEY = Bytes.utf8("key");
    private static final Programs PROGRAMS = Programs.of();
    private static final KvCommand.Run PUT = new KvCommand.Run(
            TimeToLive.ID, TimeToLive.put("default", KEY, KEY, 1).arguments(), KvLimits.DEFAULT, List.of());

    @RaceTest(@Planted(in = ExpiryReads.class, right = "timeOut(number)); check(waiter);", wrong = "timeOut(number));"))
    void aReadOfAnOverdueKeyEndsWithTheTickThatDeletesIt() {
        explore(40, () -> {
            VersionedStore store =
                    new VersionedStore(new MemoryKvStoreProvider().open(null), KeptWindow.DEFAULT, PROGRAMS);
            apply(store, 1, PUT);
            ExpiryReads reads = new ExpiryReads(store, KvLimits.DEFAULT, () -> 2_000, new ManualLoop());
            AtomicReference<CompletionStage<Optional<Bytes>>> read = new AtomicReference<>();
            concurrently(
                    () -> read.set(reads.get(
                            "default",
                            KEY,
                            ReadMode.LINEARIZABLE,
                            (mode, query) -> CompletableFuture.supplyAsync(query, Runnable::run))),
                    () -> apply(store, 2, new KvCommand.Tick()));
            check(
                    read.get().toCompletableFuture().getNow(Optional.of(KEY)).isEmpty(),
                    "the read ends without its timeout, and finds no key");
        });
    }

    private static void apply(VersionedStore store, long position, KvCommand.Action action) {
        store.apply(
                List.of(new PositionedCommand(position, new KvCommand(action, Optional.empty(), position * 1_000))));
    }
}
