package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The chart's Job leaves no member drained. A script stands in for the command. */
@Timeout(60)
class ChartScaleDownTest {
    private static final String COMMAND = """
            #!/bin/sh
            echo "$*" > last
            case "$*" in
            "cluster members"*) for node in 1 2 3; do echo "$node voter peer client"; done ;;
            "$STEP") eval "$MISHAP" ;;
            esac
            """;

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "none, true, 0, cluster remove 2",
        "cluster drain --yes 3 2, kill $PPID; exec sleep 90, 143, cluster drain --undo --yes --no-wait 3 2",
        "cluster remove 2, exit 1, 1, cluster drain --undo --yes --no-wait 2"
    })
    void undoesTheDrainOfNodesThatStay(String step, String mishap, int exit, String last) throws Exception {
        Process job =
                check(directory, COMMAND, Map.of("REMOVED", "2 3", "PORTS", "0 grpc", "STEP", step, "MISHAP", mishap));

        assertThat(job.waitFor()).isEqualTo(exit);
        assertThat(directory.resolve("last")).hasContent(last);
    }

    /** Starts the Job's check for a release with node 1, with a script as the command. */
    static Process check(Path directory, String command, Map<String, String> variables) throws IOException {
        Files.setPosixFilePermissions(
                Files.writeString(directory.resolve("quorate"), command), PosixFilePermissions.fromString("rwx------"));
        for (String name : List.of("cluster", "protection", "removed", "nodes")) {
            Files.createFile(directory.resolve(name));
        }
        String script = Files.readString(Quorate.root().resolve("deploy/helm/quorate/files/members.sh"))
                .replace("/opt/quorate/bin", ".")
                .replace("/etc/quorate", ".");
        ProcessBuilder job =
                new ProcessBuilder("sh", "-c", script, "members.sh", "check").directory(directory.toFile());
        job.environment().putAll(Map.of("CLUSTER", "", "NODES", "shop-0 1 voter peer client"));
        job.environment().putAll(variables);
        return job.start();
    }
}
