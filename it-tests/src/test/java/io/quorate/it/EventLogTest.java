package io.quorate.it;

import static io.quorate.it.NodeCluster.join;
import static io.quorate.it.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.EngineStatus;
import io.quorate.api.NodeId;
import io.quorate.runtime.group.EventLog;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An embedded replica logs its events, and a node with many groups sums them up. */
@Tag("slow")
class EventLogTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"raft, paxos", "paxos, raft"})
    void aReplicaLogsLeadersMembersSnapshotsAndEngines(String first, String next) throws Exception {
        try (LogLines log = new LogLines(EventLog.class);
                ReplicaGroup group = new ReplicaGroup(folder, first, "inmemory", same -> same)) {
            group.start(1, 2, 3);
            join(group.at(1).submit("a"));
            join(group.replica(1).admin().demote(NodeId.of(3)));
            join(group.replica(1).admin().snapshot());
            join(group.replica(1).admin().changeEngine(next, Map.of()));
            join(group.at(1).submit("b"));
            int leader = group.leader();
            EngineStatus status = group.replica(1).engine().status();
            group.stop(1);

            assertThat(log.of("leader_changed"))
                    .anySatisfy(line -> assertThat(line.fields())
                            .containsEntry("node", 1)
                            .containsEntry("group", 0)
                            .containsEntry("term", status.epoch())
                            .containsEntry("leader", leader)
                            .containsKey("position"));
            assertThat(log.of("started")).hasSize(3);
            assertThat(log.of("membership_changed")).isNotEmpty();
            assertThat(log.of("snapshot_taken")).isNotEmpty();
            assertThat(log.of("protocol")).anyMatch(line -> line.text().contains("generation 1 (" + next));
            assertThat(log.of("decided")).isEmpty();
        }
    }

    @Test
    void aNodeLogsAFewEventsOfEachKindAndCountsTheRest() throws Exception {
        int groups = 200;
        try (LogLines log = new LogLines(EventLog.class);
                NodeCluster cluster = new NodeCluster(folder, 1, "inmemory", same -> same)) {
            IntStream.range(0, groups).forEach(group -> cluster.add(group, "raft", 1));
            cluster.stop(1);

            assertThat(log.of("started").get(7).text()).contains("(group 7, term ");
            for (String event : new String[] {"started", "closed"}) {
                assertThat(log.of(event)).hasSizeLessThan(groups / 2);
                assertThat(log.of(event).size() + counted(log, event)).isEqualTo(groups);
            }
        }
    }

    @Test
    void aRunningNodeWritesItsSummaryAndThenHasRoomAgain() throws Exception {
        try (LogLines log = new LogLines(EventLog.class);
                NodeCluster cluster = new NodeCluster(folder, 1, "inmemory", same -> same)) {
            IntStream.range(0, 30).forEach(group -> cluster.add(group, "raft", 1));
            await("a summary", () -> log.of("started").size() + counted(log, "started") == 30);

            cluster.add(30, "raft", 1);

            assertThat(log.of("started")).last().matches(line -> line.text().contains("group 30"));
        }
    }

    private static int counted(LogLines log, String event) {
        return log.of("summary").stream()
                .map(LogLines.Line::text)
                .filter(text -> text.contains(event + "="))
                .mapToInt(text -> Integer.parseInt(text.replaceAll(".*" + event + "=(\\d+).*", "$1")))
                .sum();
    }
}
