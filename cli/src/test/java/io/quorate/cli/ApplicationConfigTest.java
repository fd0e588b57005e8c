package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Codec;
import io.quorate.api.Replica;
import io.quorate.api.TypedStateMachine;
import io.quorate.backup.archive.Identities;
import io.quorate.client.RemoteClient;
import io.quorate.config.ClientConfig;
import io.quorate.config.ReplicaConfig;
import io.quorate.config.application.ReplicaSchema;
import io.quorate.config.reader.ConfigSources;
import io.quorate.config.reader.Reading;
import io.quorate.process.UnusedPorts;
import io.quorate.server.config.ConfigReader;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The commands that write, check and use an application's config. */
@Timeout(120)
class ApplicationConfigTest {

    @TempDir
    Path folder;

    private String write(String toml) throws IOException {
        return Files.writeString(folder.resolve("shop.toml"), toml).toString();
    }

    @Test
    void whatInitWritesServesAReplicaAClientAndAnOperator() throws IOException {
        Path shop = folder.resolve("shop");
        Path file = shop.resolve("quorate.toml");
        Cli init = Cli.run(
                "init",
                shop.toString(),
                "--application",
                "--nodes=1",
                "--peer-port=0",
                "--client-port=0",
                "--admin-port=0",
                "--http-port=0");
        assertThat(init.out() + init.err())
                .contains("ReplicaConfig.load")
                .doesNotContain("quorate up", "quorate serve");
        assertThat(Cli.run("tls", "renew", "--dir", shop.toString()).out()).contains("renewed");
        assertThat(Cli.run("config", "check", file.toString(), "--node=1").out())
                .contains("the config of the application has no mistakes");

        try (Replica replica = start(file, new Sum());
                RemoteClient client =
                        ClientConfig.load(file, "client.timeout=1m").connect()) {
            assertThat(client.typed(Codec.LONG, Codec.LONG)
                            .submit(5L)
                            .toCompletableFuture()
                            .join())
                    .isEqualTo(5);
            Path renamed = Files.copy(file, shop.resolve("shop.toml"));
            for (Path named : List.of(shop, renamed)) {
                Cli members = Cli.run("cluster", "members", "--dir", named.toString(), "--timeout=60");
                assertThat(members.out()).as(members.err()).contains("voter");
            }
            List<Integer> unused = UnusedPorts.find(2);
            Cli add = Cli.run(
                    "cluster",
                    "add",
                    "2",
                    "--address=localhost:" + unused.get(0),
                    "--client-address=localhost:" + unused.get(1),
                    "--dir=" + shop,
                    "--timeout=60");
            assertThat(replica.engine().status().membership().members())
                    .as(add.err())
                    .hasSize(2);
            assertThat(add.err()).doesNotContain("[[cluster.members]]");
        }
    }

    private static Replica start(Path file, Sum sum) {
        return ReplicaConfig.load(file, "submit.timeout=1m").replica(sum).start();
    }

    private static long add(Path file, long number) {
        Sum sum = new Sum();
        try (Replica replica = start(file, sum)) {
            return replica.typed(sum).submit(number).toCompletableFuture().join();
        }
    }

    @Test
    void salvageAndRestoreFindTheFoldersInTheConfig() throws IOException {
        String config = write("cluster.members = ['localhost:%d']"
                .formatted(UnusedPorts.find(1).getFirst()));
        String backup = folder.resolve("last.backup").toString();
        add(Path.of(config), 5);

        Cli salvage = Cli.run("cluster", "salvage", backup, "--config", config, "--yes");
        assertThat(salvage.exit()).as(salvage.err()).isZero();
        assertThat(add(Path.of(config), 100)).isEqualTo(105);
        String[] restore = {"cluster", "restore", backup, "--config", config, "--set-aside", "--node=2"};
        assertThat(Cli.run(restore).err()).contains("node 2 is not in the config");
        restore[restore.length - 1] = "--set=cluster.members=host1:7100";
        assertThat(Cli.run(restore).err()).contains("on several machines");
        restore[restore.length - 1] = "--node=1";
        assertThat(Cli.run(restore).out()).contains("replica begins with the state");
        assertThat(add(Path.of(config), 1)).isEqualTo(6);
    }

    @Test
    void otherCommandsFindTheBackupsInTheConfigOrNameTheWay() throws IOException {
        Path store = Files.createDirectory(folder.resolve("store"));
        String config = write("cluster.members = ['localhost:1']\n[backup]\nfolder = 'store'\nrecipients = '%s'"
                .formatted(Identities.generate().recipient()));

        Cli list = Cli.run("cluster", "backup", "list", "--config", config);
        assertThat(list.out() + list.err()).contains(store.toString());
        assertThat(Cli.run("cluster", "found", "--config", config, "--node=1").err())
                .contains("--endpoints");
    }

    @Test
    void checkCallsNothingGoodThatItHasNotRead() throws IOException {
        String shared = "cluster.members = ['localhost:1']\nclient_port.listen = 'localhost:2'\n";
        String endpoints = "client.endpoints = ['localhost:2']\n";

        assertThat(Cli.run("config", "check", write(shared + "client.timeout = 'banana'"), "--node=1")
                        .out())
                .contains("client.timeout must be");
        assertThat(Cli.run("config", "check", write(endpoints + "consensus.engine = 'paxso'"))
                        .out())
                .contains("did you mean paxos?");
        assertThat(Cli.run("config", "check", write(shared + "client.token = '${UNSET_TOKEN}'"), "--node=1")
                        .out())
                .contains("a client could not start here", "has no mistakes");
    }

    @Test
    void theDefaultTransportIsTheOnlyOneOfTheNetwork() throws Exception {
        List<URL> rest = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (!entry.contains("transport-grpc")) {
                rest.add(Path.of(entry).toUri().toURL());
            }
        }
        try (URLClassLoader loader =
                new URLClassLoader(rest.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            Object schema = loader.loadClass(ReplicaSchema.class.getName())
                    .getConstructor()
                    .newInstance();
            Map<?, ?> settings =
                    (Map<?, ?>) schema.getClass().getMethod("settings").invoke(schema);

            assertThat(settings.keySet()).anyMatch(key -> key.toString().startsWith("transport.inmemory."));
            assertThat(settings.get("consensus.transport")).hasFieldOrPropertyWithValue("defaultValue", "thrift");
        }
    }

    @Test
    void initForOtherMachinesNeedsNoFurtherOption() {
        assertThat(Cli.run("init", folder.toString(), "--application", "--host=host1,host2,host3")
                        .exit())
                .isZero();

        Cli check = Cli.run("config", "check", folder.resolve("quorate.toml").toString());
        assertThat(check.out().strip()).isEqualTo("the config of the application has no mistakes");
        assertThat(Cli.run("up", "--dir", folder.toString()).err()).contains("is the config of an application");
    }

    @Test
    void checkTellsTheKindsOfConfigApart() throws IOException {
        String member = "[[cluster.members]]\nid = 1\naddress = 'localhost:7101'\n";

        assertThat(Cli.run("config", "check", write("cluster.members = ['localhost:7101']\nlog.level = 'debug'"))
                        .out())
                .contains("log.level is only for the key-value server");
        assertThat(Cli.run("config", "check", write(member + "[tls]\nenabled = true\n[kv]\nstore = 'rocksdb'"))
                        .out())
                .contains("tls.enabled is no setting");
        assertThat(Cli.run("config", "check", write(member), "--json").out()).contains("server\"}");
        assertThat(Cli.run("config", "check", write(member), "--json", "--application")
                        .out())
                .contains("application\"}");
    }

    @Test
    void checkWithoutANodeNamesTheMembersWhoseFilesItCannotConfirm() throws IOException {
        Path shop = folder.resolve("shop");
        assertThat(Cli.run("init", shop.toString(), "--application").exit()).isZero();
        String file = shop.resolve("quorate.toml").toString();
        assertThat(Cli.run("config", "check", file).out()).doesNotContain("could not start");

        Files.delete(shop.resolve("tls/2.crt"));
        Files.writeString(shop.resolve("tls/3.key"), "no key");
        Cli check = Cli.run("config", "check", file);

        assertThat(check.exit()).isZero();
        assertThat(check.out())
                .contains("node 2 could not start on this machine", "2.crt", "node 3 could not", "3.key")
                .doesNotContain("node 1 could not");
    }

    @Test
    void checkReadsAClientsFileAndPrintsNoToken() throws IOException {
        Cli check = Cli.run(
                "config", "check", write("[client]\nendpoints = ['localhost:7301']\ntoken = 'hidden'"), "--json");

        assertThat(check.exit()).isZero();
        assertThat(check.out()).contains("client.token").doesNotContain("hidden");
    }

    @Test
    void aMistakeInTlsNeverMakesACommandCallWithoutIt() throws IOException {
        Cli status = Cli.run(
                "status",
                "--dir",
                write("cluster.members = ['localhost:1']\nadmin.listen = 'localhost:2'\ntls.enable = true"));

        assertThat(status.err()).contains("did you mean tls.enabled?");
    }

    @Test
    void everyKeyOfTheServerIsAnApplicationsOrSaysThatItIsNot() {
        ConfigSources sources = new ConfigSources(new ReplicaSchema(), Map.of());
        new ConfigReader()
                .settings()
                .forEach((key, setting) -> sources.readSets(List.of(key + "=" + setting.defaultValue())));

        assertThat(new Reading(sources).mistakes())
                .isNotEmpty()
                .allSatisfy(mistake -> assertThat(mistake.toString()).contains("only for the key-value server"));
    }

    private static final class Sum extends TypedStateMachine<Long, Long> {
        private long sum;

        Sum() {
            super(Codec.LONG, Codec.LONG);
        }

        @Override
        protected Long execute(Long number) {
            sum += number;
            return sum;
        }

        @Override
        protected void save(DataOutputStream out) throws IOException {
            out.writeLong(sum);
        }

        @Override
        protected void load(DataInputStream in) throws IOException {
            sum = in.readLong();
        }
    }
}
