package io.quorate.backup.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.backup.archive.SnapshotIndex;
import io.quorate.backup.archive.SnapshotSurvey;
import io.quorate.runtime.backup.RestorePoint;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class RetentionTest extends BackupRig {

    @Test
    void allOfTheRetentionCanBeRestoredAndNothingElseStays() throws IOException {
        Cluster cluster = cluster("interval", "10s", "keep", "40s");
        cluster.run(50);
        for (int i = 0; i < 8; i++) {
            cluster.run(13);
            cluster.assertRestores(new RestorePoint.Time(Instant.ofEpochMilli(cluster.nowMillis - 40_000)));
        }

        SnapshotSurvey survey = SnapshotSurvey.of(cluster.archive());
        assertThat(survey.complete()).hasSizeBetween(5, 6);
        assertThat(survey.parts().keySet())
                .isEqualTo(survey.complete().stream()
                        .flatMap(index -> index.parts().stream())
                        .map(SnapshotIndex.Part::path)
                        .collect(Collectors.toSet()));
        assertThat(store.namesWith("/log/")).hasSizeLessThan(62);
        assertThatThrownBy(() -> cluster.restore(new RestorePoint.Position(5)))
                .hasMessageContaining("the backups begin at position");
        assertThat(cluster.verify().problems()).isEmpty();
    }

    @Test
    void aClockThatJumpsAheadDoesNotEmptyTheArchive() throws IOException {
        Cluster cluster = cluster("interval", "10s", "keep", "60s");
        cluster.run(55);
        cluster.nowMillis += Duration.ofDays(400).toMillis();
        cluster.run(5);

        cluster.assertRestores(new RestorePoint.Position(15));
    }

    @Test
    void snapshotsThatLackAPartDoNotCountAndStayUntilTheyExpire() throws IOException {
        Cluster cluster = cluster("interval", "30s", "keep", "200s");
        cluster.run(70);
        SnapshotIndex newest = SnapshotSurvey.of(cluster.archive()).newest().orElseThrow();
        String shared = cluster.archive().id().nameOf(newest.parts().get(0).path());
        byte[] content = store.objects.remove(shared);
        cluster.run(40);
        cluster.assertRestores(RestorePoint.LATEST);

        store.objects.put(shared, content);
        assertThat(cluster.verify().problems()).isEmpty();
        assertThat(cluster.archive().snapshots()).contains(newest.name());
    }

    @Test
    void aSlowUploadIsNotCompletedWithPartsThatOthersHaveDeleted() throws IOException {
        Cluster cluster = cluster("interval", "5s", "keep", "5s");
        cluster.run(50);
        List<String> later = new ArrayList<>();
        store.beforeChange = name -> {
            if (name.contains("/parts/") && !store.objects.containsKey(name)) {
                store.beforeChange = any -> {};
                cluster.elect(2);
                cluster.run(60);
                store.beforeChange = later::add;
            }
        };
        cluster.run(7);

        assertThat(later).isNotEmpty().noneMatch(name -> name.endsWith("-1.txt"));
        assertThat(SnapshotSurvey.of(cluster.archive()).damage()).isEmpty();
    }

    @Test
    void anIndexThatCannotBeReadKeepsAllParts() throws IOException {
        Cluster cluster = cluster("interval", "10s", "keep", "20s");
        cluster.run(45);
        List<String> indexes = store.namesWith("/snapshots/");
        store.objects.put(indexes.get(indexes.size() - 1), new byte[3]);
        List<String> parts = store.namesWith("/parts/");
        cluster.run(20);

        assertThat(store.namesWith("/snapshots/")).doesNotContain(indexes.get(0));
        assertThat(store.namesWith("/parts/")).containsAll(parts);
    }

    @Test
    void aStoreThatDeletesNothingStillGetsSnapshots() throws IOException {
        Cluster cluster = cluster("interval", "10s", "keep", "20s");
        store.isLocked = name -> true;
        cluster.run(100);
        assertThat(cluster.archive().snapshots()).hasSize(10);
        assertThat(cluster.node(1).backup.concerns())
                .singleElement()
                .asString()
                .contains("expired backups cannot be deleted: an object is locked");

        store.isLocked = name -> false;
        cluster.run(10);
        assertThat(cluster.archive().snapshots()).hasSize(3);
        assertThat(cluster.node(1).backup.status().problem()).isEmpty();
    }

    @Test
    void aLockThatOutlastsTheRetentionOnlyDelaysIt() throws IOException {
        Cluster cluster = cluster("interval", "10s", "keep", "20s");
        Map<String, Long> written = new HashMap<>();
        store.beforeChange = name -> written.putIfAbsent(name, cluster.nowMillis);
        store.isLocked = name -> written.getOrDefault(name, 0L) > cluster.nowMillis - 50_000;
        cluster.run(200);

        assertThat(store.namesWith("/log/")).hasSizeBetween(49, 80);
        assertThat(cluster.verify().isIntact()).isTrue();
    }
}
