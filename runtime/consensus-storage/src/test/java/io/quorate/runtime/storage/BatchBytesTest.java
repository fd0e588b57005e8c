package io.quorate.runtime.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Settings;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BatchBytesTest {

    @ParameterizedTest
    @CsvSource({"32MiB, 4096, 32", "32MiB, 256, 8", "32MiB, 64, 4", "1MiB, 64, 1"})
    void aSmallHeapGetsSmallBatches(String setting, long heapMebibytes, long batchMebibytes) {
        Settings settings = Settings.of(new WalStorageProvider(), Map.of("batch_bytes", setting));

        assertThat(WalStorageProvider.batchBytes(settings, heapMebibytes << 20)).isEqualTo(batchMebibytes << 20);
    }
}
