package io.quorate.backup.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.backup.archive.Identities;
import io.quorate.backup.archive.Recipients;
import io.quorate.runtime.backup.RestorePoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeyChangeTest extends BackupRig {

    private static boolean needsOldKey(Cluster cluster) {
        return cluster.node(1).backup.status().oldKeyUntil().isPresent();
    }

    @Test
    void anIdleGroupGetsTheNewKeyAndThenRestsAgain() throws IOException {
        Cluster cluster = cluster("interval", "10s", "keep", "40s");
        cluster.restsWhenIdle = true;
        cluster.run(25);
        cluster.pass(500);
        assertThat(needsOldKey(cluster)).isFalse();
        List<String> old = store.namesWith(".age");

        cluster.replaceKey();
        cluster.nodes.forEach(Cluster.Node::restart);
        cluster.pass(5);
        cluster.assertRestores(RestorePoint.LATEST);
        assertThat(cluster.node(1).backup.status().oldKeyUntil().orElseThrow().toEpochMilli() - cluster.nowMillis)
                .isBetween(55_000L, 60_000L);

        cluster.pass(120);
        assertThat(cluster.nodes).allMatch(node -> node.backup.isResting());
        assertThat(store.objects.keySet()).doesNotContainAnyElementsOf(old);
        assertThat(cluster.verify().isIntact()).isTrue();
    }

    @Test
    void theOldKeyIsNeededForTheLogOfALeaderThatGotTheNewOneLast() throws IOException {
        Cluster cluster = cluster("interval", "30s", "keep", "120s");
        cluster.run(28);
        cluster.elect(2);
        cluster.replaceKey();
        cluster.node(1).restart();
        cluster.run(15);
        cluster.node(2).restart();
        cluster.node(3).restart();
        for (int i = 0; i < 200 && needsOldKey(cluster); i++) {
            cluster.run(1);
        }

        assertThat(needsOldKey(cluster)).isFalse();
        assertThat(cluster.verify().problems()).isEmpty();
    }

    @Test
    void aPostQuantumKeyIsNotCalledMistyped() throws IOException {
        assertThatThrownBy(() -> Recipients.parse("age1pq1" + "q".repeat(1_952)))
                .hasMessageContainingAll("post-quantum", "keygen");
        assertThatThrownBy(() -> Recipients.parse("age1pq1" + "q".repeat(55))).hasMessageContaining("mistyped");
        Path file = Files.writeString(folder.resolve("key"), "AGE-SECRET-KEY-PQ-1QQQQ");
        assertThatThrownBy(() -> Identities.read(List.of(file))).hasMessageContaining("post-quantum");
    }
}
