package io.quorate.kv;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.List;

class MemoryKvStoreRaceTest {
    private static final Bytes A = Bytes.utf8("a");
    private static final Bytes B = Bytes.utf8("b");

    @RaceTest(
            @Planted(
                    in = MemoryKvStore.class,
                    right = "return holding(lock.writeLock(), change);",
                    wrong = "return holding(lock.readLock(), change);"))
    void aQuerySeesAWholeWriteOrTheClose() {
        explore(20, () -> {
            KvStore store = new MemoryKvStore();
            concurrently(
                    () -> {
                        store.apply(List.of(put(A), put(B)));
                        store.close();
                    },
                    () -> {
                        try {
                            boolean isWhole =
                                    store.read(view -> view.get("default", A).equals(view.get("default", B)));
                            check(isWhole, "a write is atomic");
                            long position = store.appliedPosition();
                            check(position == 0 || store.get("default", A).isPresent(), "nothing vanishes");
                            store.digest();
                        } catch (ConsensusException e) {
                            check(e.error() instanceof ConsensusError.Closed, "only the close fails a query");
                        }
                    });
        });
    }

    private static PositionedOperation put(Bytes key) {
        return new PositionedOperation(1, new KvOperation.Put("default", key, Bytes.EMPTY));
    }
}
