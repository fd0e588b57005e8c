package io.quorate.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The chart's Job admits only safe steps of a change. A script stands in for the command. */
@Timeout(60)
class ChartTransportChangeTest {

    private static final String COMMAND = """
            #!/bin/sh
            case "$*" in
            "cluster members"*) echo "1 voter peer client" ;;
            "status --json") echo "$STATUS"; exit 1 ;;
            esac
            """;

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "0 a,   0 a,   null, '',          ''",
        "0 a,   0 b,   null, '',          in order",
        "0 a,   1 a b, null, '',          ''",
        "0 a,   2 b b, 2,    '',          in order",
        "1 a b, 2 b b, null, '',          step 2 of the transportChange is not safe",
        "1 a b, 2 b b, 2,    '',          ''",
        "1 a b, 2 c c, 2,    '',          in order",
        "1 a b, 0 b,   2,    '',          in order",
        "1 a b, 0 a,   null, '',          ''",
        "2 b b, 0 b,   2,    '',          step 3 of the transportChange is not safe",
        "2 b b, 0 b,   3,    '',          ''",
        "2 b b, 0 b,   3,    tls.clients, set tls.clients to false",
        "2 b b, 0 a,   3,    '',          in order",
        "2 b b, 1 a b, null, '',          ''",
        "0 b,   2 b b, null, '',          ''",
        "0 a:x,     0 a:y,     null, '',  ''",
        "0 a:x,     2 a:y a:y, null, '',  in order",
        "1 a:x a:y, 0 a:y,     2,    '',  in order",
        "'',    0 a,   null, '',          ''",
        "'',    2 b b, null, '',          in order"
    })
    void checksTheStep(String running, String wanted, String safe, String protection, String error) throws Exception {
        check(running, wanted, "{\"safeStep\":" + safe + "}", protection, error);
    }

    @ParameterizedTest
    @CsvSource({
        "1 a b, 0 a,   {\"step\":1},               ''",
        "1 a b, 0 a,   {\"step\":2},               still at step 2",
        "2 b b, 1 a b, {\"step\":2},               ''",
        "2 b b, 1 a b, {\"step\":3},               still at step 3",
        "1 a b, 0 a,   undoing step 1 is not safe, fix what the status names",
        "2 b b, 1 a b, undoing step 1 is not safe, ''"
    })
    void checksAnUndo(String running, String wanted, String status, String error) throws Exception {
        check(running, wanted, status, "", error);
    }

    private void check(String running, String wanted, String status, String protection, String error) throws Exception {
        if (!running.isEmpty()) {
            Files.writeString(directory.resolve("ports"), running);
        }
        Process job = ChartScaleDownTest.check(
                directory, COMMAND, Map.of("PORTS", wanted, "STATUS", status, "PROTECTION", protection));

        assertThat(new String(job.getErrorStream().readAllBytes(), UTF_8)).contains(error);
        assertThat(job.waitFor()).isEqualTo(error.isEmpty() ? 0 : 1);
    }
}
