package io.quorate.it;

import static io.quorate.it.FillingStorageProvider.fullMark;
import static io.quorate.it.NodeCluster.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.NodeId;
import io.quorate.api.ReplicaBuilder;
import io.quorate.api.SubmitLimits;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an application sees of replicas whose disks are full. */
@Tag("slow")
class FullReplicasTest {

    /** Makes a command larger than the segments that a log has prepared. */
    private static final String PADDING = " ".repeat(50_000);

    @TempDir
    Path directory;

    private final ClassLoader usual = Thread.currentThread().getContextClassLoader();
    private URLClassLoader withProvider;
    private Duration timeout = Duration.ofMinutes(2);

    @BeforeEach
    void offerProvider() throws IOException {
        withProvider = FillingStorageProvider.loader(directory.resolve("provider"));
        Thread.currentThread().setContextClassLoader(withProvider);
    }

    @AfterEach
    void withdrawProvider() throws IOException {
        Thread.currentThread().setContextClassLoader(usual);
        withProvider.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void commandsNeedAQuorumWithSpaceAndWaitForIt(String engine) throws Exception {
        try (ReplicaGroup group = new ReplicaGroup(directory, engine, "inmemory", this::options)) {
            group.start(1, 2, 3);
            join(submit(group, 1, "a"));
            int leader = group.leader();
            int patient = leader % 3 + 1;
            int hasty = patient % 3 + 1;
            restartWithShortTimeout(group, hasty);

            Files.createFile(fullMark(group.folder(leader)));
            join(submit(group, patient, "b"));

            Files.createFile(fullMark(group.folder(hasty)));
            CompletableFuture<String> waiting = submit(group, patient, "c").toCompletableFuture();
            assertTimesOut(submit(group, hasty, "unknown"));
            assertThat(waiting).isNotDone();

            Files.delete(fullMark(group.folder(leader)));
            join(waiting);
            assertThat(group.commandsAt(leader))
                    .map(String::strip)
                    .doesNotHaveDuplicates()
                    .containsSubsequence("a", "b", "c");
        }
    }

    @Test
    void aFullLeaderOfMultiPaxosHandsOverWhenItsBacklogIsAtItsLimit() throws Exception {
        UnaryOperator<ReplicaBuilder> smallWindow =
                builder -> options(builder).engine("paxos", Map.of("window_bytes_max", "100KiB"));
        try (ReplicaGroup group = new ReplicaGroup(directory, "paxos", "inmemory", smallWindow)) {
            group.start(1, 2, 3);
            join(submit(group, 1, "a"));
            int full = group.leader();
            int other = full % 3 + 1;

            Files.createFile(fullMark(group.folder(full)));
            for (int i = 0; i < 20; i++) {
                join(submit(group, other, "b" + i));
            }
            assertThat(group.replica(other).engine().status().leader()).isNotEqualTo(Optional.of(NodeId.of(full)));

            Files.delete(fullMark(group.folder(full)));
            assertThat(group.commandsAt(full)).hasSize(21);
        }
    }

    private ReplicaBuilder options(ReplicaBuilder builder) {
        return builder.storage(FillingStorageProvider.NAME, Map.of("segment_bytes", "16KiB"))
                .limits(SubmitLimits.DEFAULT.withTimeout(timeout));
    }

    private void restartWithShortTimeout(ReplicaGroup group, int id) {
        group.commandsAt(id);
        group.stop(id);
        timeout = Duration.ofSeconds(3);
        group.start(id);
    }

    private static CompletionStage<String> submit(ReplicaGroup group, int id, String command) {
        return group.at(id).submit(command + PADDING);
    }

    private static void assertTimesOut(CompletionStage<String> command) {
        assertThatThrownBy(() -> join(command))
                .cause()
                .isInstanceOfSatisfying(
                        ConsensusException.class,
                        e -> assertThat(e.error()).isInstanceOf(ConsensusError.Timeout.class));
    }
}
