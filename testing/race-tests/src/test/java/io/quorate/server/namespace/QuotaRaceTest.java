package io.quorate.server.namespace;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Bytes;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvOperation;
import io.quorate.kv.KvStore;
import io.quorate.kv.MemoryKvStoreProvider;
import io.quorate.kv.PositionedCommand;
import io.quorate.kv.fake.ManualLoop;
import io.quorate.kv.program.Programs;
import io.quorate.kv.state.KeptWindow;
import io.quorate.kv.state.VersionedStore;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.List;
import java.util.Optional;

class QuotaRaceTest {

    private static final long AMPLE_BYTES = 1 << 20;

    @RaceTest(@Planted(in = Quota.class, right = "if (quotaBytes.getAsLong() != quota) {", wrong = "if (false) {"))
    void aQuotaThatIsChangedBackDuringAMeasurementRefusesNothing() {
        explore(80, () -> {
            Namespace namespace = new Namespace();
            namespace.scheduler.runDue();
            namespace.setQuota(1);
            concurrently(namespace.scheduler::runDue, () -> namespace.setQuota(AMPLE_BYTES));
            namespace.scheduler.runDue();
            check(!namespace.isFull, "writes are taken");
        });
    }

    /** It has more than one byte of data. */
    private static final class Namespace {
        final ManualLoop scheduler = new ManualLoop();
        volatile boolean isFull;
        private volatile long quotaBytes = AMPLE_BYTES;
        private Runnable onCatalog;

        Namespace() {
            VersionedStore store =
                    new VersionedStore(new MemoryKvStoreProvider().open(null), KeptWindow.DEFAULT, Programs.of());
            Bytes key = Bytes.utf8("key");
            KvCommand.Write write = new KvCommand.Write(new KvOperation.Put(KvStore.DEFAULT_COLUMN_FAMILY, key, key));
            store.apply(List.of(new PositionedCommand(1, new KvCommand(write, Optional.empty(), 0))));
            new Quota("a", () -> quotaBytes, this::listen, store, subject -> isFull = subject.isPresent(), scheduler)
                    .start();
        }

        private Runnable listen(Runnable listener) {
            onCatalog = listener;
            return () -> {};
        }

        void setQuota(long bytes) {
            quotaBytes = bytes;
            onCatalog.run();
        }
    }
}
