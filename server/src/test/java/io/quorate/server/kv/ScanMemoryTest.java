package io.quorate.server.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.process.SameJava;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A scan takes the same memory whether it goes through few keys or many. */
@Tag("slow")
class ScanMemoryTest {

    /** The data is larger than the memory of the process. */
    @Test
    void manyKeysGoThroughASmallHeap() throws IOException, InterruptedException {
        List<String> command = SameJava.command(
                LongScan.class, "-Xms40m", "-Xmx40m", "-XX:MaxDirectMemorySize=32m", "-XX:+ExitOnOutOfMemoryError");
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        String all = LongScan.KEYS + " " + (long) LongScan.KEYS * LongScan.VALUE_BYTES;
        assertThat(output.lines()).contains("grpc " + all, "thrift " + all);
    }
}
