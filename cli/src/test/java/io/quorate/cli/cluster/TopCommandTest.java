package io.quorate.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Cli;
import io.quorate.server.node.TestNodes;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TopCommandTest {

    @TempDir
    private Path directory;

    @Test
    void countsTheRequestsOfRedisAndEtcdButNotTheirBatches() throws IOException {
        try (TestNodes nodes = TestNodes.replicated(
                directory, 1, "server.resp_listen=localhost:0", "server.etcd_listen=localhost:0")) {
            String put = "{\"key\":\"YQ==\",\"value\":\"Yg==\"}";
            assertThat(send(nodes.address(1, "resp"), "SET k v\r\n".repeat(100) + "QUIT\r\n"))
                    .isEqualTo("+OK\r\n".repeat(101));
            assertThat(send(
                            nodes.address(1, "etcd"),
                            "POST /v3/kv/put HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nContent-Length: "
                                    + put.length()
                                    + "\r\n\r\n"
                                    + put))
                    .contains("revision");

            TestNodes.await(() -> top(nodes).lines().contains("stored keys: etcd 1, native 0, resp 1"));
            assertThat(top(nodes).lines())
                    .anyMatch(line -> line.matches("set +resp +100 .*"))
                    .anyMatch(line -> line.matches("Put +etcd +1 .*"))
                    .noneMatch(line -> line.matches("(OpenSession|Query) +native +\\d+ +\\d.*"));
        }
    }

    private static Cli top(TestNodes nodes) {
        return Cli.run("top", "--endpoints", nodes.address(1), "--rows", "20");
    }

    private static String send(String address, String request) throws IOException {
        URI target = URI.create("tcp://" + address);
        try (Socket socket = new Socket(target.getHost(), target.getPort())) {
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void printsOnceIntoAPipeAndKeepsKeysAsText() throws IOException {
        try (TestNodes nodes = TestNodes.standalone(directory, "memory")) {
            String node = nodes.address(1);
            assertThat(Cli.run("kv", "--endpoints", node, "put", "a\u001b[2J", "value")
                            .exit())
                    .isZero();
            TestNodes.await(() -> Cli.run("top", "--endpoints", node).out().contains("largest key "));

            Cli text = Cli.run("top", "--endpoints", node, "--rows", "20");
            assertThat(text.exit()).isZero();
            assertThat(text.out()).doesNotContain("\u001b");
            assertThat(text.lines())
                    .anyMatch(line -> line.matches("Put +native +1 .*"))
                    .anyMatch(line -> line.matches("default@\\S+ +native .*"))
                    .anyMatch(line -> line.matches("a\\\\x1b\\[2J +native +10 B"));
            assertThat(Cli.run("top", "--endpoints", node, "--json").json())
                    .containsEntry("withKeys", true)
                    .containsKeys("commands", "clients", "keys", "culprits", "slow", "stored");
            assertThat(Cli.run("top", "--endpoints", node, "--rows", "0").err())
                    .contains("--rows must be from 1 to 20");
        }
    }
}
