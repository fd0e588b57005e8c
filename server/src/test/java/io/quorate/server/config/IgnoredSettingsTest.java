package io.quorate.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Provider;
import io.quorate.api.Setting;
import io.quorate.config.reader.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IgnoredSettingsTest {
    private static final String STANDALONE = "[deployment]\nmode = \"standalone\"\n";
    private static final String REPLICAS = """
            [consensus.replicas]
            1 = { host = "localhost", consensus_port = 7001, client_port = 8001 }
            """;

    @TempDir
    Path directory;

    private String warnings(String toml, Map<String, String> environment, String... sets) throws IOException {
        Path file = Files.writeString(directory.resolve("q.toml"), toml);
        Config config = new ConfigReader().read(file, environment, List.of(sets));
        assertThat(config.mistakes()).isEmpty();
        return String.join("\n", config.warnings()).replace(file.toString(), "FILE");
    }

    private String warnings(String toml, String... sets) throws IOException {
        return warnings(toml, Map.of(), sets);
    }

    @Test
    void aSettingOfAPartIsReportedUnlessThatPartIsChosen() {
        ConfigSchema schema = new ConfigSchema();
        for (Part part : NodeConfig.PARTS) {
            for (Provider provider : part.providers().all()) {
                for (Setting setting : provider.settings()) {
                    String key = part.key(provider, setting.key());
                    Map<String, String> values = new HashMap<>();
                    schema.settings().forEach((name, each) -> values.put(name, each.defaultValue()));
                    values.put(key, "changed");
                    values.put(part.key(), provider.name());
                    assertThat(IgnoredSettings.warnings(schema, values, List.of()))
                            .isEmpty();
                    values.put(part.key(), "other");
                    assertThat(IgnoredSettings.warnings(schema, values, List.of()))
                            .singleElement()
                            .asString()
                            .startsWith(key + " has no effect while the ");
                }
            }
        }
    }

    @Test
    void aStandaloneNodeReportsWhatOnlyClustersUse() throws IOException {
        assertThat(warnings(STANDALONE, "consensus.engine=mock", "server.routing=redirect"))
                .isEqualTo("consensus.engine, server.routing have no effect on a standalone node");
        assertThat(warnings(STANDALONE, "consensus.command_bytes_max=8MiB")).isEmpty();
    }

    @Test
    void aHostToBindNeedsTheAddressOfAMember() throws IOException {
        assertThat(warnings(STANDALONE, "server.bind=127.0.0.1")).startsWith("server.bind has no effect");
        assertThat(warnings(REPLICAS, "server.bind=127.0.0.1")).doesNotContain("server.bind");
    }

    @Test
    void twoKeysOfAFileForOneSettingAreReported() throws IOException {
        String both = "[database]\nbase_path = \"a\"\n[server]\ndata_dir = \"b\"\n";
        assertThat(warnings(both + STANDALONE))
                .containsPattern("FILE:\\d:1 has no effect, since FILE:\\d:1 sets server.data_dir too");
        assertThat(warnings("[database]\nbase_path = \"a\"\n[consensus.storage]\nkv_data_path = \"b/kv\"\n" + REPLICAS))
                .contains("FILE:2:1 has no effect, since FILE:4:1 sets server.data_dir too");
    }

    @Test
    void anElectionTimeoutThatIsNoWholeNumberIsReported() throws IOException {
        assertThat(warnings("[consensus]\nelection_timeout_ms = \"2s\"\n" + REPLICAS))
                .contains("consensus.election_timeout_ms has no effect");
    }

    @Test
    void aVariableThatNamesAnotherFileIsReported() throws IOException {
        assertThat(warnings(STANDALONE, Map.of("QUORATE_CONFIG", "other.toml")))
                .startsWith("QUORATE_CONFIG has no effect");
        assertThat(warnings(STANDALONE, Map.of("QUORATE_CONFIG", "q.toml"))).isEmpty();
    }
}
