package io.quorate.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.v1.StatusReply;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BackupTextTest {

    private static StatusReply.Builder node(int id, long position, long ageMillis) {
        StatusReply.Builder status = StatusReply.newBuilder().setNode(id);
        status.getBackupBuilder().setSettingsId("a").setPosition(position).setAgeMillis(ageMillis);
        if (position > 0) {
            status.getBackupBuilder().setSnapshotAgeMillis(7_200_000);
        }
        return status;
    }

    private static List<String> lines(StatusReply.Builder... nodes) {
        return BackupText.lines(Stream.of(nodes).map(StatusReply.Builder::build).toList());
    }

    @Test
    void aClusterWithoutBackupsHasNoLine() {
        assertThat(lines(StatusReply.newBuilder().setNode(1))).isEmpty();
    }

    @Test
    void theNodeThatKnowsMostCounts() {
        assertThat(lines(node(1, 40, 4_000), node(2, 50, 0), node(3, 0, 9_000)))
                .containsExactly("backups reach position 50, up to date; last snapshot 2 h ago");
    }

    @Test
    void aNodeThatIsCutOffDoesNotHideTheAge() {
        assertThat(lines(node(1, 50, 0), node(2, 50, 180_000), node(3, 50, 0)))
                .containsExactly("backups reach position 50, 3 min behind; last snapshot 2 h ago");
    }

    @Test
    void withoutASnapshotNothingIsUpToDate() {
        assertThat(lines(node(1, 0, 0))).containsExactly("backups: no snapshot is known yet");
        assertThat(lines(node(1, 0, 5_000))).containsExactly("backups: no snapshot is known; 5 s behind");
    }

    @Test
    void failuresThatTheVerdictLacksAndDifferencesAreNamed() {
        List<StatusReply.Builder> nodes = List.of(node(1, 5, 0), node(2, 5, 0), node(3, 5, 0));
        nodes.forEach(node -> node.getBackupBuilder().setProblem("it fails"));
        nodes.get(1).addConcernsBuilder().setKind("backup");
        nodes.get(2).getBackupBuilder().setSettingsId("b");

        assertThat(lines(StatusReply.newBuilder().setNode(4), nodes.get(2), nodes.get(1), nodes.get(0)))
                .endsWith(
                        "at nodes 1, 3, it fails",
                        "backups are not set up at node 4",
                        "the store, keep or recipients of backups differ: nodes 1, 2 / node 3");
    }

    @Test
    void aNamespaceCountsThoughTheNodeThatKnowsMostHasNoReplicaOfIt() {
        StatusReply.Builder holder = node(2, 40, 180_000);
        holder.getBackupBuilder().setFurtherAgeMillis(180_000).setOldKeyMillis(9_000_000);

        assertThat(lines(node(1, 50, 0), holder))
                .containsExactly(
                        "backups reach position 50, 3 min behind; last snapshot 2 h ago",
                        "keep any earlier key of the backups until this note is gone, within about 3 h");
    }
}
