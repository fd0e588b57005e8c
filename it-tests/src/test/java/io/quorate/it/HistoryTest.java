package io.quorate.it;

import static io.quorate.it.NodeCluster.join;
import static io.quorate.it.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.ConsensusError;
import io.quorate.api.FoundingRule;
import io.quorate.api.HistoryStatus;
import io.quorate.api.HistoryStatus.Kind;
import io.quorate.api.Member;
import io.quorate.api.MembershipChange;
import io.quorate.api.Replica;
import io.quorate.api.SubmitLimits;
import io.quorate.cli.local.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Mistakes with the lists and folders of an application's replicas lose no command. */
@Tag("slow")
class HistoryTest {

    @TempDir
    private Path folder;

    private static void awaitProblem(Supplier<HistoryStatus> status, Kind kind) {
        await(() -> status.get().problems().stream().anyMatch(problem -> problem.kind() == kind));
    }

    @ParameterizedTest
    @CsvSource({"raft, grpc", "paxos, thrift"})
    void aLongerListLosesNothingAndTheNamedCallGrowsTheGroup(String engine, String transport) throws IOException {
        try (ReplicaGroup group = new ReplicaGroup(folder, engine, transport, same -> same)) {
            group.startListing(1, group.members().subList(0, 1));
            join(group.at(1).submit("a"));
            group.stop(1);
            group.start(1, 2, 3);

            assertThat(group.replica(1).history().problems())
                    .singleElement()
                    .satisfies(problem -> assertThat(problem.message()).contains("admin()"));
            assertThat(group.commandsAt(1)).containsExactly("a");
            awaitProblem(group.replica(3)::history, Kind.NOT_ADDED);

            join(group.replica(1).engine().changeMembership(new MembershipChange(0, group.members())));
            join(group.at(3).submit("b"));
            await(() -> group.replica(1).history().problems().isEmpty());
            group.stop(1);
            group.stop(2);
            group.start(2);
            assertThat(group.commandsAt(2)).containsExactly("a", "b");
        }
    }

    @ParameterizedTest
    @CsvSource({"raft, thrift", "paxos, grpc", "raft, inmemory"})
    void aSecondHistoryLeavesTheFirstIntact(String engine, String transport) throws Exception {
        try (ReplicaGroup group =
                new ReplicaGroup(folder, engine, transport, risky -> risky.founding(FoundingRule.MAJORITY))) {
            group.start(1, 2);
            join(group.at(1).submit("alice"));
            group.stop(1);
            group.stop(2);
            Path disk = Files.move(group.folder(2), folder.resolve("unmounted"));
            group.start(2, 3);
            join(group.at(3).submit("bob"));

            group.start(1);
            Replica first = group.replica(1);
            awaitProblem(first::history, Kind.OTHER_HISTORY);
            join(group.at(3).submit("carol"));
            assertThatThrownBy(() -> first.awaitLeader(Duration.ZERO))
                    .rootCause()
                    .hasMessageContaining("belongs to the history");

            group.stop(3);
            group.stop(2);
            Folders.remove(group.folder(2));
            Files.move(disk, group.folder(2));
            group.start(2);
            assertThat(group.commandsAt(2)).containsExactly("alice");
        }
    }

    @ParameterizedTest
    @CsvSource({"raft, raft, grpc", "paxos, paxos, thrift", "raft, paxos, grpc"})
    void theFirstMemberOfAGrownGroupDoesNotBeginAgain(String engine, String later, String transport)
            throws IOException {
        AtomicReference<String> named = new AtomicReference<>(engine);
        try (ReplicaGroup group = new ReplicaGroup(
                folder,
                engine,
                transport,
                builder -> builder.engine(named.get()).transport(transport))) {
            List<Member> first = group.members().subList(0, 1);
            group.startListing(1, first);
            join(group.at(1).submit("a"));
            for (int id = 2; id <= 3; id++) {
                group.start(id);
                join(group.replica(1).admin().add(group.members().get(id - 1)));
            }
            group.stop(1);
            Folders.remove(group.folder(1));
            named.set(later);

            group.startListing(1, first);

            awaitProblem(group.replica(1)::history, Kind.MEMBER_LIST);
            assertThat(group.replica(1).engine().status().leader()).isEmpty();
            assertThat(group.commandsAt(2)).containsExactly("a");
        }
    }

    @Test
    void aMajorityFoundsOnlyOnRequestAndAWipedReplicaStops() throws IOException {
        SubmitLimits brief = SubmitLimits.DEFAULT.withTimeout(Duration.ofSeconds(5));
        try (ReplicaGroup group = new ReplicaGroup(folder, "raft", "inmemory", builder -> builder.limits(brief))) {
            group.start(1, 2);
            assertThatThrownBy(() -> join(group.at(1).submit("early")))
                    .rootCause()
                    .hasMessageContainingAll("waits for the nodes [3]", "Replica.found");
            group.replica(1).found();
            await(() -> group.replica(2).engine().status().leader().isPresent());
            assertThat(group.commandsAt(2)).isEmpty();

            group.stop(2);
            Folders.remove(group.folder(2));
            group.start(2);
            await(() -> group.replica(2).engine().status().failure().isPresent());
            assertThat(group.replica(2).failure()).containsInstanceOf(ConsensusError.Amnesia.class);
        }
    }

    @Test
    void nodesWithManyGroupsBeginASecondHistoryOnlyOnRequestAndRefuseIt() throws IOException {
        try (NodeCluster cluster = new NodeCluster(folder, 3, "inmemory", same -> same)) {
            cluster.add(7, "raft", 1, 2, 3);
            join(cluster.submit(1, 7, "alice"));
            List.of(1, 2, 3).forEach(cluster::stop);
            for (int id = 2; id <= 3; id++) {
                Folders.remove(cluster.folder(id));
                cluster.start(id).add(7, cluster.members(1, 2, 3), cluster.newJournal(id, 7));
            }
            await(() -> cluster.replica(2, 7).concerns().toString().contains("waits for the nodes [1]"));
            assertThat(cluster.replica(2, 7).engine().status().leader()).isEmpty();

            cluster.replica(2, 7).found();
            join(cluster.submit(2, 7, "bob"));

            cluster.reopen(1);
            awaitProblem(cluster.node(1)::history, Kind.OTHER_HISTORY);
            join(cluster.submit(3, 7, "carol"));
            assertThat(cluster.node(1).status().failure()).isEmpty();
            assertThat(cluster.replica(1, 7).engine().status().leader()).isEmpty();
        }
    }
}
