package io.quorate.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.api.Codec;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.api.Transport;
import io.quorate.backup.archive.Identities;
import io.quorate.client.RemoteClient;
import io.quorate.process.UnusedPorts;
import io.quorate.runtime.generation.SwitchableEngine;
import io.quorate.runtime.group.Group;
import io.quorate.testkit.net.CertificateAuthority;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Real replicas and clients on loopback, from files alone. */
@Timeout(120)
class StartFromConfigTest {

    @TempDir
    Path folder;

    private Path file;
    private List<Integer> ports;

    @BeforeEach
    void writeFile() throws IOException {
        ports = UnusedPorts.find(4);
        file = Files.writeString(folder.resolve("shop.toml"), """
                [cluster]
                name = "shop"

                [[cluster.members]]
                id = 1
                address = "localhost:%d"
                client_address = "localhost:%d"
                admin_address = "localhost:%d"

                [consensus]
                paxos.priority = 42

                [submit]
                timeout = "1m"

                [client]
                timeout = "1m"
                """.formatted(ports.get(0), ports.get(1), ports.get(2)));
    }

    private void issueCertificates() throws IOException {
        Path tls = Files.createDirectory(folder.resolve("tls"));
        CertificateAuthority authority = new CertificateAuthority("shop");
        authority.writeTo(tls.resolve("ca.crt"));
        authority.issue(tls, "1", "quorate://shop/node/1");
    }

    private static long add(RemoteClient client, long number) {
        return client.typed(Codec.LONG, Codec.LONG)
                .submit(number)
                .toCompletableFuture()
                .join();
    }

    @ParameterizedTest
    @CsvSource({"raft,grpc,false", "paxos,thrift,true"})
    void oneLineEachChoosesEngineTransportAndTls(String engine, String transport, boolean tls) throws IOException {
        issueCertificates();
        String[] lines = {"consensus.engine=" + engine, "consensus.transport=" + transport, "tls.enabled=" + tls};

        try (Replica replica =
                        ReplicaConfig.load(file, lines).replica(new Sum()).start();
                RemoteClient client = ClientConfig.load(file, lines).connect()) {
            assertThat(add(client, 5)).isEqualTo(5);
            assertThat(replica.engine().status().engine()).isEqualTo(engine);
            Transport peers = Group.of(replica).context().transport();
            assertThat(Thread.getAllStackTraces().keySet().stream()
                            .anyMatch(thread -> thread.getName().contains("thrift")))
                    .isEqualTo(transport.equals("thrift"));
            assertThat(peers.tls().certificates().isEmpty()).isNotEqualTo(tls);
            assertThat(speaksTls(ports.get(1))).isEqualTo(tls);
            assertThat(speaksTls(ports.get(2))).isEqualTo(tls);
        }
    }

    /** Java does not trust the test's authority, so a handshake that gets as far as the certificate fails there. */
    private static boolean speaksTls(int port) throws IOException {
        try (SSLSocket socket = (SSLSocket) SSLSocketFactory.getDefault().createSocket("localhost", port)) {
            return catchThrowable(socket::startHandshake).getCause() instanceof CertificateException;
        }
    }

    @Test
    void theEngineThatAGroupSwitchesToHasItsSettings() {
        try (Replica replica = ReplicaConfig.load(file).replica(new Sum()).start()) {
            replica.admin()
                    .changeEngine("paxos", Map.of())
                    .toCompletableFuture()
                    .join();

            assertThat(((SwitchableEngine) replica.engine()).settings().number("priority"))
                    .isEqualTo(42);
        }
    }

    @Test
    void theStateHasAFolderBesideThatOfTheReplica() {
        ReplicaConfig config = ReplicaConfig.load(file);
        Path database = config.stateFolder().resolve("shop.db");

        assertThat(database.getParent()).isDirectory().isEqualTo(folder.resolve("data/node-1/state"));
        assertThat(config.replicaFolder()).isEqualTo(folder.resolve("data/node-1/replica"));
        assertThat(ReplicaConfig.load(file, "directory=" + folder + "/n{node}").replicaFolder())
                .isEqualTo(folder.resolve("n1"));
    }

    @Test
    void theStateIsNeitherOnAnotherDiskByDefaultNorAmongTheLogsFiles() {
        String log = "directory=" + folder.resolve("log");

        assertThatThrownBy(ReplicaConfig.load(file, log)::stateFolder).hasMessageContaining("set server.data_dir");
        assertThatThrownBy(ReplicaConfig.load(file, log, "server.data_dir=" + folder.resolve("log"))::stateFolder)
                .hasMessageContaining("set server.data_dir");
        assertThat(ReplicaConfig.load(file, log, "server.data_dir=" + folder).stateFolder())
                .isEqualTo(folder.resolve("node-1/state"));
    }

    @Test
    void noReplicaBeginsAnewBesideTheLogThatABuilderHasLeft() throws IOException {
        Path log = folder.resolve("data/node-1");
        Replica.builder(NodeId.of(1), Member.voters("localhost:" + ports.get(0)), log, new Sum())
                .engine("raft")
                .transport("grpc", Map.of())
                .start()
                .close();
        String way = folder.resolve("data/node-{node}").toString();

        assertThatThrownBy(() -> ReplicaConfig.load(file)).hasMessageContaining("write directory = '" + way + "'");
        assertThat(ReplicaConfig.load(file, "directory=" + way).replicaFolder()).isEqualTo(log);

        // From the working directory, this path leads to the log. From the file's deeper folder, it does not.
        Path here = Path.of("").toRealPath();
        Path deep = Files.createDirectories(folder.resolve("deep/".repeat(here.getNameCount())));
        for (String key : List.of("directory", "server.data_dir")) {
            Path other = Files.writeString(
                    deep.resolve("shop.toml"),
                    "cluster.members = ['localhost:1']\n%s = '%s'".formatted(key, here.relativize(log)));
            assertThatThrownBy(() -> ReplicaConfig.load(other)).hasMessageContaining("there is one in " + log);
        }
    }

    @Test
    void aNodeStartsWithTheLargestCommandsAndItsBackups() {
        ReplicaConfig config = ReplicaConfig.load(
                file,
                "consensus.command_bytes_max=16MiB",
                "groups.apply_threads=2",
                "backup.folder=" + folder.resolve("backups"),
                "backup.recipients=" + Identities.generate().recipient());
        try (ReplicaNode node = config.node().start()) {
            Sum sum = new Sum();
            Replica replica = node.add(7, Member.voters("localhost:" + ports.get(0)), sum);

            assertThat(replica.typed(sum).submit(5L).toCompletableFuture().join())
                    .isEqualTo(5);
            assertThat(Group.of(replica).context().limits().commandBytesMax()).isEqualTo(16 << 20);
            assertThat(replica.admin().backupStatus()).isPresent();
        }
        assertThatThrownBy(ReplicaConfig.load(file, "consensus.storage=memory")::node)
                .hasMessageContaining("must be 'wal'");
    }

    @Test
    void aChangeTurnsTlsOnAtTheSecondPortAlone() throws IOException {
        issueCertificates();
        List<Integer> pair = Stream.of(ports.get(0), ports.get(3)).sorted().toList();
        try (Replica replica = ReplicaConfig.load(
                        file,
                        "cluster.members=localhost:" + pair.get(0),
                        "admin.listen=",
                        "client_port.listen=",
                        "tls.enabled=false",
                        "tls.trust=" + folder.resolve("tls/ca.crt"),
                        "consensus.transport=thrift",
                        "transport_change.step=1",
                        "transport_change.to=thrift",
                        "transport_change.tls=true",
                        "transport_change.port_offset=" + (pair.get(1) - pair.get(0)))
                .replica(new Sum())
                .start()) {
            assertThat(replica.transportChange()).isPresent();
            assertThat(pair).map(StartFromConfigTest::speaksTls).containsExactly(false, true);
        }
    }

    @Test
    void aClientNeedsNoModuleOfAReplica() throws Exception {
        Object builder = loadWithout(
                "consensus-(runtime|host|storage|raft|paxos|admin|backup)|transport-\\w+", "ClientConfig", "builder");

        assertThat(builder.getClass().getSimpleName()).isEqualTo("RemoteClientBuilder");
    }

    @Test
    void aReplicaNeedsNoClientAndIsToldWhatItLacks() throws Exception {
        assertThat(loadWithout("consensus-client|client-calls", "ReplicaConfig", "node"))
                .isNotNull();
        assertThatThrownBy(() -> loadWithout("consensus-(paxos|admin)", "ReplicaConfig", "node"))
                .cause()
                .hasMessageContainingAll(
                        "consensus.paxos.priority needs a module: add the dependency io.quorate:consensus-paxos",
                        "admin_address needs a module: add the dependency io.quorate:consensus-admin");
        assertThatThrownBy(() -> loadWithout("consensus-(runtime|raft|paxos|mock)", "ReplicaConfig", "node"))
                .cause()
                .hasMessageContaining("no engine is on the class path");
    }

    /** Loads the file, and calls a method of the config, on a class path without some modules. */
    private Object loadWithout(String modules, String type, String method) throws Exception {
        List<URL> rest = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (!entry.replace('\\', '/').matches(".*/(" + modules + ")/.*")) {
                rest.add(Path.of(entry).toUri().toURL());
            }
        }
        try (URLClassLoader loader =
                new URLClassLoader(rest.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            Class<?> config = loader.loadClass("io.quorate.config." + type);
            Object loaded = config.getMethod("load", Path.class, String[].class).invoke(null, file, new String[0]);
            return config.getMethod(method).invoke(loaded);
        }
    }
}
