package io.quorate.it;

import static io.quorate.it.NodeCluster.join;
import static io.quorate.it.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.ClusterId;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineProvider;
import io.quorate.api.GroupAdmin;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.ProposalResult;
import io.quorate.api.Providers;
import io.quorate.api.Settings;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import io.quorate.api.StorageProvider;
import io.quorate.cli.local.Folders;
import io.quorate.runtime.history.HistoryStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The operations of {@link GroupAdmin} work at any replica, and lose no command. */
@Tag("slow")
class GroupAdminTest {

    private static final NodeId THREE = NodeId.of(3);

    @TempDir
    private Path folder;

    private ReplicaGroup group(String engine, String transport) throws IOException {
        return new ReplicaGroup(folder, engine, transport, same -> same);
    }

    private static GroupAdmin atFollower(ReplicaGroup group) throws InterruptedException {
        return group.replica(group.leader() == 1 ? 2 : 1).admin();
    }

    private static void assertRefused(CompletionStage<?> operation, String reason) {
        assertThatThrownBy(() -> join(operation))
                .cause()
                .isInstanceOf(ConsensusException.class)
                .hasMessageContaining(reason);
    }

    @ParameterizedTest
    @CsvSource({"raft, grpc", "paxos, thrift"})
    void aGroupGrowsFromOneToThreeTakesAnIdBackAndShrinksAgain(String engine, String transport) throws Exception {
        try (ReplicaGroup group = group(engine, transport)) {
            group.startListing(1, group.members().subList(0, 1));
            join(group.at(1).submit("a"));
            group.start(2);
            join(group.replica(1).admin().add(group.members().get(1)));
            CompletionStage<Membership> added =
                    atFollower(group).add(group.members().get(2));
            await(() ->
                    group.replica(1).engine().status().membership().learners().contains(THREE));
            join(group.at(2).submit("b"));
            group.start(3);

            assertThat(join(added).members()).isEqualTo(group.members());
            assertThat(join(group.replica(3).admin().add(group.members().get(2))))
                    .isEqualTo(join(added));

            group.stop(3);
            join(group.replica(1).admin().remove(THREE));
            Folders.remove(group.folder(3));
            added = group.replica(1).admin().add(group.members().get(2));
            await(() -> join(group.replica(1).admin().members()).contains(THREE));
            group.start(3);
            assertThat(join(added).members()).isEqualTo(group.members());

            for (int id = 1; id <= 2; id++) {
                join(group.replica(3).admin().remove(NodeId.of(id)));
                group.stop(id);
            }
            join(group.at(3).submit("c"));
            assertThat(group.commandsAt(3)).containsExactly("a", "b", "c");
        }
    }

    @ParameterizedTest
    @CsvSource({"raft, paxos, thrift", "paxos, raft, grpc"})
    void aWipedReplicaIsReplacedAlsoAfterAChangeOfEngine(String first, String next, String transport) throws Exception {
        try (ReplicaGroup group = group(first, transport)) {
            group.start(1, 2, 3);
            join(group.at(3).submit("key", "a"));
            join(atFollower(group).changeEngine(next, Map.of()));
            join(group.at(3).submit("b"));
            assertThat(group.replica(3).engine().name()).isEqualTo(next);
            assertRefused(atFollower(group).replace(THREE), "stop it first");

            group.stop(3);
            Folders.remove(group.folder(3));
            CompletionStage<Membership> replaced = group.replica(1).admin().replace(THREE);
            await(() -> join(group.replica(1).admin().members()).learners().contains(THREE));
            group.start(3);

            assertThat(join(replaced).members()).isEqualTo(group.members());
            group.stop(1);
            assertThat(join(group.at(3).submit("key", "a"))).isEqualTo("1");
            join(group.at(3).submit("c"));
            assertThat(group.commandsAt(3)).containsExactly("a", "b", "c");
        }
    }

    @Test
    void aWipedVoterGetsNoStateUntilItIsReplaced() throws Exception {
        try (ReplicaGroup group = group("raft", "inmemory")) {
            group.start(1, 2, 3);
            join(group.at(3).submit("a"));
            group.stop(3);
            Folders.remove(group.folder(3));

            group.start(3);
            await(() -> group.replica(3).failure().isPresent());
            assertThat(group.replica(3).failure()).containsInstanceOf(ConsensusError.Amnesia.class);
            assertThat(group.journal(3).commands).isEmpty();
            await(() -> group.replica(1).concerns().stream()
                    .anyMatch(concern -> concern.message().contains("cluster replace")));

            CompletionStage<Membership> replaced = group.replica(2).admin().replace(THREE);
            await(() -> join(group.replica(1).admin().members()).learners().contains(THREE));
            group.stop(3);
            group.start(3);
            join(replaced);
            assertThat(group.commandsAt(3)).containsExactly("a");
        }
    }

    /** Node 2 runs its engine without a wrapper. */
    @Test
    void aReplacementGivesNoCommandToAReplicaWithAPlainEngine() throws Exception {
        AtomicBoolean isPlain = new AtomicBoolean();
        try (ReplicaGroup group = new ReplicaGroup(
                folder,
                "raft",
                "inmemory",
                builder -> isPlain.get()
                        ? builder.engineFactory(EngineProvider::create).engine("raft", Map.of("priority", "0"))
                        : builder)) {
            group.start(1, 3);
            GroupAdmin admin = group.replica(1).admin();

            isPlain.set(true);
            group.start(2);
            isPlain.set(false);
            await(() -> Stream.of(1, 3)
                    .anyMatch(id ->
                            !(join(group.replica(id).propose(Bytes.utf8("a"))) instanceof ProposalResult.Refused)));
            assertThat(group.commandsAt(2)).containsExactly("a");
            group.stop(3);
            join(admin.demote(THREE));
            Folders.remove(group.folder(3));

            group.start(3);

            assertThat(group.commandsAt(3)).containsExactly("a");
            assertThat(group.commandsAt(2)).containsExactly("a");
        }
    }

    @Test
    void aLearnerThatHasLostItsDataInAnotherHistoryGetsNoState() throws Exception {
        try (ReplicaGroup group = group("raft", "inmemory")) {
            group.start(1, 2, 3);
            join(group.at(3).submit("secret"));
            group.stop(3);
            join(group.replica(1).admin().demote(THREE));
            Folders.remove(group.folder(3));
            reserveThirdFor(UUID.randomUUID().toString(), group);

            group.start(3);
            await(() -> group.replica(3).failure().isPresent());
            assertThat(group.journal(3).commands).isEmpty();

            group.stop(3);
            reserveThirdFor(group.replica(1).history().id().orElseThrow(), group);
            group.start(3);
            assertThat(group.commandsAt(3)).containsExactly("secret");
        }
    }

    /** Leaves the folder as a crash does while it receives a state of this history. */
    private static void reserveThirdFor(String history, ReplicaGroup group) {
        StorageProvider wal = Providers.storages().named("wal");
        try (Storage storage = wal.open(new StorageContext(
                new ClusterId("quorate"), THREE, "raft", group.folder(3), Settings.of(wal, Map.of())))) {
            HistoryStore.reserveFor(history, storage);
        }
    }

    @Test
    void leadershipMovesAndMistakesChangeNothing() throws Exception {
        try (ReplicaGroup group = group("raft", "thrift")) {
            group.start(1, 2);
            group.replica(1).found();
            GroupAdmin admin = atFollower(group);

            // A new leader knows no successor until its followers have answered.
            long epoch = group.replica(1).engine().status().epoch();
            join(admin.transferLeadership());
            join(admin.transferLeadership());
            await(() -> group.replica(1).engine().status().epoch() >= epoch + 2);

            assertRefused(admin.promote(NodeId.of(9)), "node 9 is not a member");
            assertRefused(admin.add(Member.voter(NodeId.of(4), "no port")), "the address of node 4");
            assertRefused(admin.add(Member.voter(THREE, "127.0.0.1:1")), "a member already");
            assertRefused(admin.changeEngine("zab", Map.of()), "zab");
            assertThat(join(admin.members())).isEqualTo(Membership.initial(group.members()));
        }
    }

    @Test
    void aSleepingGroupOfANodeIsAdministeredAtAnyReplica() throws Exception {
        try (NodeCluster cluster = new NodeCluster(folder, 3, "inmemory", same -> same)) {
            cluster.add(7, "raft", 1, 2, 3);
            join(cluster.submit(1, 7, "a"));
            cluster.awaitSleep();
            int follower = cluster.replica(1, 7).engine().status().leading() ? 2 : 1;
            GroupAdmin admin = cluster.replica(follower, 7).admin();

            join(admin.transferLeadership(NodeId.of(follower)));
            join(admin.changeEngine("paxos", Map.of()));
            assertThat(join(admin.demote(THREE)).learners()).containsExactly(THREE);
            cluster.awaitSleep();
            assertThat(join(admin.promote(THREE)).learners()).isEmpty();
            assertThat(cluster.replica(3, 7).engine().name()).isEqualTo("paxos");
        }
    }
}
