package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.command.ExitCode;
import io.quorate.cli.local.ExitReason;
import io.quorate.process.SameJava;
import java.io.PrintWriter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class OutOfMemoryExitTest {

    /** A process in which one thread fails, and then another runs out of direct memory. */
    static final class Child {
        public static void main(String[] args) throws Exception {
            new OutOfMemoryExit(ExitReason.open(), new PrintWriter(System.err, true, StandardCharsets.UTF_8)).install();
            for (int bytes : new int[] {-1, 2 << 20}) {
                Thread thread =
                        new Thread(() -> ByteBuffer.allocateDirect(bytes).clear());
                thread.start();
                thread.join();
            }
        }

        private Child() {}
    }

    @Test
    void threadThatDiesForLackOfMemoryEndsTheProcess() throws Exception {
        Process child = new ProcessBuilder(SameJava.command(Child.class, "-XX:MaxDirectMemorySize=1m"))
                .redirectErrorStream(true)
                .start();
        assertThat(new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains("IllegalArgumentException", "quorate: the node has run out of memory");
        assertThat(child.waitFor()).isEqualTo(ExitCode.STOPPED);
    }
}
