package io.quorate.server.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.api.ReadMode;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.server.config.Config;
import io.quorate.server.config.ConfigReader;
import io.quorate.server.config.NodeConfigs;
import io.quorate.server.node.Node;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the sample of the page on embedding; {@link ExamplesTest} checks that the page shows it. */
@Tag("slow")
class EmbeddedNodeTest {

    @Test
    void anEmbeddedNodeServesItsProcess(@TempDir Path folder) {
        assertThat(writeAndRead(folder)).contains(Bytes.utf8("hello"));
    }

    private static Optional<Bytes> writeAndRead(Path folder) {
        // begin docs/server/EMBEDDING.md
        List<String> settings = List.of(
                "deployment.mode=standalone",
                "server.data_dir=" + folder,
                "server.listen=localhost:0",
                "http.listen=off");
        Config config = new ConfigReader().read(null, Map.of(), settings);
        if (!config.mistakes().isEmpty()) {
            throw new IllegalArgumentException(config.mistakes().toString());
        }
        try (Node node = Node.start(NodeConfigs.of(config, NodeId.of(1)));
                KvClient client = KvClient.create(KvClientConfig.of(List.of(node.clientAddress())))) {
            client.now().put("default", Bytes.utf8("greeting"), Bytes.utf8("hello"));
            return client.now().get("default", Bytes.utf8("greeting"), ReadMode.LINEARIZABLE);
        }
        // end
    }
}
