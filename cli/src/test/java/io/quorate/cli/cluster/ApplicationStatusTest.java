package io.quorate.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ApplicationStatusTest {

    @TempDir
    private Path folder;

    @Test
    void exitCodeSaysWhetherThereIsALeaderAtWhicheverMemberIsAsked() throws Exception {
        try (Application app = new Application(folder)) {
            app.start(1, 2, "raft");
            app.start(2, 2, "raft");
            app.await(1, "status", "healthy: 2 of 2");
            for (int node = 1; node <= 2; node++) {
                // Only the leader's answer lists the members that are up.
                assertThat(app.await(node, "cluster status --json", "\"up\":true")
                                .exit())
                        .isZero();
            }

            app.stop(2);

            app.await(1, "cluster status --json --timeout 2", "\"leader\":0");
            assertThat(app.at(1, "cluster status --timeout 10").exit()).isOne();
        }
    }
}
