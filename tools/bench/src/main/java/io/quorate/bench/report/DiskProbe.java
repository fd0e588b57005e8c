package io.quorate.bench.report;

import com.google.common.math.Quantiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/** Measures the latency of a sync, which is a lower bound for any durable write. */
public final class DiskProbe {

    private static final int BLOCK = 4 << 10;
    private static final int TIMES = 200;

    private DiskProbe() {}

    /**
     * Repeatedly writes and syncs 4 KiB, sequentially, in a preallocated file.
     *
     * @param directory the folder for the file, which is deleted afterwards
     * @return the median, in microseconds
     */
    public static double syncMicros(Path directory) throws IOException {
        Path file = Files.createTempFile(directory, "quorate-probe-", "");
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.write(ByteBuffer.allocate(BLOCK * TIMES), 0);
            channel.force(true);
            List<Double> micros = new ArrayList<>();
            for (int i = 0; i < TIMES; i++) {
                long begin = System.nanoTime();
                channel.write(ByteBuffer.allocate(BLOCK), (long) i * BLOCK);
                channel.force(false);
                micros.add((System.nanoTime() - begin) / 1e3);
            }
            return Quantiles.median().compute(micros);
        } finally {
            Files.delete(file);
        }
    }
}
