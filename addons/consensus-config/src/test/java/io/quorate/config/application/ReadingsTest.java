package io.quorate.config.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.access.TokenText;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.config.reader.ConfigError;
import io.quorate.config.reader.ConfigSources;
import io.quorate.config.reader.MemberTables;
import io.quorate.config.reader.Reading;
import io.quorate.config.reader.Schema;
import io.quorate.testkit.net.CertificateAuthority;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What applications' files mean, and how their mistakes are named. Nothing is opened. */
class ReadingsTest {

    private static final ReplicaSchema SCHEMA = new ReplicaSchema();

    private static final String SHOP = """
            [cluster]
            name = "shop"
            members = ["localhost:7101", "localhost:7102", "localhost:7103"]

            [consensus]
            engine = "paxos"
            transport = "thrift"
            """;

    @TempDir
    Path folder;

    private ConfigSources sources(Schema schema, byte[] content, Map<String, String> environment, String... sets)
            throws IOException {
        ConfigSources sources = new ConfigSources(schema, environment);
        sources.readFile(Files.write(folder.resolve("shop.toml"), content));
        sources.readEnvironment();
        sources.readSets(List.of(sets));
        return sources;
    }

    private ReplicaReading replica(String toml, String... sets) throws IOException {
        ReplicaReading reading = new ReplicaReading(
                sources(SCHEMA, toml.getBytes(StandardCharsets.UTF_8), Map.of("QUORATE_NODE", "2"), sets));
        reading.checkOwnNode();
        return reading;
    }

    private ClientReading client(String toml, String... sets) throws IOException {
        ClientReading reading = new ClientReading(sources(
                new ClientSchema(),
                toml.getBytes(StandardCharsets.UTF_8),
                Map.of("QUORATE_CONSENSUS_ENGINE", "raft"),
                sets));
        reading.checkFiles();
        return reading;
    }

    private List<String> texts(List<ConfigError> mistakes) {
        return mistakes.stream()
                .map(mistake -> mistake.toString().replace(folder + File.separator, ""))
                .toList();
    }

    @Test
    void propertiesOverrideVariablesWhichOverrideTheFile() throws IOException {
        ConfigSources sources = sources(
                SCHEMA,
                SHOP.getBytes(StandardCharsets.UTF_8),
                Map.of("QUORATE_NODE", "1", "QUORATE_CONSENSUS_ENGINE", "RAFT"));
        Properties properties = new Properties();
        properties.putAll(Map.of("quorate.node", "3", "quorate.version", "1.0", "java.home", "/"));
        sources.readProperties(properties);
        ReplicaReading reading = new ReplicaReading(sources);

        assertThat(reading.checkOwnNode().orElseThrow().self()).isEqualTo(NodeId.of(3));
        assertThat(reading.values())
                .containsEntry("consensus.engine", "raft")
                .containsEntry("consensus.transport", "thrift");
    }

    @ParameterizedTest
    @ValueSource(strings = {"home", "server.worlds", "backup.seeds", "serving.folder"})
    void thePropertiesOfToolsAreNoMistakes(String name) {
        Properties properties = new Properties();
        properties.put("quorate." + name, "1");
        ConfigSources sources = new ConfigSources(SCHEMA, Map.of());
        sources.readProperties(properties);

        assertThat(new Reading(sources).mistakes()).isEmpty();
    }

    @Test
    void anEmptyVariableTurnsOffNeitherTlsNorUsers() throws IOException {
        Map<String, String> variables = Map.of(
                "QUORATE_TRANSPORT_THRIFT_TLS_CERTIFICATE", "",
                "QUORATE_CLIENT_PORT_TLS_CERTIFICATE", "",
                "QUORATE_ADMIN_USERS", "");
        byte[] toml = (SHOP + "[tls]\nenabled = true\n[server]\nusers = 'users'").getBytes(StandardCharsets.UTF_8);

        assertThat(new ReplicaReading(sources(SCHEMA, toml, variables)).values())
                .containsEntry(
                        "transport.thrift.tls_certificate",
                        folder.resolve("tls/{node}.crt").toString())
                .containsEntry(
                        "client_port.tls_certificate",
                        folder.resolve("tls/{node}.crt").toString())
                .containsEntry("admin.users", folder.resolve("users").toString());
    }

    @Test
    void aPortsOwnSwitchTurnsItsTlsOffAndItsClientFollows() throws IOException {
        String[] sets = {"tls.enabled=true", "client_port.listen=localhost:7300", "client_port.tls=false"};

        assertThat(replica(SHOP, sets).values()).containsEntry("client_port.tls_certificate", "");
        // With TLS, it would miss the file of the authority.
        assertThat(client(SHOP, sets).mistakes()).isEmpty();
    }

    @Test
    void aListOfMembersDoesNotCloseThePortsInTheirTablesUnnoticed() throws IOException {
        String tables = "[[cluster.members]]\nid = 2\naddress = 'localhost:1'\nadmin_address = 'localhost:2'";
        String list = "cluster.members=2=localhost:3";

        assertThat(texts(replica(tables, list).mistakes()))
                .singleElement()
                .asString()
                .contains("their admin_address with them; set admin.listen");
        assertThat(replica(tables, list, "admin.listen=localhost:4").mistakes()).isEmpty();
    }

    @Test
    void anEmptyDataDirIsTheFolderOfTheFile() throws IOException {
        assertThat(replica(SHOP + "[server]\ndata_dir = ''").replicaFolder(NodeId.of(2)))
                .isEqualTo(folder.resolve("node-2/replica"));
    }

    @Test
    void certificatesThatExpireSoonAreAWarningWhereverTheyCanBeRead() throws IOException {
        Path tls = Files.createDirectory(folder.resolve("tls"));
        CertificateAuthority authority = new CertificateAuthority("shop").validFor(Duration.ofDays(3));
        authority.writeTo(tls.resolve("ca.crt"));
        authority.issue(tls, "1", "quorate://shop/node/1");
        authority.issueForHost(tls, "port", "localhost");
        String toml = SHOP + """
                [tls]
                enabled = true
                [admin]
                listen = "localhost:740{node}"
                tls_certificate = "tls/port.crt"
                tls_key = "tls/port.key"
                """;
        ReplicaReading reading = new ReplicaReading(sources(SCHEMA, toml.getBytes(StandardCharsets.UTF_8), Map.of()));
        reading.checkAllNodes();

        assertThat(reading.mistakes()).isEmpty();
        assertThat(reading.warnings())
                .anyMatch(warning -> warning.contains("1.crt expires"))
                .anyMatch(warning -> warning.contains("port.crt expires"));
    }

    @Test
    void allMistakesAreNamedTogetherEachWithItsPlace() throws IOException {
        String toml = SHOP.replace("paxos", "paxso") + "node = 1\n[kv]\nstore = 'rocksdb'\n[tls]\nenabled = true\n";
        ConfigSources sources =
                sources(SCHEMA, toml.getBytes(StandardCharsets.UTF_8), Map.of("QUORATE_ENGINE", "raft"));
        Properties properties = new Properties();
        properties.put("quorate.submit.timout", "1s");
        sources.readProperties(properties);
        ReplicaReading reading = new ReplicaReading(sources);

        assertThat(reading.checkOwnNode()).isEmpty();
        assertThat(texts(reading.mistakes()))
                .containsExactly(
                        "shop.toml:6:1: consensus.engine 'paxso' is unknown; on the class path: paxos, raft; did you mean paxos?",
                        "shop.toml:8:1: consensus.node is no setting; write node above the first table",
                        "shop.toml:10:1: kv.store is only for the key-value server",
                        "environment: QUORATE_ENGINE is no setting; did you mean QUORATE_CONSENSUS_ENGINE?",
                        "system property quorate.submit.timout: submit.timout is no setting; did you mean submit.timeout?",
                        "shop.toml: node is missing; set it to this process's ID, one of 1, 2, 3, with QUORATE_NODE or -Dquorate.node");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            node=4 | node is '4', which is not a member
            cluster.members= | cluster.members is missing
            cluster.members=1=localhost:1,localhost:2 | 'localhost:2' needs its ID
            cluster.founding=majorty | did you mean majority?
            Consensus.Engine=raft | did you mean consensus.engine?
            server.tls_key=k | only for the key-value server; an application has tls.key
            consensus.digest_interval=1s | must be at least 5s
            transport.queue_bytes_max=1MiB | must be at least transport.payload_bytes_max
            transport.payload_bytes_max=1MiB | for the largest command
            groups.request_bytes_max=1MiB | four times
            backup.log_interval=1s | backup.folder or backup.url is missing
            transport_change.to=grpc | transport_change.step is missing
            admin.admin=closed | admin.listen is missing
            admin.listen=localhost:710{node} | is taken by cluster.members.address
            transport.thrift.bind=0.0.0.0 | set tls.enabled = true, or transport.thrift.insecure = true
            admin.listen=0.0.0.0:7400 | set tls.enabled = true, or admin.insecure = true
            admin.listen=localhost:7400 admin.http_listen=0.0.0.0:1 | admin.http_listen '0.0.0.0:1' can be reached
            admin.listen=localhost:7400 server.users=nobody | server.users is nobody, which is not there
            transport.grpc.tls_certificate=c | the transport 'thrift' would have no TLS
            consensus.engine=multi-paxos | did you mean paxos?
            server.data_dir=$HOME/data | begins with '$HOME', which only a shell knows
            server.data_dir=%APPDATA%/shop | or a variable as in ${HOME}
            admin.listen=localhost:740{id} | a replica's ID is written {node}
            admin.listen=localhost:740${node} | a replica's ID is written {node}
            tls.enabled=true tls.certificate= | tls.certificate is empty
            tls.certificate=c | tls.enabled is missing; set it to true
            tls.key=k transport_change.step=1 transport_change.to=thrift transport_change.tls=true | tls.enabled is missing; set it to false until step 3
            """)
    void aMistakeIsNamedWithTheWayOut(String sets, String message) throws IOException {
        assertThat(texts(replica(SHOP, sets.split(" ", -1)).mistakes()))
                .singleElement()
                .asString()
                .contains(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            storage = wal | shop.toml:8:11: the file needs a value here: write text in quotes
            engine = "raft" | shop.toml:8:1: the file has a key or table twice: merge the two (engine previously defined at line 6
            storage = "C:\\data" | write such a path in single quotes
            storage: "wal" | shop.toml:8:8: the file is not valid TOML here (Unexpected ':'
            storage = ["wal"] | consensus.storage is a list where one value is expected
            engines = ["raft"] | consensus.engines is no setting; did you mean consensus.engine?
            """)
    void aSlipInTheFileIsNamedWithTheWayOut(String line, String message) throws IOException {
        assertThat(texts(replica(SHOP + line).mistakes())).first().asString().contains(message);
    }

    @Test
    void membersOnOneHostNeedPortsOfTheirOwn() throws IOException {
        String toml = SHOP + "[admin]\nlisten = 'localhost:7400'";
        ReplicaReading together = new ReplicaReading(sources(SCHEMA, toml.getBytes(StandardCharsets.UTF_8), Map.of()));
        ReplicaReading apart = new ReplicaReading(sources(
                SCHEMA,
                toml.getBytes(StandardCharsets.UTF_8),
                Map.of(),
                "cluster.members=127.0.0.1:7100,127.0.0.2:7100"));
        together.checkAllNodes();
        apart.checkAllNodes();

        assertThat(texts(together.mistakes()))
                .singleElement()
                .asString()
                .contains("admin.listen 'localhost:7400' is taken by member 1 on the same host");
        assertThat(apart.mistakes()).isEmpty();
    }

    @Test
    void aPortBeyondLoopbackNeedsUsersBesideTlsOrElseConsent() throws IOException {
        String open = "client_port.listen=0.0.0.0:7300";

        assertThat(texts(replica(SHOP, open, "tls.enabled=true").mistakes()))
                .anyMatch(
                        text -> text.contains("lets everybody who reaches it submit commands; set client_port.users"));
        assertThat(replica(SHOP, open, "server.insecure=true").mistakes()).isEmpty();
    }

    @Test
    void aMissingFileOfTlsIsNamedOnceByTheKeyThatGivesIt() throws IOException {
        assertThat(replica(SHOP, "tls.enabled=true", "tls.certificate=own.crt", "admin.listen=localhost:7400")
                        .mistakes())
                .extracting(ConfigError::key)
                .containsExactlyInAnyOrder("tls.certificate", "tls.key", "tls.trust");
    }

    @Test
    void settingsOfAnotherEngineAreKeptAndThoseOfAnotherTransportAreAWarning() throws IOException {
        ReplicaReading reading = replica(SHOP, "consensus.raft.kept_entries=7", "transport.grpc.keepalive=2s");

        assertThat(reading.mistakes()).isEmpty();
        assertThat(reading.warnings())
                .containsExactly("transport.grpc.keepalive has no effect while the transport is 'thrift'");
    }

    @Test
    void othersReachAPortAtTheMembersHost() throws IOException {
        ReplicaReading reading = replica(SHOP, "cluster.members=a:1,b:1", "admin.listen=0.0.0.0:740{node}");

        assertThat(reading.endpoints(Port.ADMIN)).containsExactly("a:7401", "b:7402");
    }

    static Stream<byte[]> savedForms() {
        return Stream.of(
                ("\uFEFF" + SHOP.replace("\n", "\r\n")).getBytes(StandardCharsets.UTF_8),
                SHOP.getBytes(StandardCharsets.UTF_16),
                ("# f\u00FCr alle\n" + SHOP).getBytes(StandardCharsets.ISO_8859_1),
                SHOP.replace(' ', '\u00A0').replace("paxos", "Paxos ").getBytes(StandardCharsets.UTF_8),
                SHOP.replace("\", \"", ", ")
                        .replace("[\"", "\"")
                        .replace("\"]", ",\"")
                        .getBytes(StandardCharsets.UTF_8),
                SHOP.replace("\", \"", " \",\n\t\"").getBytes(StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @MethodSource("savedForms")
    void aFileAsPeopleSaveItMeansTheSame(byte[] content) throws IOException {
        ReplicaReading reading = new ReplicaReading(sources(SCHEMA, content, Map.of()));

        assertThat(reading.mistakes()).isEmpty();
        assertThat(reading.values()).containsEntry("consensus.engine", "paxos");
        assertThat(reading.members())
                .map(MemberTables.Entry::member)
                .isEqualTo(Member.voters("localhost:7101", "localhost:7102", "localhost:7103"));
    }

    @Test
    void replicasAndClientsNeedOnlyTheirOwnVariables() throws IOException {
        String shared = SHOP + "[client_port]\nlisten = 'localhost:730{node}'\n";

        assertThat(replica(shared + "[client]\ntoken = '${SHOP_TOKEN}'").mistakes())
                .isEmpty();
        assertThat(client(shared + "[server]\ndata_dir = '${STATE}'").mistakes())
                .isEmpty();
        assertThat(client(shared + "[client]\ntoken = '${SHOP_TOKEN}'").mistakes())
                .hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            client.timeout=1s | client.endpoints is missing
            client.endpoints=localhost | must be host:port
            client.endpoints=a:1 client.timout=1s | did you mean client.timeout?
            client.endpoints=a:1 tls.enable=true | did you mean tls.enabled?
            client.endpoints=a:1 tls.enabled=true | tls.trust is tls/ca.crt, which is not there
            client.endpoints=a:1 tls.enabled=true client.tls_trust= | tls.trust is tls/ca.crt, which is not there
            client.endpoints=a:1 tls.trust=ca.crt | tls.enabled is missing
            client_port.listen=a:1 client_port.tls=true | tls.trust is tls/ca.crt, which is not there
            client_port.listen=a:1 client_port.tls=ture | client_port.tls must be
            client.endpoints=a:1 client.token=t | would send the token to a:1 as plain text
            client.endpoints=localhost:1 client.token=\u00E4 | client.token cannot be used
            """)
    void aClientsMistakeIsNamed(String sets, String message) throws IOException {
        assertThat(texts(client(SHOP, sets.split(" ", -1)).mistakes()))
                .singleElement()
                .asString()
                .contains(message);
    }

    @Test
    void noMessageRepeatsASecret() throws IOException {
        String token = TokenText.make("shop");

        assertThat(texts(client(SHOP, "client.endpoints=localhost:1", "client.token_file=" + token)
                        .mistakes()))
                .singleElement()
                .asString()
                .contains("not its content")
                .doesNotContain(token);
        assertThat(texts(client(SHOP, "client.endpoints=localhost:1", "client.token=x${NODE}")
                        .mistakes()))
                .singleElement()
                .asString()
                .contains("put all of it into a variable")
                .doesNotContain("x$");
    }

    @Test
    void aSecretFromAVariableLosesNoCharacter() throws IOException {
        ConfigSources sources = sources(SCHEMA, new byte[0], Map.of("P", " a${b\u00A0"), "client.token=${P}");

        assertThat(new Reading(sources).text("client.token")).isEqualTo(" a${b\u00A0");
    }
}
