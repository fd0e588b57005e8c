package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Election;
import io.quorate.api.Replica;
import io.quorate.config.ReplicaConfig;
import io.quorate.config.application.ReplicaSchema;
import io.quorate.config.reader.ConfigSources;
import io.quorate.config.reader.Reading;
import io.quorate.server.config.ConfigReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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

        try (Replica replica =
                ReplicaConfig.load(file).replica(Election.emptyStateMachine()).start()) {
            replica.read(() -> true).toCompletableFuture().join();
            Path renamed = Files.copy(file, shop.resolve("shop.toml"));
            for (Path named : List.of(shop, renamed)) {
                Cli members = Cli.run("cluster", "members", "--dir", named.toString(), "--timeout=60");
                assertThat(members.out()).as(members.err()).contains("voter");
            }
        }
        assertThat(shop.resolve("tokens/write.token")).isNotEmptyFile();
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
}
