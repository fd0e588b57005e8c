package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.cli.local.ClusterFolder;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.client.KvClientException;
import io.quorate.kv.v1.StatusReply;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Processes that do nothing, whose answers the test gives. */
class ExitedNodesTest {

    private static final NodeId ONE = NodeId.of(1);
    private static final NodeId TWO = NodeId.of(2);
    private static final StatusReply FAILED = StatusReply.newBuilder()
            .setNode(1)
            .setCluster("ours")
            .setHealth("failed")
            .setExplanation("storage failed")
            .build();

    @TempDir
    Path directory;

    private ClusterFolder folder;
    private ProcessHandle process;
    private final List<NodeId> asked = new ArrayList<>();

    /** The process of a node. */
    static final class Idle {
        private Idle() {}

        public static void main(String[] args) throws InterruptedException {
            Thread.sleep(TimeUnit.MINUTES.toMillis(5));
        }
    }

    @BeforeEach
    void start() throws Exception {
        folder = new ClusterFolder(directory);
        process = folder.start(ONE, Idle.class);
    }

    @AfterEach
    void stop() {
        process.destroyForcibly();
    }

    private ExitedNodes nodes(Duration silence, Function<NodeId, StatusReply> status) {
        return new ExitedNodes(
                "ours",
                folder,
                node -> {
                    asked.add(node);
                    return status.apply(node);
                },
                silence);
    }

    private static StatusReply refuse(String code) {
        throw new CompletionException(new KvClientException(code, "refused"));
    }

    @Test
    void aProcessWhoseNodeHasStoppedIsEnded() throws Exception {
        ExitedNodes nodes = nodes(Duration.ofDays(1), node -> FAILED);
        assertThat(nodes.running(ONE)).isEmpty();
        assertThat(nodes.reason(ONE)).contains("storage failed");
        assertThat(folder.process(ONE)).isEmpty();
    }

    @Test
    void theStatusOfAnotherServerEndsNothing() throws Exception {
        for (StatusReply other : List.of(
                FAILED.toBuilder().setNode(2).build(),
                FAILED.toBuilder().setCluster("theirs").build())) {
            ExitedNodes nodes = nodes(Duration.ofDays(1), node -> other);
            assertThat(nodes.running(ONE)).contains(process);
            assertThat(nodes.reason(ONE)).isEmpty();
        }
        assertThat(folder.process(ONE)).contains(process);
    }

    @Test
    void aNodeThatRejectsTheStatusCallIsRunning() throws Exception {
        ExitedNodes nodes = nodes(Duration.ofDays(1), node -> refuse(KvErrorCode.PERMISSION_DENIED));
        assertThat(nodes.running(ONE)).contains(process);
        assertThat(asked).containsExactly(ONE);
    }

    @Test
    void silentNodesAreWaitedForTogether() throws Exception {
        ProcessHandle second = folder.start(TWO, Idle.class);
        try {
            ExitedNodes nodes = nodes(Duration.ofMillis(200), node -> refuse(KvErrorCode.UNAVAILABLE));
            assertThat(nodes.running(ONE)).contains(process);
            assertThat(nodes.running(TWO)).contains(second);
            assertThat(asked).contains(ONE).containsOnlyOnce(TWO);
        } finally {
            second.destroyForcibly();
        }
    }
}
