package io.quorate.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Setting;
import io.quorate.config.reader.ReplicaKeys;
import io.quorate.config.reader.SavedToml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TypedValuesTest {

    private static final String STANDALONE = "deployment.mode = 'standalone'\n";
    private static final String MEMBER = "[[cluster.members]]\nid = 1\naddress = 'localhost:1'\n";
    private static final String DIALECT = """
            [consensus]
            type = "paxos"
            storage_type = "memory"
            transport_type = "tcp"
            election_timeout_ms = 700
            [consensus.replicas]
            1 = { host = "localhost", consensus_port = 7379, client_port = 50051 }
            """;

    private final ConfigReader reader = new ConfigReader();

    @TempDir
    Path folder;

    @Test
    void everyChoiceHasAnyLetterCaseInEverySource() throws IOException {
        ConfigSchema schema = new ConfigSchema();
        List<String> tried = new ArrayList<>();
        for (Setting setting : schema.settings().values()) {
            String key = setting.key();
            List<String> words = new ArrayList<>(setting.choices());
            words.addAll(schema.wordsOf(key));
            if (setting.type() == Setting.Type.BOOLEAN) {
                words.add(setting.defaultValue().equals("true") ? "false" : "true");
            }
            for (String word : words) {
                String upper = word.toUpperCase(Locale.ROOT);
                String turkish = word.toUpperCase(Locale.forLanguageTag("tr"));
                Map<String, String> variable = Map.of(ConfigReader.environmentName(key), turkish);
                assertThat(List.of(
                                read(key + " = '" + upper + "'", Map.of()),
                                reader.read(null, variable, List.of()),
                                reader.read(null, Map.of(), List.of(key + "=" + upper + "\u00A0"))))
                        .allSatisfy(config -> assertThat(config.values()).containsEntry(key, word))
                        .flatMap(Config::mistakes)
                        .noneMatch(mistake -> mistake.problem().contains(", not '"));
                tried.add(word);
            }
        }
        assertThat(tried).contains("raft", "standalone", "off", "true", "info");
    }

    @Test
    void roleOfAMemberHasAnyLetterCase() throws IOException {
        Config config = valid(MEMBER + "role = 'VOTER'", Map.of());

        assertThat(config.members().get(0).votes()).isTrue();
    }

    @Test
    void dialectHasAnyLetterCaseAndPastedSpaces() throws IOException {
        String typed = DIALECT.replace("paxos", "PAXOS")
                .replace("memory", "Memory")
                .replace("tcp", "TCP")
                .replace("localhost", "local\u200Bhost\u00A0");
        Config plain = valid(DIALECT, Map.of());
        Config config = valid(typed, Map.of());

        assertThat(config.values()).isEqualTo(plain.values());
        assertThat(config.members()).isEqualTo(plain.members());
    }

    @Test
    void pastedSpacesDoNoHarmBetweenTokensOrInValues() throws IOException {
        String toml = "consensus.proposal_timeout = '7 s' # it's slow\n" + MEMBER.replace(":1'", ":1 '");
        for (String space : List.of("\u00A0", "\u202F", "\u3000", " \u200B", "\uFEFF ")) {
            Config config = valid(toml.replace(" ", space), Map.of());

            assertThat(config.values()).containsEntry("consensus.proposal_timeout", "7 s");
            assertThat(config.members().get(0).address()).isEqualTo("localhost:1");
        }
    }

    @Test
    void unitsHaveAnyLetterCaseButCapitalMIsNoMinute() throws IOException {
        assertThat(valid(STANDALONE + "kv.key_bytes_max = '2kib'\nbackup.keep = '3D'", Map.of())
                        .values())
                .containsEntry("kv.key_bytes_max", "2KiB")
                .containsEntry("backup.keep", "3d");
        assertThat(mistake(STANDALONE + "backup.keep = '3M'", Map.of())).contains("not '3M'");
    }

    @Test
    void pastedSpacesStayInEveryKindOfString() throws IOException {
        Map<String, String> values = Map.of(
                "\"a\\\"\u00A0\"", "a\"\u00A0",
                "'a\\'", "a\\",
                "\"\"\"a\\\"\"\"\u00A0\n\"\"\"", "a\"\"\"\u00A0\n",
                "\"\"\"\u00A0\"\"\"\"", "\u00A0\"",
                "'''\u00A0''''", "\u00A0'");
        for (Map.Entry<String, String> value : values.entrySet()) {
            Path file = folder.resolve("strings.toml");
            Files.writeString(file, "a\u00A0= [" + value.getKey() + ",\u00A0'\u00A0'] # it's");

            assertThat(SavedToml.read(file).parsed().getArrayOrEmpty("a").toList())
                    .containsExactly(value.getValue(), "\u00A0");
        }
    }

    @Test
    void pathChangesOnlyAtItsEndsAndWithAWarning() throws IOException {
        String toml = STANDALONE + "server.data_dir\u00A0= 'my data\u00A0'";

        Config trimmed = valid(toml, Map.of());
        assertThat(trimmed.text(ReplicaKeys.DATA_DIR)).endsWith("/my data");
        assertThat(trimmed.warnings()).anyMatch(line -> line.contains("without U+00A0"));
    }

    @Test
    void pathWithASpaceAtItsEndStaysIfItExists() throws IOException {
        Path data = Files.createDirectory(folder.resolve("data "));

        assertThat(valid(STANDALONE + "server.data_dir = 'data '", Map.of()).values())
                .containsEntry(ReplicaKeys.DATA_DIR, data.toString());
    }

    @Test
    void likelyCausesOfErrorsOfSyntaxAreNamed() throws IOException {
        assertThat(mistake("consensus.engine = \u201Craft\u201D", Map.of())).contains(":1:", "typographic quotes");
        assertThat(mistake("kv.key_bytes_max = ${N}", Map.of())).contains("outside of quotes");
    }

    @Test
    void variablesAreExpandedOnceInEverySource() throws IOException {
        Path file = write(
                "server.data_dir = '${STATE}/q'\nconsensus.engine = '${QUORATE_E}'\n[[cluster.members]]\nid = '${ID}'\naddress = '${HOST:-localhost}:1'\nzone = '$${A}$B'");
        Map<String, String> variables =
                Map.of("STATE", "/var/${ID}", "QUORATE_E", "Paxos", "ID", "7", "QUORATE_SERVER_ZONE", "z${ID}");

        Config config = reader.read(file, variables, List.of("cluster.name=c${ID}"));

        assertThat(config.mistakes()).isEmpty();
        assertThat(config.values())
                .containsEntry("server.data_dir", "/var/${ID}/q")
                .containsEntry("consensus.engine", "paxos")
                .containsEntry("server.zone", "z7")
                .containsEntry("cluster.name", "c7");
        assertThat(config.members().get(0).address()).isEqualTo("localhost:1");
        assertThat(config.members().get(0).zone()).isEqualTo("${A}$B");
        assertThat(config.references().of("cluster.members.0.id")).contains("${ID}");
    }

    @Test
    void unsetEmptyOrMalformedVariableIsOneMistake() throws IOException {
        assertThat(read(STANDALONE + "server.listen = '${AT}'", Map.of()).mistakes())
                .singleElement()
                .asString()
                .contains(":2:1: server.listen names the variable AT, which is not set", "$${");
        assertThat(mistake("server.data_dir = '${D}/data'", Map.of("D", ""))).contains("is empty");
        assertThat(mistake(MEMBER + "zone = '${ZONE'", Map.of())).contains(":4:1", "begins neither");
        assertThat(mistake(DIALECT.replace("7379", "'${P}'"), Map.of())).contains("variable P");
    }

    @Test
    void variableOfAValueWithoutEffectNeedNotBeSet() throws IOException {
        valid(STANDALONE + "server.zone = '${ZONE}'", Map.of("QUORATE_SERVER_ZONE", "a"));
        valid("banner = '${OTHER}'\n" + DIALECT, Map.of());
    }

    @Test
    void folderThatAnEarlierReleaseNamedLiterallyStaysInUse() throws IOException {
        for (String name : List.of("${STATE}", "a${b", "$${STATE}")) {
            Path data = Files.createDirectories(folder.resolve(name).resolve("q"));
            String toml = STANDALONE + "server.data_dir = '" + name + "/q'";

            Config config = valid(toml, Map.of("STATE", "/other"));

            assertThat(config.values()).containsEntry(ReplicaKeys.DATA_DIR, data.toString());
            assertThat(config.warnings()).anyMatch(line -> line.contains("is not expanded"));
        }
    }

    @Test
    void expandedSecretIsNotPrinted() throws IOException {
        Map<String, String> variables = Map.of("S3_SECRET", "hidden");
        Config config = read(
                STANDALONE
                        + "backup.s3_secret_key_file = '${S3_SECRET}'\nlog.level = '${S3_SECRET}'\nserver.zone = '${S3_SECRET}'",
                variables);

        assertThat(config.mistakes()).hasSize(2).asString().doesNotContain("hidden");
        assertThat(config.references().printable("server.zone", "hidden")).isEqualTo("${S3_SECRET}");
    }

    @Test
    void referencesOfADialectAreKeptInWhatIsDerivedFromThem() throws IOException {
        String toml = DIALECT.replace("localhost", "${HOST}").replace("7379", "'${PORT}'")
                + "[consensus.storage]\nwal_path = '${STATE}/wal'";

        Config config = valid(toml, Map.of("HOST", "localhost", "PORT", "7000", "STATE", "/var/q"));

        assertThat(config.members().get(0).address()).isEqualTo("localhost:7000");
        assertThat(config.references().written())
                .containsOnly(
                        Map.entry("cluster.members.0.address", "${HOST}:${PORT}"),
                        Map.entry("cluster.members.0.client_address", "${HOST}:50051"),
                        Map.entry("server.data_dir", "${STATE}"));
    }

    private Path write(String toml) throws IOException {
        return Files.writeString(folder.resolve("quorate.toml"), toml + "\n");
    }

    private Config read(String toml, Map<String, String> variables) throws IOException {
        return reader.read(write(toml), variables, List.of());
    }

    private Config valid(String toml, Map<String, String> variables) throws IOException {
        Config config = read(toml, variables);
        assertThat(config.mistakes()).isEmpty();
        return config;
    }

    private String mistake(String toml, Map<String, String> variables) throws IOException {
        return read(toml, variables).mistakes().get(0).toString();
    }
}
