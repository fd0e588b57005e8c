package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class ExportedHistoryTest {

    private static final int OPS = 100;

    @TempDir
    Path folder;

    /** Elle relies on both to tell which write a read has seen. */
    @ParameterizedTest
    @ValueSource(strings = {"writes", "registers", "counter", "bank", "list-append"})
    void noValueIsWrittenTwiceAndEachThatIsReadWasWritten(String workload) throws IOException {
        Path history = folder.resolve("new folder");
        Quorate.Result demo = Quorate.runHere(
                "demo",
                "--workload=" + workload,
                "--engine=mock",
                "--transport=inmemory",
                "--storage=memory",
                "--store=memory",
                "--ops=" + OPS,
                "--history=" + history);
        assertThat(demo.exit()).as(demo.err()).isZero();

        JsonArray operations = JsonParser.parseString(Files.readString(history.resolve("porcupine.json")))
                .getAsJsonArray();
        List<String> written = new ArrayList<>();
        List<String> read = new ArrayList<>();
        for (JsonElement operation : operations) {
            for (JsonElement each : operation.getAsJsonObject().getAsJsonArray("Output")) {
                JsonArray step = each.getAsJsonArray();
                List<String> values = step.get(0).getAsString().equals("r") ? read : written;
                valuesIn(step.get(2)).forEach(value -> values.add(step.get(1) + " " + value));
            }
        }
        assertThat(operations.size()).isGreaterThan(OPS);
        assertThat(read).isNotEmpty();
        assertThat(written).doesNotHaveDuplicates().containsAll(read);
        assertThat(Files.readAllLines(history.resolve("elle.edn")))
                .filteredOn(line -> line.contains(":type :ok"))
                .hasSize(operations.size());
    }

    private static List<JsonElement> valuesIn(JsonElement value) {
        if (value.isJsonNull()) {
            return List.of();
        }
        return value.isJsonArray() ? value.getAsJsonArray().asList() : List.of(value);
    }
}
