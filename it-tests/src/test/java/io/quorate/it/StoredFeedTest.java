package io.quorate.it;

import static io.quorate.it.NodeCluster.join;
import static io.quorate.it.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.FeedEvent;
import io.quorate.api.FeedFollower;
import io.quorate.api.FeedPlace;
import io.quorate.api.FeedSource;
import io.quorate.api.FeedStatus;
import io.quorate.api.NodeId;
import io.quorate.api.PlaceGoneException;
import io.quorate.api.Position;
import io.quorate.api.TypedReplica;
import io.quorate.cli.local.Folders;
import io.quorate.it.ReplicaGroup.Journal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The feed on disk and {@code follow}, on real replicas. */
@Tag("slow")
class StoredFeedTest {
    @TempDir
    Path folder;

    private final Map<Integer, Journal> journals = new TreeMap<>();
    private final List<String> written = new ArrayList<>();
    private Position last = Position.START;

    /** Its heap holds hardly an event, and its segments a few. */
    private static class FedJournal extends Journal implements FeedSource {
        @Override
        public long feedBytesMax() {
            return 200;
        }

        @Override
        public long feedDiskBytesMax() {
            return 160_000;
        }
    }

    private Journal newJournal(int id) {
        journals.put(id, new FedJournal());
        return journals.get(id);
    }

    private TypedReplica<String, String> at(ReplicaGroup group, int id) {
        return group.replica(id).typed(journals.get(id));
    }

    private void write(TypedReplica<String, String> replica, int count) {
        for (int i = 0; i < count; i++) {
            String command = "c".repeat(2_000) + written.size();
            last = join(replica.submitWithPosition(command)).position();
            written.add(command + "=" + (written.size() + 1));
        }
    }

    private void checkWhole(TypedReplica<String, String> replica) {
        assertThat(FeedReader.of(replica.feed(FeedPlace.START)).upTo(last)).isEqualTo(written);
    }

    private static FeedStatus statusOf(TypedReplica<String, String> replica) {
        return replica.replica().admin().feedStatus().orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void theFeedOutlivesAChangeOfEngineARestartAndTheReplacementOfAllReplicas(String engine) throws Exception {
        try (ReplicaGroup group = new ReplicaGroup(folder, engine, "inmemory", b -> b)) {
            List<Integer> ids = List.of(1, 2, 3);
            ids.forEach(id -> group.start(id, newJournal(id)));
            write(at(group, 1), 12);
            join(group.replica(1).admin().changeEngine(engine.equals("raft") ? "paxos" : "raft", Map.of()));
            ids.forEach(id -> write(at(group, id), 2));
            ids.forEach(group::stop);
            ids.forEach(id -> group.start(id, newJournal(id)));
            ids.forEach(id -> checkWhole(at(group, id)));

            for (int id : ids) {
                group.stop(id);
                Folders.remove(group.folder(id));
                int other = id % 3 + 1;
                write(at(group, other), 1);
                CompletionStage<?> replaced = group.replica(other).admin().replace(NodeId.of(id));
                await(
                        "a learner",
                        () -> join(group.replica(other).admin().members())
                                .learners()
                                .contains(NodeId.of(id)));
                group.start(id, newJournal(id));
                join(replaced);
                assertThat(statusOf(at(group, id)).oldest()).as("once it votes").isZero();
            }
            ids.forEach(id -> checkWhole(at(group, id)));
        }
    }

    @Test
    void aLearnerVotesOnlyOnceItHasFetchedTheFeed() throws Exception {
        Map<String, String> thin = Map.of("reconnect_max", "200ms", "transfer_bytes_per_second", "64KiB");
        try (ReplicaGroup group = new ReplicaGroup(folder, "raft", "thrift", b -> b.transport("thrift", thin))) {
            List.of(1, 2, 3).forEach(id -> group.start(id, journals.computeIfAbsent(id, any -> new Forgetful())));
            for (int i = 0; i < 70; i++) {
                join(at(group, 1).submit("c".repeat(2_000)));
            }
            group.stop(3);
            Folders.remove(group.folder(3));
            join(group.replica(1).admin().demote(NodeId.of(3)));
            group.start(3, new Forgetful());
            join(group.replica(1).admin().promote(NodeId.of(3)));

            assertThat(group.replica(3).admin().feedStatus().orElseThrow().oldest())
                    .isZero();
        }
    }

    /** Its snapshot arrives long before its feed. */
    private static final class Forgetful extends FedJournal {
        @Override
        protected String execute(String command) {
            return "";
        }
    }

    @Test
    void aGroupOfANodeTakesItsFeedAlongAndDeletesItWhenItEnds() throws IOException {
        try (NodeCluster nodes = new NodeCluster(folder, 2, "inmemory", b -> b)) {
            Journal first = newJournal(1);
            TypedReplica<String, String> founder =
                    nodes.node(1).add(7, nodes.members(1), first).typed(first);
            write(founder, 12);
            join(founder.replica().admin().snapshot());
            nodes.stop(1);
            first = newJournal(1);
            founder = nodes.start(1).open(7, first).typed(first);
            checkWhole(founder);

            Journal second = newJournal(2);
            TypedReplica<String, String> joined = nodes.node(2)
                    .join(7, nodes.members(1, 2), second, NodeCluster.PATIENCE)
                    .typed(second);
            assertThat(nodes.folder(1).resolve("feed/7")).isNotEmptyDirectory();
            nodes.node(1).destroy(7);

            checkWhole(joined);
            assertThat(nodes.folder(1).resolve("feed/7")).doesNotExist();
        }
    }

    @Test
    void aFirstEventThatFailsComesAgainAndNothingAfterItIsSkipped() throws Exception {
        try (NodeCluster nodes = new NodeCluster(folder, 1, "inmemory", b -> b)) {
            Journal journal = newJournal(1);
            TypedReplica<String, String> replica =
                    nodes.node(1).add(1, nodes.members(1), journal).typed(journal);
            List<FeedEvent<String, String>> seen = new CopyOnWriteArrayList<>();
            try (FeedFollower follower = replica.follow(FeedPlace.NOW, event -> {
                seen.add(event);
                if (seen.size() == 1) {
                    join(replica.submit("meanwhile"));
                    throw new IOException("failed on purpose");
                }
            })) {
                await("the command", () -> seen.stream().anyMatch(FeedEvent.Command.class::isInstance));

                assertThat(seen.subList(0, 2)).containsOnly(new FeedEvent.Advance<>(join(follower.started())));
            }
        }
    }

    @Test
    void aFollowerBeginsNowRepeatsWhatHasFailedAndEndsWhenItsPlaceIsGone() throws Exception {
        try (NodeCluster nodes = new NodeCluster(folder, 1, "inmemory", b -> b)) {
            Journal journal = newJournal(1);
            TypedReplica<String, String> replica =
                    nodes.node(1).add(1, nodes.members(1), journal).typed(journal);
            join(replica.submit("before"));
            List<String> seen = new CopyOnWriteArrayList<>();
            CompletableFuture<Boolean> release = new CompletableFuture<>();
            FeedFollower follower = replica.follow(FeedPlace.NOW, event -> {
                if (event instanceof FeedEvent.Command<String, String> applied) {
                    seen.add(applied.command());
                    if (seen.size() == 1) {
                        throw new IOException("failed on purpose");
                    }
                    if (applied.command().equals("b")) {
                        release.join();
                    }
                }
            });
            try {
                join(follower.started());
                join(replica.submit("a"));
                join(replica.submit("b"));
                await("three calls", () -> seen.size() == 3);
                assertThat(seen).containsExactly("a", "a", "b");

                write(replica, 100);
                assertThat(statusOf(replica).readers()).singleElement().satisfies(reader -> {
                    assertThat(reader.name()).isEqualTo("local");
                    assertThat(reader.lag()).isGreaterThanOrEqualTo(100);
                });
            } finally {
                release.complete(true);
            }

            assertThatThrownBy(() -> join(follower.ended())).hasCauseInstanceOf(PlaceGoneException.class);
            assertThat(seen).hasSize(3);
            assertThat(statusOf(replica).diskBytes()).isBetween(130_000L, 160_000L);

            FeedFollower closed = replica.follow(FeedPlace.after(last), event -> {});
            closed.close();
            join(closed.ended());
            await("no reader", () -> statusOf(replica).readers().isEmpty());
        }
    }
}
