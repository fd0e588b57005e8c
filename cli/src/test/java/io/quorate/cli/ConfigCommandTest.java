package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigCommandTest {

    private static final String MEMBERS = """
            [[cluster.members]]
            id = 1
            address = "a:1"
            [[cluster.members]]
            id = 2
            address = "b:1"
            [[cluster.members]]
            id = 3
            address = "c:1"
            """;

    private static final String FIVE_MISTAKES = """
            [deployment]
            mode = "replikated"
            [consensus]
            engine = "nosuch"
            proposal_timeout = "never"
            [server]
            data_dri = "data"
            """ + MEMBERS.replace("id = 3", "id = 2");

    @TempDir
    Path directory;

    private Path file;

    @BeforeEach
    void nameFile() {
        file = directory.resolve("quorate.toml");
    }

    @Test
    void fiveMistakesAreFiveMessagesWithTheirLinesAndEndWith2() throws IOException {
        Files.writeString(file, FIVE_MISTAKES);
        Cli result = Cli.run("config", "check", file.toString());
        assertThat(result.exit()).isEqualTo(2);
        assertThat(result.lines()).hasSize(5);
        for (int line : List.of(2, 4, 5, 7, 15)) {
            assertThat(result.lines())
                    .filteredOn(text -> text.startsWith("mistake: " + file + ":" + line + ":"))
                    .as("line %d", line)
                    .hasSize(1);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "transport.grpc.bind=0.0.0.0, transport.grpc.insecure",
        "server.listen=localhost:7, is taken by cluster.members.address",
        "http.listen=localhost:8, is taken by cluster.members.client_address"
    })
    void portsThatCannotBeOpenedAreTheSameMistakeForServeAndCheck(String set, String problem) throws IOException {
        Files.writeString(
                file, "[[cluster.members]]\nid = 1\naddress = \"localhost:7\"\nclient_address = \"localhost:8\"\n");
        Cli check = Cli.run("config", "check", file.toString(), "--set", set);
        assertThat(check.exit()).isEqualTo(2);
        assertThat(check.lines().get(0)).contains(problem);

        Cli serve = Cli.run("serve", "--node", "1", "--config", file.toString(), "--set", set);
        assertThat(serve.exit()).isEqualTo(2);
        assertThat(serve.err()).contains(check.lines().get(0).substring("mistake: ".length()));
    }

    @Test
    void aHostNameThatMayBeReachableWithoutTlsIsAWarning() throws IOException {
        Files.writeString(file, MEMBERS);
        Cli check = Cli.run("config", "check", file.toString(), "--node", "2");
        assertThat(check.exit()).isZero();
        assertThat(check.lines().get(0)).contains("'b' can be reached", "transport.grpc.insecure");
    }

    @Test
    void serveAndCheckReportTheSameMistakes() throws IOException {
        Files.writeString(file, FIVE_MISTAKES);
        Cli check = Cli.run("config", "check", file.toString());
        Cli serve = Cli.run("serve", "--node", "1", "--config", file.toString());
        assertThat(serve.exit()).isEqualTo(2);
        assertThat(serve.err()).startsWith("quorate: 5 mistakes in the config:");
        for (String line : check.lines()) {
            assertThat(serve.err()).contains(line.substring("mistake: ".length()));
        }
    }

    @Test
    void mistakesAsJsonAreOneObject() throws IOException {
        Files.writeString(file, FIVE_MISTAKES);
        Cli result = Cli.run("config", "check", file.toString(), "--json");
        assertThat(result.exit()).isEqualTo(2);
        assertThat(result.lines()).hasSize(1);
        assertThat((List<?>) result.json().get("mistakes"))
                .hasSize(5)
                .allSatisfy(mistake ->
                        assertThat(((Map<?, ?>) mistake).keySet().toString()).isEqualTo("[where, key, problem]"));
    }

    @Test
    void goodConfigEndsWith0() throws IOException {
        Files.writeString(file, MEMBERS + "[transport.grpc]\ninsecure = true\n");
        Cli result = Cli.run("config", "check", file.toString());
        assertThat(result.exit()).isZero();
        assertThat(result.lines()).containsExactly("the config has no mistakes");
        Map<?, ?> values = (Map<?, ?>) Cli.run("config", "check", file.toString(), "--json", "--set", "log.level=debug")
                .json()
                .get("values");
        assertThat(values.get("log.level")).isEqualTo("debug");
        assertThat(values.get("consensus.engine")).isEqualTo("raft");
    }

    @Test
    void unusableFilesAreWarningsUnlessTheirNodeIsNamed() throws IOException {
        Files.writeString(file, MEMBERS + "[transport.grpc]\ninsecure = true\n");
        String own = "server.node_token_file=" + directory.resolve("{node}.token");
        String shared = "server.node_token_file=" + directory.resolve("all.token");

        Cli ofEach = Cli.run("config", "check", file.toString(), "--set", own);
        assertThat(ofEach.exit()).as(ofEach.out()).isZero();
        assertThat(ofEach.out())
                .contains("node 1 could not start on this machine", "1.token", "node 2 could not", "2.token");
        assertThat(Cli.run("config", "check", file.toString(), "--set", shared).out())
                .containsOnlyOnce("could not start")
                .contains("nodes 1, 2");

        Cli ofOne = Cli.run("config", "check", file.toString(), "--set", own, "--node", "2");
        assertThat(ofOne.exit()).isEqualTo(2);
        assertThat(ofOne.out()).contains("mistake: ", "2.token").doesNotContain("1.token");
    }

    @Test
    void aHomeThatTheShellDidNotWriteOutIsFound() {
        Cli check = Cli.run("config", "check", "--config=~/no/such.toml");
        assertThat(check.out()).contains(System.getProperty("user.home") + "/no/such.toml");
    }

    @Test
    void aNodeThatIsNamedIsAMember() throws IOException {
        Files.writeString(file, MEMBERS);
        assertThat(Cli.run("config", "check", file.toString(), "--node=9").err())
                .contains("node 9 ");
        for (String command : List.of("config check", "serve")) {
            List<String> words = new ArrayList<>(List.of(command.split(" ")));
            words.addAll(List.of("--config", file.toString(), "--node", ""));
            Cli result = Cli.run(words.toArray(new String[0]));
            assertThat(result.exit()).isEqualTo(2);
            assertThat(result.err()).contains("is a variable empty?");
        }
    }

    @Test
    void aConvertedConfigMeansTheSameInAnotherFolder() throws IOException {
        Files.writeString(file, """
                [consensus]
                engine = "paxos"
                transport = "thrift"
                [consensus.paxos]
                election_timeout = "700ms"
                [server]
                data_dir = "data"
                """ + MEMBERS);
        Cli converted = Cli.run("config", "check", file.toString(), "--convert");
        assertThat(converted.exit()).as(converted.err()).isZero();
        Path other = Files.createDirectories(directory.resolve("new")).resolve("quorate.toml");
        Files.writeString(other, converted.out());
        Cli read = Cli.run("config", "check", other.toString(), "--json");
        assertThat(read.exit()).as(read.out() + converted.out()).isZero();
        assertThat(read.json().get("values"))
                .isEqualTo(Cli.run("config", "check", file.toString(), "--json")
                        .json()
                        .get("values"));
    }

    @Test
    void keysAreListedWithTypesAndDefaults() {
        Cli result = Cli.run("config", "keys", "log");
        assertThat(result.exit()).isZero();
        assertThat(result.out())
                .contains("log.level  (error | warn | info | debug; default: info)")
                .contains("log.format  (text | json; default: text)")
                .doesNotContain("cluster");
        assertThat(Cli.run("config", "keys").out())
                .contains("consensus.engine  (text; default: raft)")
                .contains("consensus.mock.mode")
                .contains("server.listen  (text; default: none)");
        assertThat(Cli.run("config", "keys", "nosuch").exit()).isEqualTo(1);
    }

    @Test
    void keysAsJsonAreOneObjectWithTheirVariables() {
        Cli result = Cli.run("config", "keys", "log.level", "--json");
        assertThat(result.lines()).hasSize(1);
        assertThat((List<?>) result.json().get("keys")).singleElement().satisfies(key -> {
            Map<?, ?> fields = (Map<?, ?>) key;
            assertThat(fields.get("environment")).isEqualTo("QUORATE_LOG_LEVEL");
            assertThat(fields.get("choices")).isEqualTo(List.of("error", "warn", "info", "debug"));
        });
    }
}
