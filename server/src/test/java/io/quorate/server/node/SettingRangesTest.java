package io.quorate.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.quorate.api.NodeId;
import io.quorate.api.Setting;
import io.quorate.process.UnusedPorts;
import io.quorate.server.config.Config;
import io.quorate.server.config.ConfigReader;
import io.quorate.server.config.NodeConfigs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Walks the schema: both ends of each range are accepted, and what is accepted starts. */
@Tag("slow")
class SettingRangesTest {
    private static final int MIXTURES = Integer.getInteger("quorate.mixtures", 2);

    /** A node would write two files of 1 GiB before it starts. */
    private static final String TOO_SLOW = "storage.wal.segment_bytes=1073741824";

    private final ConfigReader reader = new ConfigReader();

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "consensus.engine=raft consensus.transport=grpc",
                "consensus.engine=paxos consensus.transport=thrift",
                "consensus.engine=mock consensus.transport=inmemory",
                "deployment.mode=standalone"
            })
    void theEndsOfAllRangesStart(String parts) throws IOException {
        List<String> base = List.of(parts.split(" "));
        for (Function<Setting, String> end :
                List.<Function<Setting, String>>of(SettingRangesTest::least, SettingRangesTest::most)) {
            List<String> wanted = ranges().map(end).toList();
            List<String> accepted = accepted(base, wanted);
            // A switch may need more than other numbers, such as a certificate.
            assertThat(wanted)
                    .filteredOn(one -> !accepted.contains(one) && !one.endsWith("=true"))
                    .as("refused")
                    .isEmpty();
            assertStarts(accepted);
        }
        for (int seed = 0; seed < MIXTURES; seed++) {
            Random random = new Random(seed);
            List<String> mixture = new ArrayList<>();
            ranges().forEach(each -> mixture.add(random.nextBoolean() ? least(each) : most(each)));
            Collections.shuffle(mixture, random);
            assertStarts(accepted(base, mixture));
        }
    }

    @Test
    void timeoutsThatDifferByLessThanATickStart() throws IOException {
        assertStarts(List.of(
                "consensus.raft.election_timeout_min=501ms",
                "consensus.raft.election_timeout_max=502ms",
                "consensus.raft.disk_stall_timeout=503ms"));
    }

    @Test
    void aStandaloneNodeIgnoresTheLimitOfPendingCommands() throws IOException {
        assertStarts(List.of("deployment.mode=standalone", "consensus.pending_bytes_max=1MiB"));
    }

    @Test
    void contradictionsInTheSettingsOfAnotherEngineAreAWarning() throws IOException {
        assertThat(read(file(), List.of("consensus.paxos.election_timeout=100ms"))
                        .warnings())
                .anySatisfy(warning -> assertThat(warning).contains("paxos.election_timeout", "does not start"));
    }

    private Stream<Setting> ranges() {
        return reader.settings().values().stream()
                .filter(setting -> setting.max() > setting.min() || isShare(setting))
                // The protocol of these tests wants an even width.
                .filter(setting -> !setting.key().endsWith(".width"));
    }

    private static boolean isShare(Setting setting) {
        return setting.type() == Setting.Type.FRACTION;
    }

    private static String least(Setting setting) {
        return assignment(setting, setting.min());
    }

    private static String most(Setting setting) {
        return assignment(setting, isShare(setting) ? 1 : setting.max());
    }

    private static String assignment(Setting setting, long value) {
        return setting.key()
                + "="
                + switch (setting.type()) {
                    case BOOLEAN -> Boolean.toString(value > 0);
                    case DURATION -> value + "ms";
                    default -> Long.toString(value);
                };
    }

    /** Adds as many of {@code wanted} as the check accepts together. Some need others first. */
    private List<String> accepted(List<String> base, List<String> wanted) throws IOException {
        Path file = file();
        List<String> accepted = new ArrayList<>(base);
        List<String> left = new ArrayList<>(wanted);
        for (int before = -1; before != accepted.size(); ) {
            before = accepted.size();
            addAccepted(file, accepted, left);
            left.removeAll(accepted);
        }
        return accepted;
    }

    /** Adds all of {@code more} if the check accepts them, and else tries each half. */
    private void addAccepted(Path file, List<String> accepted, List<String> more) {
        if (read(file, Stream.concat(accepted.stream(), more.stream()).toList())
                .mistakes()
                .isEmpty()) {
            accepted.addAll(more);
        } else if (more.size() > 1) {
            addAccepted(file, accepted, more.subList(0, more.size() / 2));
            addAccepted(file, accepted, more.subList(more.size() / 2, more.size()));
        }
    }

    private void assertStarts(List<String> sets) throws IOException {
        Config config =
                read(file(), sets.stream().filter(one -> !one.equals(TOO_SLOW)).toList());
        assertThat(config.mistakes()).isEmpty();
        assertThatCode(() -> Node.start(NodeConfigs.of(config, NodeId.of(1))).close())
                .as("a node with %s", sets)
                .doesNotThrowAnyException();
    }

    private Config read(Path file, List<String> sets) {
        return reader.read(file, Map.of(), sets);
    }

    private Path file() throws IOException {
        return Files.writeString(Files.createTempDirectory(directory, "node").resolve("quorate.toml"), """
                # Paths are relative to this file
                server.listen = "localhost:0"
                http.listen = "off"
                [[cluster.members]]
                id = 1
                address = "127.0.0.1:%d"
                """.formatted(
                        UnusedPorts.find(1).get(0)));
    }
}
