package io.quorate.kv.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Settings;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RocksTuningTest {

    @ParameterizedTest
    @CsvSource({"512, 0B, 32, 16", "2048, 0B, 128, 64", "65536, 0B, 4096, 128", "512, 300MiB, 300, 300"})
    void cacheAndBufferFollowTheMemoryUnlessTheyAreSet(long memory, String set, long cache, long buffer) {
        Settings settings =
                Settings.of(new RocksKvStoreProvider(), Map.of("block_cache_bytes", set, "write_buffer_bytes", set));

        RocksTuning tuning = RocksTuning.of(settings, false, memory << 20, 65_536);

        assertThat(tuning.blockCacheBytes()).isEqualTo(cache << 20);
        assertThat(tuning.writeBufferBytes()).isEqualTo(buffer << 20);
    }

    @Test
    void theRowCacheFollowsTheHeapAndMayNotTakeMostOfIt() {
        long heap = Runtime.getRuntime().maxMemory();
        assertThat(withRowCache(0).rowCacheBytes()).isEqualTo(heap / 16);
        assertThat(withRowCache(heap / 2).rowCacheBytes()).isEqualTo(heap / 2);
        assertThat(withRowCache(heap / 2 + 1).rowCacheBytes()).isEqualTo(heap / 2);
    }

    private static RocksTuning withRowCache(long bytes) {
        return RocksTuning.of(Settings.of(new RocksKvStoreProvider(), Map.of("row_cache_bytes", bytes + "B")), false);
    }

    @ParameterizedTest
    @CsvSource({"512, 1024", "1024, 4096", "65536, 1048576"})
    void theDefaultsTakeAtMostAQuarterOfTheMemoryAndOfTheOpenFiles(long memory, long files) {
        RocksTuning tuning = RocksTuning.of(Settings.defaults(new RocksKvStoreProvider()), false, memory << 20, files);
        assertThat(tuning.blockCacheBytes()
                        + NativeOptions.MEMTABLES_MAX * tuning.writeBufferBytes()
                        + tuning.backlogBytesMax())
                .isLessThanOrEqualTo((memory << 20) / 4);
        assertThat(2L * tuning.openFilesMax() + RocksTuning.FOR_CHECKPOINTS.openFilesMax())
                .isLessThanOrEqualTo(files / 4);
    }
}
