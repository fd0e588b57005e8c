package io.quorate.it;

import static io.quorate.it.NodeCluster.join;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.util.internal.InternalThreadLocalMap;
import io.quorate.api.Bytes;
import io.quorate.api.Election;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.backup.archive.Identities;
import io.quorate.it.ReplicaGroup.Journal;
import io.quorate.process.UnusedPorts;
import io.quorate.support.OpenParts;
import io.quorate.testkit.net.CertificateAuthority;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** An application in a {@link PluginHost}, which uses every part of the library that has threads. */
public final class Plugin {

    private final Path folder;
    private final String transport;
    private final List<Integer> ports;
    private final List<Member> members;
    private final CertificateAuthority authority = new CertificateAuthority("plugin");

    private Plugin(Path folder, String transport) throws IOException {
        this.folder = folder;
        this.transport = transport;
        this.ports = UnusedPorts.find(7);
        this.members = Member.voters(address(0), address(1));
    }

    /** @param arguments the folder, the transport, and {@code replica} or {@code node} */
    public static void run(List<String> arguments) throws IOException {
        Plugin plugin = new Plugin(Path.of(arguments.get(0)), arguments.get(1));
        boolean isNode = arguments.get(2).equals("node");
        try (OpenParts parts = new OpenParts()) {
            List<Replica> replicas = new ArrayList<>();
            for (int id = 1; id <= 2; id++) {
                replicas.add(
                        isNode
                                ? parts.add(plugin.node(id)).add(0, plugin.members, new Journal())
                                : parts.add(plugin.replica(id)));
            }
            plugin.use(replicas, isNode ? "/groups/0/cluster" : "/cluster");
        }
        assertThat(InternalThreadLocalMap.getIfSet())
                .as("what Netty leaves on the host's thread")
                .isNull();
    }

    private Replica replica(int id) throws IOException {
        return Replica.builder(NodeId.of(id), members, folder.resolve("node-" + id), new Journal())
                .engine("raft")
                .transport(transport, tls(id))
                .storage("wal", ReplicaGroup.SMALL_SEGMENTS)
                .admin(address(1 + id), Map.of("http_listen", address(3 + id)))
                .backups(backups(id))
                .start();
    }

    private ReplicaNode node(int id) throws IOException {
        return ReplicaNode.builder(NodeId.of(id), members, folder.resolve("node-" + id))
                .engine("raft")
                .transport(transport, tls(id))
                .storageSettings(ReplicaGroup.SMALL_SEGMENTS)
                .admin(address(1 + id), Map.of("http_listen", address(3 + id)))
                .backups(backups(id))
                .start();
    }

    private void use(List<Replica> replicas, String path) throws IOException {
        CompletableFuture<Long> elected = new CompletableFuture<>();
        // The elections stay open: they must end with their replicas.
        replicas.forEach(
                each -> Election.builder(each).onElected(elected::complete).start());
        elected.join();
        Replica first = replicas.get(0);
        join(first.admin().changeEngine("paxos", Map.of()));
        // Callbacks that block get further threads.
        List<CompletableFuture<?>> slow = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            slow.add(first.submit(Bytes.utf8("a"))
                    .thenRun(() -> LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200)))
                    .toCompletableFuture());
        }
        slow.forEach(CompletableFuture::join);
        join(first.admin().backup(folder.resolve("backup")));
        try (Socket page = new Socket(InetAddress.getLoopbackAddress(), ports.get(4))) {
            String request = "GET " + path + " HTTP/1.0\r\nHost: 127.0.0.1\r\n\r\n";
            page.getOutputStream().write(request.getBytes(UTF_8));
            assertThat(new String(page.getInputStream().readAllBytes(), UTF_8)).contains("200 OK");
        }
    }

    private String address(int index) {
        return "127.0.0.1:" + ports.get(index);
    }

    private Map<String, String> tls(int id) {
        CertificateAuthority.Issued issued = authority.issue(folder, "tls-" + id, "quorate://quorate/node/" + id);
        return Map.of(
                "tls_certificate", issued.certificate().toString(),
                "tls_key", issued.key().toString(),
                "tls_trust", authority.writeTo(folder.resolve("trust-" + id)).toString());
    }

    /** Nothing listens at the S3 endpoint, but its client has threads all the same. */
    private Map<String, String> backups(int id) throws IOException {
        return Map.of(
                "url", "s3://bucket/plugin",
                "recipients", Identities.generate().recipient(),
                "log_interval", "20ms",
                "s3_endpoint", "http://" + address(6),
                "s3_region", "us-east-1",
                "s3_access_key_id", "key",
                "s3_secret_key_file",
                        Files.writeString(folder.resolve("secret-" + id), "secret")
                                .toString());
    }
}
