package io.quorate.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.admin.access.TokenText;
import io.quorate.admin.access.UsersText;
import io.quorate.admin.wire.Role;
import io.quorate.api.Bytes;
import io.quorate.api.ReadMode;
import io.quorate.kv.KvStore;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.client.KvWatch;
import io.quorate.kv.protocol.KvToken;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients that run while the token in their file is replaced. */
@Tag("slow")
class TokenRotationTest {
    private static final String MAIN = KvStore.DEFAULT_COLUMN_FAMILY;
    private static final Bytes BEFORE = Bytes.utf8("before");
    private static final Bytes AFTER = Bytes.utf8("after");

    @TempDir
    private Path directory;

    /** Replaces the token in its file, and then in the file of users. */
    private KvToken rotate() throws IOException {
        KvToken token = KvToken.of(TokenText.make("app"));
        Files.writeString(directory.resolve("app.token"), token.secret());
        Files.writeString(directory.resolve("users"), UsersText.line(token.secret(), Role.ADMIN, Optional.empty()));
        return token;
    }

    private static KvClient client(TestNodes nodes, String protocol, KvToken token) {
        return KvClient.create(
                new KvClientConfig(List.of(nodes.address(1, protocol)), Duration.ofSeconds(30), true, protocol)
                        .showing(token));
    }

    @ParameterizedTest
    @ValueSource(strings = {"grpc", "thrift"})
    void callsAndWatchesGoOn(String protocol) throws IOException, InterruptedException {
        KvToken first = rotate();
        Path file = directory.resolve("app.token");
        try (TestNodes nodes = TestNodes.replicated(
                        directory, 1, "server.users=" + directory.resolve("users"), "server.node_token_file=" + file);
                KvClient fixed = client(nodes, protocol, first);
                KvClient writer = client(nodes, protocol, KvToken.read(file));
                KvClient reader = client(nodes, protocol, KvToken.read(file));
                KvWatch watch = reader.watch(MAIN, Bytes.EMPTY).join()) {
            writer.put(MAIN, BEFORE, BEFORE).join();
            assertThat(watch.next().key()).isEqualTo(BEFORE);

            rotate();
            TestNodes.await(() -> fixed.readVersion(ReadMode.LINEARIZABLE)
                    .handle((v, failure) -> failure != null)
                    .join());
            writer.put(MAIN, AFTER, AFTER).join();
            assertThat(watch.next().key()).isEqualTo(AFTER);

            Files.writeString(directory.resolve("users"), "# nobody");
            assertThatThrownBy(watch::next).hasMessageContaining("the token is not known here");
        }
    }
}
