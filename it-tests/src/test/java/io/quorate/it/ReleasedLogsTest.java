package io.quorate.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * This build applies the logs of releases as those releases did. If it fails, a change to
 * replicated code would make replicas differ during an upgrade: put the change behind a named fix.
 *
 * <p>A node of the release wrote each log. That of 0.3.0 has the commands of kv-resp's transcripts
 * and kv-lua's cases, random commands and transactions, scripts that exceed each limit, expiry, and
 * random etcd requests. It begins with version 1 of the Redis program, and goes on with version 3.
 */
class ReleasedLogsTest {

    @ParameterizedTest
    @ValueSource(strings = "0.3.0")
    void aReplayHasTheSameResultsEventsWorkAndState(String release) throws IOException {
        try (InputStream log = open(release + ".log.gz");
                InputStream recorded = open(release + ".txt")) {
            List<String> expected = new String(recorded.readAllBytes(), UTF_8).lines().toList();
            List<String> replayed = new LogReplay().lines(log);

            assertThat(replayed).hasSameSizeAs(expected).isNotEmpty();
            for (int i = 0; i < expected.size(); i++) {
                assertThat(replayed.get(i)).isEqualTo(expected.get(i));
            }
        }
    }

    private static InputStream open(String name) {
        return ReleasedLogsTest.class.getResourceAsStream("/released-logs/" + name);
    }
}
