package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The commands of the README's quick start, on free ports. It needs no shell beyond the launcher's. */
@Timeout(600)
class QuickStartIT {

    private static final Map<String, String> FURTHER_OPTIONS = Map.of(
            "up", " --client-port=0 --peer-port=0 --http-port=0",
            "kv", " --timeout=60",
            "status", " --timeout=60",
            "demo", " --ops=500");

    @TempDir
    Path directory;

    @AfterEach
    void stopWhatIsLeft() {
        Quorate.runHere("down", "--kill", "--dir=" + directory.resolve("quorate-cluster"));
    }

    @Test
    void everyCommandSucceeds() throws IOException, InterruptedException {
        Map<String, String> printed = new TreeMap<>();
        for (ManualPage.Block block : ManualPage.read("README.md").ofKind(ManualPage.COMMANDS)) {
            for (String line : block.code().lines().toList()) {
                assertThat(line).startsWith("./quorate ");
                String command = line.substring("./quorate ".length());
                String options = FURTHER_OPTIONS.getOrDefault(command.split(" ", 2)[0], "");
                Quorate.Result result = Quorate.run(directory, (command + options).split(" ", -1));
                assertThat(result.exit())
                        .as(line + "\n" + result.out() + result.err())
                        .isZero();
                printed.put(command, result.out());
            }
        }

        assertThat(printed.get("kv get greeting")).isEqualTo("hello\n");
        assertThat(printed).containsKeys("up", "status", "down", "demo --kill-leader");
    }
}
