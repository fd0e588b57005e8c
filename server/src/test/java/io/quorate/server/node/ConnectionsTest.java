package io.quorate.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.HostPort;
import io.quorate.kv.health.Concern;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvProtocol;
import io.quorate.kv.v1.StatusReply;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConnectionsTest {
    @TempDir
    Path directory;

    @Test
    void aLeakAtOnePortIsBoundedAndReportedAtAnother() throws Exception {
        List<Socket> leaked = new ArrayList<>();
        try (TestNodes nodes = TestNodes.replicated(directory, 1, "server.connections_max=32")) {
            HostPort thrift = HostPort.parse(nodes.address(1, "thrift"));
            for (int i = 0; i < 40; i++) {
                leaked.add(new Socket(thrift.host(), thrift.port()));
            }
            KvConnection client = KvProtocol.all().named("grpc").connect(nodes.address(1));
            try {
                TestNodes.await(() -> !Concern.allOf(status(client)).isEmpty());
                StatusReply status = status(client);
                assertThat(Concern.allOf(status)).map(Concern::kind).containsExactly("client-limit");
                assertThat(status.getFrontEndsList())
                        .map(port -> port.getProtocol() + " " + port.getConnections())
                        .containsExactly("grpc 1", "thrift 30");

                for (Socket socket : leaked) {
                    socket.close();
                }
                TestNodes.await(() -> Concern.allOf(status(client)).isEmpty());
            } finally {
                client.close();
            }
        }
    }

    private static StatusReply status(KvConnection client) {
        return client.call(KvMethod.STATUS, KvMethod.STATUS.request(), TimeUnit.SECONDS.toNanos(60))
                .join();
    }
}
