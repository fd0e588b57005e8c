package io.quorate.server.paging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.Settings;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvOperation;
import io.quorate.kv.KvStoreContext;
import io.quorate.kv.KvStoreProvider;
import io.quorate.kv.MemoryKvStoreProvider;
import io.quorate.kv.PositionedCommand;
import io.quorate.kv.program.Programs;
import io.quorate.kv.state.KeptWindow;
import io.quorate.kv.state.Region;
import io.quorate.kv.state.VersionedStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PagePoolTest {
    private static final int LIMIT = 4 * Page.BYTES;

    @TempDir
    Path folder;

    private PagePool pool;

    @BeforeEach
    void create() {
        pool = new PagePool(folder.resolve("pages"), LIMIT);
    }

    private static Bytes randomBytes(Random random, int size) {
        byte[] bytes = new byte[size];
        random.nextBytes(bytes);
        return Bytes.wrap(bytes);
    }

    private static VersionedStore store(IntFunction<Region> memory) {
        KvStoreProvider provider = new MemoryKvStoreProvider();
        return new VersionedStore(
                provider.open(
                        new KvStoreContext(Path.of("unused"), KvLimits.DEFAULT, false, Settings.defaults(provider))),
                new KeptWindow(100, 1 << 20),
                Programs.of(),
                memory);
    }

    @Test
    void regionsThatEvictEachOtherKeepWhatWasWritten() {
        CompletableFuture.allOf(IntStream.range(0, 6)
                        .mapToObj(seed -> CompletableFuture.runAsync(
                                () -> appendAndRead(new Random(seed)), task -> new Thread(task).start()))
                        .toArray(CompletableFuture<?>[]::new))
                .join();
        assertThat(pool.residentBytes()).isZero();
        assertThat(folder).isEmptyDirectory();
    }

    private void appendAndRead(Random random) {
        Bytes all = randomBytes(random, 100 * Page.BYTES);
        try (PagedMemory memory = new PagedMemory(pool)) {
            Region region = memory.allocate(all.size());
            int at = 0;
            while (at < all.size()) {
                int end = Math.min(all.size(), at + 1 + random.nextInt(2 * Page.BYTES));
                region.put(at, all.slice(at, end));
                int from = random.nextInt(end);
                assertThat(region.get(from, end - from).equals(all.slice(from, end)))
                        .isTrue();
                assertThat(pool.residentBytes()).isLessThanOrEqualTo(LIMIT);
                at = end;
            }
        }
    }

    @Test
    void aReleasedRegionStaysReadableWhileItsSlotsAreReused() {
        Random random = new Random(1);
        Bytes written = randomBytes(random, 3 * LIMIT);
        try (PagedMemory memory = new PagedMemory(pool)) {
            Region region = memory.allocate(written.size());
            region.put(0, written);
            assertThat(region.isResident()).isFalse();

            region.release();
            assertThat(pool.residentBytes()).isZero();
            memory.allocate(written.size()).put(0, randomBytes(random, written.size()));

            assertThat(region.isResident()).isTrue();
            assertThat(region.get(0, written.size())).isEqualTo(written);
        }
    }

    @Test
    void aDamagedPageIsRefused() throws IOException {
        Path link = Files.createLink(folder.resolve("link"), Files.createFile(folder.resolve("pages")));
        try (PagedMemory memory = new PagedMemory(pool)) {
            Region region = memory.allocate(3 * LIMIT);
            region.put(0, randomBytes(new Random(1), 3 * LIMIT));
            Files.write(link, new byte[3 * LIMIT]);
            assertThatThrownBy(() -> region.getLong(0)).hasMessageContaining("checksum");
        }
    }

    @Test
    void aStateGivesBackThePagesOfOldVersions() {
        PagePool large = new PagePool(folder.resolve("large"), 1 << 30);
        try (PagedMemory memory = new PagedMemory(large)) {
            VersionedStore store = store(memory::allocate);
            for (int version = 1; version <= 30_000; version++) {
                Bytes key = Bytes.utf8("k".repeat(1_000) + version % 7);
                store.apply(List.of(new PositionedCommand(
                        version,
                        new KvCommand(
                                new KvCommand.Write(new KvOperation.Put("default", key, Bytes.utf8("v" + version))),
                                Optional.empty(),
                                0))));
                if (version > 7) {
                    assertThat(store.get("default", key, version - 1)).contains(Bytes.utf8("v" + (version - 7)));
                }
            }
            assertThat(large.residentBytes()).isBetween(1L << 20, 13L << 20);
        }
    }
}
