package io.quorate.server.namespace;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Settings;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvOperation;
import io.quorate.kv.KvStoreContext;
import io.quorate.kv.MemoryKvStoreProvider;
import io.quorate.kv.PositionedCommand;
import io.quorate.kv.health.Concern;
import io.quorate.kv.program.Programs;
import io.quorate.kv.protocol.access.Requester;
import io.quorate.kv.state.KeptWindow;
import io.quorate.kv.state.VersionedStore;
import io.quorate.kv.v1.ErrorDetail;
import io.quorate.server.kv.Failures;
import io.quorate.server.kv.ReplicatedDatabase;
import io.quorate.server.node.TestNamespaces;
import io.quorate.server.node.TestNodes;
import io.quorate.server.status.StatusAssembler;
import io.quorate.server.thread.ManualScheduler;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QuotaTest {
    private static final int VALUE_BYTES = 16 << 10;
    private static final long QUOTA = 1 << 20;

    @TempDir
    Path directory;

    @Test
    void fullNamespaceRefusesOnlyItsOwnAdditions() throws IOException {
        try (TestNodes nodes = TestNodes.replicated(directory, 1)) {
            TestNamespaces namespaces = new TestNamespaces(nodes);
            nodes.leader();
            namespaces.create("shop", "raft", 1);
            ReplicatedDatabase shop = namespaces.replica(1, "shop").group().database();
            StatusAssembler status = namespaces.replica(1, "shop").status();
            for (int key = 0; key < 40; key++) {
                awaitPut(shop, key);
            }
            namespaces.edit(1, "shop", entry -> entry.setQuotaBytes(QUOTA));
            for (int key = 40; key < 64; key++) {
                awaitPut(shop, key);
            }
            TestNodes.await(() -> put(shop, 0).contains("'shop' has no room in its quota of 1 MiB"));
            assertThat(put(shop, 0)).startsWith("QUOTA_FULL: ");
            assertThat(Concern.allOf(status.get().build()))
                    .anyMatch(each -> each.problem().contains("quota"));
            assertThat(put(namespaces.replica(1, "default").group().database(), 0))
                    .isEmpty();
            assertThat(namespaces.replica(1, "default").status().get().getDiskFull())
                    .isFalse();

            assertThat(status.get().getQuotaBytes()).isEqualTo(QUOTA);
            assertThat(status.get().getNamespaceBytes()).isGreaterThan(QUOTA);
            namespaces
                    .replica(1, "shop")
                    .gate()
                    .access()
                    .changeUsers(new Requester("", "", "", ""), users -> users.setLoginRequired(true))
                    .toCompletableFuture()
                    .join();

            assertThat(run(shop, new KvOperation.Delete("default", key(63)))).isEmpty();
            awaitPut(shop, 63);
            TestNodes.await(() -> put(shop, 0).contains("raised the quota"));

            namespaces.edit(1, "shop", entry -> entry.setQuotaBytes(2 * QUOTA));
            awaitPut(shop, 64);
            assertThat(Concern.allOf(status.get().build()))
                    .noneMatch(each -> each.problem().contains("quota"));
        }
    }

    @Test
    void growthAboveTheQuotaCountsFromTheSmallestSize() {
        MemoryKvStoreProvider memory = new MemoryKvStoreProvider();
        VersionedStore store = new VersionedStore(
                memory.open(new KvStoreContext(directory, KvLimits.DEFAULT, false, Settings.defaults(memory))),
                KeptWindow.DEFAULT,
                Programs.of());
        ManualScheduler scheduler = new ManualScheduler(0);
        Quota quota = new Quota("shop", () -> QUOTA, listener -> () -> {}, store, state -> {}, scheduler);
        quota.start();
        List<Boolean> overruns = new ArrayList<>();

        for (int mebibytes : List.of(20, 35, 10, 25, 27, 25)) {
            fill(store, mebibytes);
            scheduler.advance(10_000);
            overruns.add(quota.isOverrun());
        }

        assertThat(overruns).containsExactly(false, false, false, false, true, false);
    }

    private static void fill(VersionedStore store, int mebibytes) {
        Bytes value = Bytes.wrap(new byte[VALUE_BYTES]);
        for (int key = 0; key < (40 << 20) / VALUE_BYTES; key++) {
            KvOperation operation = key < (mebibytes << 20) / VALUE_BYTES
                    ? new KvOperation.Put("default", key(key), value)
                    : new KvOperation.Delete("default", key(key));
            KvCommand command = new KvCommand(new KvCommand.Write(operation), Optional.empty(), 0);
            store.apply(List.of(new PositionedCommand(store.appliedPosition() + 1, command)));
        }
    }

    private static Bytes key(int number) {
        return Bytes.utf8("key" + number);
    }

    private static void awaitPut(ReplicatedDatabase database, int key) {
        TestNodes.await(() -> put(database, key).isEmpty());
    }

    private static String put(ReplicatedDatabase database, int key) {
        return run(database, new KvOperation.Put("default", key(key), Bytes.wrap(new byte[VALUE_BYTES])));
    }

    /** Returns the error, or nothing. */
    private static String describe(Throwable failure) {
        ErrorDetail error = new Failures(member -> "").of(failure).detail();
        return error.getReason() + ": " + error.getMessage();
    }

    private static String run(ReplicatedDatabase database, KvOperation operation) {
        return database.execute(new KvCommand.Write(operation), Optional.empty())
                .handle((version, failure) -> failure == null ? "" : describe(failure))
                .toCompletableFuture()
                .join();
    }
}
