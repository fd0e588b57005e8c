package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.server.config.ConfigReader;
import io.quorate.server.config.ConfigReference;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The reference of the configuration says what the code does. */
class ConfigReferenceTest {

    @Test
    void theReferenceIsWhatTheCodeDeclares() throws IOException {
        assertThat(Files.readString(Quorate.root().resolve("docs/reference/CONFIGURATION.md")))
                .as("renew it: ./quorate config reference > docs/reference/CONFIGURATION.md")
                .isEqualTo(new ConfigReference().markdown());
    }

    /** It has a row, or refers to the table in which another part describes it. */
    @Test
    void everySettingIsDescribedOnce() {
        List<String> lines = new ConfigReference().markdown().lines().toList();
        new ConfigReader().settings().forEach((given, setting) -> {
            // The tables of a new transport have the keys of the usual ones.
            String key = given.replaceFirst("^transport_change(\\..+\\.)", "transport$1");
            String described = lines.stream()
                    .filter(line -> line.startsWith("As in [") && line.contains("`" + key + "`"))
                    .map(line -> line.split("[\\[\\]]", -1)[1] + key.substring(key.lastIndexOf('.')))
                    .findAny()
                    .orElse(key);
            assertThat(lines)
                    .filteredOn(line -> line.startsWith("| `" + described + "`<br>`"))
                    .as(key)
                    .singleElement()
                    .asString()
                    .contains(
                            ConfigReader.environmentName(described) + "`",
                            setting.defaultValue(),
                            setting.description());
        });
    }

    @Test
    void everyDescriptionIsASentence() {
        new ConfigReader()
                .settings()
                .forEach((key, setting) ->
                        assertThat(setting.description()).as(key).matches("[A-Z](?s).+\\."));
    }
}
