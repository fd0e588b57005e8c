package io.quorate.runtime.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileDiskTest {

    private static final int NODES = 3;
    private static final int ROUNDS = 200;

    @TempDir private Path folder;

    @Test
    void nodesThatStartTogetherCreateTheirCommonFolder() throws Exception {
        ExecutorService nodes = Executors.newFixedThreadPool(NODES);
        try {
            for (int round = 0; round < ROUNDS; round++) {
                Path common = folder.resolve("data-" + round);
                CyclicBarrier together = new CyclicBarrier(NODES);
                List<Callable<Path>> starts = new ArrayList<>();
                for (int node = 1; node <= NODES; node++) {
                    Path own = common.resolve("node-" + node);
                    starts.add(
                            () -> {
                                together.await();
                                return FileDisk.in(own).directory();
                            });
                }
                for (Future<Path> made : nodes.invokeAll(starts)) {
                    assertThat(made.get()).isDirectory();
                }
            }
        } finally {
            nodes.shutdownNow();
        }
    }
}
