package io.quorate.it;

import static io.quorate.it.NodeCluster.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.CommandFailedException;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.FeedPlace;
import io.quorate.api.FeedSource;
import io.quorate.api.Position;
import io.quorate.api.Positioned;
import io.quorate.api.TypedReplica;
import io.quorate.it.ReplicaGroup.Journal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Positions and the feed, on real replicas. */
@Tag("slow")
class FeedTest {
    @TempDir Path folder;

    private final Map<Integer, Journal> journals = new TreeMap<>();

    private static class FedJournal extends Journal implements FeedSource {}

    private Journal newJournal(int id) {
        journals.put(id, new FedJournal());
        return journals.get(id);
    }

    private TypedReplica<String, String> at(ReplicaGroup group, int id) {
        return group.replica(id).typed(journals.get(id));
    }

    private static ConsensusError errorOf(Throwable failure) {
        return ((ConsensusException) failure).error();
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void everyReplicaHasTheSameFeedAndPositionsThroughAChangeOfEngine(String engine)
            throws Exception {
        try (ReplicaGroup group = new ReplicaGroup(folder, engine, "inmemory", b -> b)) {
            List.of(1, 2, 3).forEach(id -> group.start(id, newJournal(id)));
            FeedReader<String, String> first = FeedReader.of(at(group, 1).feed(FeedPlace.START));
            List<Position> positions = new ArrayList<>();
            for (int id = 1; id <= 3; id++) {
                Positioned<String> written = join(at(group, id).submitWithPosition("k" + id, "c"));
                positions.add(written.position());
                Journal other = journals.get(id % 3 + 1);
                Position passed = Position.parse(written.position().toString());
                assertThat(join(at(group, id % 3 + 1).readAt(passed, other.commands::size)).value())
                        .isEqualTo(id);
            }
            Positioned<String> repeated = join(at(group, 2).submitWithPosition("k1", "c"));
            assertThat(repeated.value()).isEqualTo("1");
            assertThat(repeated.position().isAfter(positions.get(2))).isTrue();
            assertThatThrownBy(() -> join(at(group, 3).submitWithPosition("reject")))
                    .hasCauseInstanceOf(CommandFailedException.class);

            String next = engine.equals("raft") ? "paxos" : "raft";
            join(group.replica(1).admin().changeEngine(next, Map.of()));
            Position last = join(at(group, 2).submitWithPosition("d")).position();
            positions.add(last);

            assertThat(first.upTo(last)).containsExactly("c=1", "c=2", "c=3", "d=4");
            assertThat(first.events)
                    .extracting(event -> event.place().position())
                    .isEqualTo(positions);
            FeedReader<String, String> resumed =
                    FeedReader.of(at(group, 3).feed(first.events.get(1).place()));
            resumed.upTo(last);
            assertThat(resumed.events).isEqualTo(first.events.subList(2, 4));

            group.stop(1);
            assertThat(errorOf(first.awaitFailure())).isEqualTo(new ConsensusError.Closed());
        }
    }
}
