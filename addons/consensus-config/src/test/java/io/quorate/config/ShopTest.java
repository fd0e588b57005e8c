package io.quorate.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Codec;
import io.quorate.api.Replica;
import io.quorate.client.RemoteClient;
import io.quorate.process.UnusedPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The code that the manual's page on the config file shows. */
@Timeout(120)
class ShopTest {

    @Test
    void aReplicaAndAClientStartFromOneFile(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(
                folder.resolve("shop.toml"), """
                cluster.members = ["localhost:%d"]
                client_port.listen = "localhost:%d"
                client.timeout = "1m"
                """.formatted(UnusedPorts.find(2).toArray()));
        Sum shop = new Sum();
        ReplicaConfig config = ReplicaConfig.load(file);
        Replica replica = config.replica(shop).start();
        RemoteClient client = ClientConfig.load(file).connect();
        try (replica;
                client) {
            assertThat(client.typed(Codec.LONG, Codec.LONG)
                            .submit(5L)
                            .toCompletableFuture()
                            .join())
                    .isEqualTo(5);
        }
    }
}
