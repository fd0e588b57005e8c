package io.quorate.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.quorate.cli.Cli;
import io.quorate.cli.OtherNetwork;
import io.quorate.cli.command.ExitCode;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.node.TestNodes;
import io.quorate.server.node.TestedNamespace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All commands that judge a cluster agree. */
@Tag("slow")
class FullDiskTest {

    @TempDir
    Path directory;

    /** Lets some nodes say that their disks are full. */
    private record Full(Set<Integer> nodes) implements OtherNetwork.Calls {
        @Override
        public <Q extends Message, A extends Message> CompletableFuture<A> call(
                KvConnection node, KvMethod<Q, A> method, Q request, long timeoutNanos) {
            return node.call(method, request, timeoutNanos).thenApply(this::changed);
        }

        // The reply keeps its type.
        @SuppressWarnings("unchecked")
        private <A extends Message> A changed(A reply) {
            return reply instanceof StatusReply status && nodes.contains(status.getNode())
                    ? (A) status.toBuilder().setDiskFull(true).build()
                    : reply;
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"default", "shop"})
    void isReportedByEachCommandThatJudgesTheCluster(String name) throws IOException {
        try (TestNodes cluster = TestNodes.ledByFirst(directory, 3)) {
            new TestedNamespace(name).create(cluster, 3, "raft");
            String target = "--endpoints " + cluster.address(1) + " --namespace " + name;
            assertHealth(target, Set.of(), "healthy", ExitCode.DONE);
            assertHealth(target, Set.of(2), "degraded", ExitCode.DONE);
            assertHealth(target, Set.of(2, 3), "unhealthy", ExitCode.FAILED);
        }
    }

    @Test
    void aNodeMayNotStopIfTheOthersThenLackSpaceForWrites() throws IOException {
        try (TestNodes cluster = TestNodes.replicated(directory, 3, "consensus.engine=raft", "server.admin=local")) {
            String[] target = {"--endpoints", cluster.address(1), "--protocol", OtherNetwork.NAME};
            OtherNetwork.use(new Full(Set.of(3)));
            TestNodes.await(() -> Cli.run(all("cluster may-stop 3", target)).exit() == 0);
            assertThat(Cli.run(all("cluster may-stop 2", target)).out()).contains("or full: [3]");

            OtherNetwork.use(new Full(Set.of(1, 2, 3)));
            TestNodes.await(() ->
                    Cli.run(all("cluster may-stop 3 2 1 --in-turn", target)).exit() == 0);
        }
    }

    private static void assertHealth(String target, Set<Integer> full, String health, int exit) {
        OtherNetwork.use(new Full(full));
        String[] cluster = {target, "--protocol", OtherNetwork.NAME, "--json"};
        Cli status = Cli.run(all("cluster status", cluster));
        assertThat(status.json()).containsEntry("health", health);
        assertThat(status.exit()).isEqualTo(exit);
        assertThat(Cli.run(all("status", cluster)).exit()).isEqualTo(exit);
        Cli kv = Cli.run(all("kv health", cluster));
        assertThat(kv.json()).containsEntry("health", health);
        assertThat(kv.exit()).isEqualTo(exit);
    }

    private static String[] all(String command, String... options) {
        return (command + " " + String.join(" ", options)).split(" ", -1);
    }
}
