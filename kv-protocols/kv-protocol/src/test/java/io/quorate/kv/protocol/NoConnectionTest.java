package io.quorate.kv.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.kv.v1.PingReply;
import io.quorate.kv.v1.PingRequest;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class NoConnectionTest {

    private boolean isKeyReplaced;

    /** Cannot connect while a key does not fit its certificate. */
    private final class ProtocolWithFiles implements KvProtocol {

        @Override
        public String name() {
            return "files";
        }

        @Override
        public String description() {
            return "reads files when it connects";
        }

        @Override
        public int defaultPort() {
            return 1;
        }

        @Override
        public KvFrontEnd serve(FrontEndContext context) {
            throw new UnsupportedOperationException();
        }

        @Override
        public KvConnection connect(String endpoint, KvSecurity security) {
            if (!isKeyReplaced) {
                throw new IllegalArgumentException("the key is not that of the certificate");
            }
            return new NoConnection("connected", () -> connect(endpoint, security));
        }
    }

    @Test
    void reconnectsOnceWhatFailedIsRepaired() {
        KvConnection connection = new ProtocolWithFiles().connectionTo("localhost:1", KvSecurity.NONE);
        connection.reconnect();
        assertThatThrownBy(() -> call(connection).join())
                .hasMessageContaining("the key is not that of the certificate");
        isKeyReplaced = true;
        connection.reconnect();
        assertThatThrownBy(() -> call(connection).join()).hasMessageContaining("connected");
    }

    private static CompletableFuture<PingReply> call(KvConnection connection) {
        CompletableFuture<PingReply> reply = connection.call(KvMethod.PING, PingRequest.getDefaultInstance(), 1);
        assertThat(reply).isDone();
        return reply;
    }
}
