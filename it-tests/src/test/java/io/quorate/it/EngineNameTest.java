package io.quorate.it;

import static io.quorate.it.NodeCluster.join;
import static io.quorate.it.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaBuilder;
import io.quorate.api.internal.DurableFiles;
import io.quorate.runtime.generation.EngineChange;
import io.quorate.runtime.generation.SwitchableEngine;
import io.quorate.runtime.group.Group;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** After a change of engine, a config may name the first engine or the running one. */
@Tag("slow")
class EngineNameTest {

    private static final NodeId THREE = NodeId.of(3);

    /** A setting that only this engine has, and that no change carries over. */
    private static final Map<String, String> OWN_KEY = Map.of("raft", "log_cache_bytes", "paxos", "cache_bytes");

    private static final long GIVEN_BYTES = 5 << 20;

    @TempDir
    private Path folder;

    private UnaryOperator<ReplicaBuilder> config = same -> same;

    private ReplicaGroup group(String engine, String transport) throws IOException {
        return new ReplicaGroup(folder, engine, transport, builder -> config.apply(builder));
    }

    private static Map<String, String> settingsFor(String engine) {
        return Map.of(OWN_KEY.get(engine), Long.toString(GIVEN_BYTES));
    }

    private void name(String engine) {
        config = builder -> builder.engine(engine, settingsFor(engine));
    }

    private static void assertRunsWithItsSettings(Replica replica, String engine) {
        await(() -> replica.engine().name().equals(engine));
        assertThat(((SwitchableEngine) replica.engine()).settings().size(OWN_KEY.get(engine)))
                .isEqualTo(GIVEN_BYTES);
    }

    @ParameterizedTest
    @CsvSource({"raft, paxos, grpc", "paxos, raft, thrift"})
    void newRestartedAndReplacedMembersNameTheRunningEngine(String first, String next, String transport)
            throws Exception {
        try (ReplicaGroup group = group(first, transport)) {
            group.startListing(1, group.members().subList(0, 1));
            join(group.at(1).submit("a"));
            join(group.replica(1).admin().changeEngine(next, Map.of()));
            name(next);

            // The two are a majority of their list, and must not found a group of their own.
            group.start(2, 3);
            join(group.replica(1).admin().add(group.members().get(1)));
            join(group.replica(1).admin().add(group.members().get(2)));
            assertRunsWithItsSettings(group.replica(2), next);

            group.stop(1);
            group.start(1);
            join(group.at(1).submit("b"));
            assertRunsWithItsSettings(group.replica(1), next);

            group.stop(3);
            DurableFiles.deleteTree(group.folder(3));
            join(group.replica(1).admin().demote(THREE));
            group.start(3);
            join(group.replica(1).admin().promote(THREE));
            assertRunsWithItsSettings(group.replica(3), next);

            group.stop(2);
            config = same -> same;
            group.start(2);
            assertThat(group.commandsAt(2)).containsExactly("a", "b");
            assertThat(group.commandsAt(3)).containsExactly("a", "b");
        }
    }

    @Test
    void aReplicaThatMissedTheChangeMayNameTheNewEngine() throws Exception {
        try (ReplicaGroup group = group("raft", "inmemory")) {
            group.start(1, 2, 3);
            join(group.at(3).submit("a"));
            group.stop(3);
            join(Group.of(group.replica(1))
                    .operations()
                    .changeEngine(EngineChange.to("paxos").without(Set.of(THREE))));
            join(group.at(1).submit("b"));

            name("paxos");
            group.start(3);

            assertRunsWithItsSettings(group.replica(3), "paxos");
            assertThat(group.commandsAt(3)).containsExactly("a", "b");
        }
    }

    @Test
    void aNewMemberThatStartedWhileAllWereDownJoinsAfterARestart() throws Exception {
        try (ReplicaGroup group = group("raft", "inmemory")) {
            group.startListing(1, group.members().subList(0, 1));
            join(group.at(1).submit("a"));
            join(group.replica(1).admin().changeEngine("paxos", Map.of()));
            group.stop(1);
            name("paxos");
            group.start(2);
            group.stop(2);

            group.start(1, 2);
            join(group.replica(1).admin().add(group.members().get(1)));

            assertThat(group.commandsAt(2)).containsExactly("a");
        }
    }

    @Test
    void aFounderDoesNotTakeTheEngineOfAnotherAndFoundsBesideItOnlyOnRequest() throws Exception {
        try (ReplicaGroup group = group("raft", "inmemory")) {
            group.start(1);
            name("paxos");
            group.start(2, 3);

            // They cannot know whether node 1 has data by now.
            await(() -> group.replica(2).history().problems().toString().contains("different engines"));
            assertThat(group.replica(2).history().id()).isEmpty();

            group.replica(2).found();
            join(group.at(2).submit("a"));
            assertThat(group.replica(2).engine().name()).isEqualTo("paxos");
        }
    }

    @Test
    void aLogWhoseNotesAreMissingIsNotTakenForUnused() throws Exception {
        try (ReplicaGroup group = group("paxos", "inmemory")) {
            List<Member> alone = group.members().subList(0, 1);
            group.startListing(1, alone);
            join(group.at(1).submit("a"));
            group.stop(1);
            try (DirectoryStream<Path> notes = Files.newDirectoryStream(group.folder(1), "*note-*")) {
                for (Path note : notes) {
                    Files.delete(note);
                }
            }

            name("raft");
            group.startListing(1, alone);

            assertThat(group.commandsAt(1)).containsExactly("a");
        }
    }

    @Test
    void aNodeAddsAStoredGroupWithTheRunningEngine() throws Exception {
        try (NodeCluster cluster = new NodeCluster(folder, 1, "inmemory", same -> same)) {
            cluster.add(7, "raft", 1);
            join(cluster.submit(1, 7, "a"));
            join(cluster.replica(1, 7).admin().changeEngine("paxos", Map.of()));
            cluster.stop(1);

            Replica replica = cluster.start(1)
                    .add(7, cluster.members(1), cluster.newJournal(1, 7), "paxos", settingsFor("paxos"));

            assertRunsWithItsSettings(replica, "paxos");
            assertThat(cluster.commandsAt(1, 7)).containsExactly("a");
        }
    }
}
