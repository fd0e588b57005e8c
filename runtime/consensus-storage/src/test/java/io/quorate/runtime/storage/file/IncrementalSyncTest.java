package io.quorate.runtime.storage.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.runtime.platform.DiskFile;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;

class IncrementalSyncTest {
    private static final long MILLI = 1_000_000;

    private long now;
    private int unsynced;
    private IntPredicate slowSyncs = number -> false;

    @Test
    void theStepGrowsUntilItsBytesMakeASyncSlower() throws IOException {
        assertThat(steps(40, 1)).startsWith(2, 2, 4, 8, 16, 32, 32, 32, 16, 16, 16, 16);
    }

    @Test
    void aDiskThatIsBoundByItsBytesKeepsSmallSteps() throws IOException {
        assertThat(steps(1, 8)).startsWith(2, 2, 4, 4, 4, 2, 2, 2, 2, 2).containsOnly(2, 4);
    }

    @Test
    void singleSlowSyncsDoNotShrinkTheStepWhichHasALimit() throws IOException {
        slowSyncs = number -> number % 3 == 2;

        assertThat(steps(40, 0)).isSorted().endsWith(64);
    }

    @Test
    void theStepGrowsAgainAfterASlowPeriod() throws IOException {
        slowSyncs = number -> number >= 3 && number < 9;

        assertThat(steps(40, 0)).containsSubsequence(8, 2, 64);
    }

    @Test
    void aFastDiskKeepsSmallSteps() throws IOException {
        assertThat(steps(1, 0)).containsOnly(2);
    }

    /** The MiB of the first syncs. */
    private List<Integer> steps(long millisOfSync, long millisOfMebibyte) throws IOException {
        List<Integer> steps = new ArrayList<>();
        DiskFile file = (DiskFile) Proxy.newProxyInstance(
                DiskFile.class.getClassLoader(), new Class<?>[] {DiskFile.class}, (proxy, method, arguments) -> {
                    now += (millisOfSync + unsynced * millisOfMebibyte) * MILLI;
                    now += slowSyncs.test(steps.size()) ? 100 * MILLI : 0;
                    steps.add(unsynced);
                    unsynced = 0;
                    return null;
                });
        IncrementalSync sync = new IncrementalSync(file, 2 << 20, () -> now);
        while (steps.size() < 40) {
            unsynced++;
            sync.written(1 << 20);
        }
        return steps;
    }
}
