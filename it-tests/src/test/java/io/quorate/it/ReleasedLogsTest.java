package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * This build applies the logs of releases as those releases did. If it fails, a change to replicated code would make
 * replicas differ during an upgrade: put the change behind a named fix.
 *
 * <p>Nodes of the release wrote each log; see {@link RecordedLog}. That of 0.3.0 has similar requests, in the versions
 * 1 and 3 of the Redis program.
 */
class ReleasedLogsTest {

    static Stream<Release> releases() {
        return Stream.concat(Release.recorded().stream(), Stream.of(Release.of("0.3.0")));
    }

    @ParameterizedTest
    @MethodSource("releases")
    void aReplayHasTheSameResultsEventsWorkAndState(Release release) throws IOException {
        try (InputStream log = Files.newInputStream(release.record().resolve("log.gz"))) {
            List<String> expected = Files.readAllLines(release.record().resolve("log.txt"));
            List<String> replayed = new LogReplay().lines(log);

            assertThat(replayed).hasSameSizeAs(expected).isNotEmpty();
            for (int i = 0; i < expected.size(); i++) {
                assertThat(replayed.get(i)).isEqualTo(expected.get(i));
            }
        }
    }
}
