package io.quorate.it;

import static io.quorate.it.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.NodeId;
import io.quorate.api.Providers;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.api.Storage;
import io.quorate.runtime.generation.EngineChange;
import io.quorate.runtime.generation.Generation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The engine of a running group is changed, with real engines, threads and files. */
@Tag("slow")
class EngineChangeTest {

    private static final int WRITERS = 8;

    @TempDir
    Path directory;

    @Test
    void nothingIsLostOrDoneTwiceWhileEnginesChangeUnderLoad() throws InterruptedException {
        try (ChangingCluster cluster = new ChangingCluster(directory).startAll()) {
            Load load = new Load(cluster);
            List<String> engines = List.of("paxos", "raft", "paxos", "paxos", "raft");
            for (int i = 0; i < engines.size(); i++) {
                load.awaitMore(50);
                Generation begun = cluster.change(EngineChange.to(engines.get(i)));
                assertThat(begun.number()).isEqualTo(i + 1);
                assertThat(begun.engine()).isEqualTo(engines.get(i));
            }
            load.awaitMore(50);
            load.stopAndCheck();
        }
    }

    @Test
    void aNodeThatWasDownDuringThreeChangesJoinsAgain() throws InterruptedException {
        try (ChangingCluster cluster = new ChangingCluster(directory).startAll()) {
            Load load = new Load(cluster);
            load.awaitMore(20);
            cluster.stop(3);
            Set<NodeId> gone = Set.of(NodeId.of(3));
            for (String engine : List.of("paxos", "raft", "paxos")) {
                cluster.change(EngineChange.to(engine).without(gone));
                load.awaitMore(20);
            }
            cluster.start(3, Set.of());
            load.awaitMore(20);
            load.stopAndCheck();
            assertThat(cluster.node(3).engine().name()).isEqualTo("paxos");
        }
    }

    @Test
    void allNodesComeBackWithTheEngineThatServedLast() throws InterruptedException {
        try (ChangingCluster cluster = new ChangingCluster(directory).startAll()) {
            cluster.writeForSure("before");
            cluster.change(EngineChange.to("paxos").with(Map.of("quorum", "simple:2,2")));
            cluster.writeForSure("after");
            cluster.stopAll();
            cluster.startAll();
            cluster.writeForSure("at last");
            await("all commands", () -> cluster.node(1).commands().all().size() == 3);
            assertThat(cluster.node(1).commands().all()).containsExactly("before", "after", "at last");
            assertThat(cluster.node(1).engine().quorum()).isEqualTo("simple:2,2");
        }
    }

    @Test
    void aNodeWithoutTheEngineIsNamedAndNothingChanges() throws IOException {
        try (ChangingCluster cluster = new ChangingCluster(directory)) {
            cluster.start(1, Set.of());
            cluster.start(2, Set.of());
            cluster.start(3, Set.of("paxos"));
            cluster.write("one");
            refuses(cluster, "paxos", "node 3 has no engine 'paxos'");
        }
        startsWithTheFirstEngineAlone();
    }

    @Test
    void aNodeOfAnOlderBuildIsNamedAndNothingChanges() throws IOException {
        try (ChangingCluster cluster = new ChangingCluster(directory)) {
            cluster.start(1, Set.of());
            cluster.start(2, Set.of());
            cluster.startOld(3);
            await("a leader that can change", () -> {
                ChangingCluster.Node leader = cluster.leader();
                if (cluster.node(3).equals(leader)) {
                    leader.engine().handOver().toCompletableFuture().join();
                }
                return leader != null && !leader.equals(cluster.node(3));
            });
            refuses(cluster, "paxos", "node 3 is connected and does not answer");
        }
        startsWithTheFirstEngineAlone();
    }

    private static void refuses(ChangingCluster cluster, String engine, String why) {
        assertThatThrownBy(() -> cluster.tryToChange(EngineChange.to(engine)))
                .hasMessageContaining("the engine stays as it is")
                .hasMessageContaining(why);
        cluster.write("two");
        await("a leader", () -> {
            ChangingCluster.Node leader = cluster.leader();
            if (leader != null) {
                assertThat(leader.switchable().generation().orElseThrow().number())
                        .isZero();
            }
            return leader != null;
        });
    }

    /** As a build does that knows nothing of generations. */
    private void startsWithTheFirstEngineAlone() throws IOException {
        ChangingCluster cluster = new ChangingCluster(directory);
        assertThat(files(cluster.directory(1)).keySet()).noneMatch(name -> name.contains("1073741"));
    }

    @Test
    void anOlderBuildRefusesTheFolderAfterwardsAndChangesNothing() throws IOException {
        ChangingCluster cluster = new ChangingCluster(directory).startAll();
        cluster.write("one");
        cluster.change(EngineChange.to("paxos"));
        cluster.close();
        Map<String, Integer> before = files(cluster.directory(1));
        assertThatThrownBy(() -> {
                    try (Storage opened = Providers.storages().named("wal").open(cluster.storageContext(1))) {
                        opened.incarnation();
                    }
                })
                .hasMessageContaining("expected 'raft', found 'changed-engine'");
        assertThat(files(cluster.directory(1))).isEqualTo(before);
    }

    private static Map<String, Integer> files(Path folder) throws IOException {
        Map<String, Integer> hashes = new TreeMap<>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                hashes.put(file.getFileName().toString(), Arrays.hashCode(Files.readAllBytes(file)));
            }
        }
        return hashes;
    }

    /** Writers that write one command after the other, each once. */
    private static final class Load {
        private final ChangingCluster cluster;
        private final AtomicBoolean stops = new AtomicBoolean();
        private final ConcurrentLinkedQueue<String> decided = new ConcurrentLinkedQueue<>();
        private final ConcurrentLinkedQueue<String> unknown = new ConcurrentLinkedQueue<>();
        private final List<Thread> threads = new ArrayList<>();

        Load(ChangingCluster cluster) {
            this.cluster = cluster;
            for (int i = 0; i < WRITERS; i++) {
                String writer = "writer-" + i;
                Thread thread = new Thread(() -> write(writer), writer);
                thread.start();
                threads.add(thread);
            }
        }

        private void write(String writer) {
            for (int i = 0; !stops.get(); i++) {
                String command = writer + "/" + i;
                (cluster.write(command) ? decided : unknown).add(command);
            }
        }

        void awaitMore(int commands) {
            int before = decided.size();
            await("writes", () -> decided.size() >= before + commands);
        }

        void stopAndCheck() throws InterruptedException {
            stops.set(true);
            for (Thread thread : threads) {
                thread.join();
            }
            cluster.writeForSure("last");
            for (ChangingCluster.Node node : cluster.nodes()) {
                await("the last command", () -> node.commands().all().contains("last"));
                List<String> all = node.commands().all();
                Set<String> distinct = new HashSet<>(all);
                assertThat(all.size()).as("commands, with repeated ones").isEqualTo(distinct.size());
                assertThat(decided.stream().filter(command -> !distinct.contains(command)))
                        .as("lost commands")
                        .isEmpty();
                assertThat(all.size()).isLessThanOrEqualTo(decided.size() + unknown.size() + 1);
                assertThat(all).isEqualTo(cluster.nodes().get(0).commands().all());
            }
            ReadResult read = cluster.nodes()
                    .get(0)
                    .engine()
                    .read(new ReadMode.Stale(Duration.ofMinutes(10)))
                    .toCompletableFuture()
                    .join();
            assertThat(read).isInstanceOf(ReadResult.Ready.class);
        }
    }
}
