package io.quorate.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaBuilder;
import io.quorate.api.SubmitLimits;
import io.quorate.it.RecordedApplication.Notes;
import io.quorate.process.UnusedPorts;
import io.quorate.support.OpenParts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.logging.Handler;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A replica that closes with open calls over TLS gives gRPC nothing to log. */
@Tag("slow")
class QuietCloseTest {

    private final Logger grpc = Logger.getLogger("io.grpc.netty");
    private final ByteArrayOutputStream log = new ByteArrayOutputStream();
    private final Handler handler = new StreamHandler(log, new SimpleFormatter());
    private final OpenParts parts = new OpenParts();

    private TlsFixture tls;
    private List<String> addresses;

    @BeforeEach
    void prepare(@TempDir Path folder) throws IOException {
        tls = new TlsFixture(folder);
        tls.issue();
        addresses =
                UnusedPorts.find(2).stream().map(port -> "127.0.0.1:" + port).toList();
        grpc.addHandler(handler);
    }

    @AfterEach
    void closeAll() {
        grpc.removeHandler(handler);
        parts.close();
    }

    @Test
    void whilePeersAreConnected() {
        List<Member> members = Member.voters(addresses.toArray(String[]::new));
        Replica first = parts.add(builder(1, members).start());
        parts.add(builder(2, members).start());
        first.submit(new Notes().encodeCommand("note")).toCompletableFuture().join();

        assertClosesQuietly();
    }

    @Test
    void whileItsAdminPortHasACall() throws IOException {
        parts.add(builder(1, Member.voters(addresses.get(0)))
                .admin(addresses.get(1), tls.settings())
                .start());
        ManagedChannel channel = tls.connect(addresses.get(1));
        try {
            TlsFixture.status(channel);
            // This call stays open, since it never sends its request. The next one follows it.
            channel.newCall(
                            TlsFixture.statusMethod().toBuilder()
                                    .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
                                    .build(),
                            CallOptions.DEFAULT)
                    .start(new ClientCall.Listener<>() {}, new Metadata());
            TlsFixture.status(channel);

            assertClosesQuietly();
        } finally {
            channel.shutdownNow();
        }
    }

    private ReplicaBuilder builder(int id, List<Member> members) {
        return Replica.builder(NodeId.of(id), members, tls.folder().resolve("data-" + id), new Notes())
                .engine("raft")
                .transport("grpc", tls.settings())
                .limits(SubmitLimits.DEFAULT.withTimeout(Duration.ofMinutes(2)));
    }

    private void assertClosesQuietly() {
        parts.close();
        handler.flush();
        assertThat(log.toString(UTF_8)).isEmpty();
    }
}
