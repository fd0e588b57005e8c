package io.quorate.backup.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.internal.DurableFiles;
import io.quorate.backup.archive.Archive;
import io.quorate.backup.archive.ArchiveId;
import io.quorate.backup.archive.LogName;
import io.quorate.backup.archive.SnapshotName;
import io.quorate.backup.archive.SnapshotSurvey;
import io.quorate.runtime.backup.RestorePoint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ContinuousBackupTest extends BackupRig {

    @Test
    void theLogFollowsWithinASecondAndNothingIsStoredInTheClear() throws IOException {
        Cluster cluster = cluster();
        cluster.write("secret in the snapshot");
        cluster.pass(3);
        cluster.write("secret in the log");
        cluster.pass(1);

        cluster.assertRestores(RestorePoint.LATEST);
        assertThat(store.objects.values())
                .noneMatch(bytes -> new String(bytes, StandardCharsets.ISO_8859_1).contains("secret"));
        assertThat(cluster.node(1).backup.status().age()).isZero();
    }

    @Test
    void followersUploadNothingWhileTheLeaderDoes() throws IOException {
        Cluster cluster = cluster();
        cluster.run(100);

        assertThat(store.namesWith("/log/")).hasSize(100);
        assertThat(store.namesWith("/snapshots/")).hasSize(1);
        assertThat(cluster.nodes)
                .allSatisfy(node -> assertThat(node.backup.status().age()).isLessThan(Duration.ofSeconds(7)));
    }

    @Test
    void aNodeThatWasDownDuringAnOutageUploadsItsCommandsWithTheirTrueTimes() throws IOException {
        Cluster cluster = cluster();
        cluster.run(5);
        store.isAway = true;
        cluster.node(1).kill();
        cluster.elect(2);
        cluster.run(30);
        Instant during = Instant.ofEpochMilli(cluster.nowMillis);
        cluster.run(30);
        assertThat(cluster.node(2).backup.status().age()).isGreaterThan(Duration.ofSeconds(59));
        assertThat(cluster.node(2).backup.concerns()).singleElement().asString().contains("the store is away");

        cluster.node(1).start(3);
        cluster.elect(1);
        store.isAway = false;
        cluster.pass(7);

        cluster.assertRestores(new RestorePoint.Time(during));
        assertThat(cluster.ranges()).hasSize(1);
        cluster.pass(10);
        assertThat(cluster.nodes)
                .allSatisfy(node -> assertThat(node.backup.concerns()).isEmpty());
    }

    @Test
    void aFollowerSuppliesWhatTheLeaderHasSkippedByASnapshot() throws IOException {
        Cluster cluster = cluster();
        cluster.run(5);
        store.isAway = true;
        cluster.node(3).lags = true;
        cluster.run(10);
        cluster.node(3).installSnapshot();
        cluster.elect(3);
        store.isAway = false;
        cluster.run(40);

        assertThat(cluster.ranges()).hasSize(1);
        assertThat(store.namesWith("/snapshots/")).hasSize(1);
        cluster.assertRestores(RestorePoint.LATEST);
    }

    @Test
    void aLongOutageStaysWithinTheSpoolAndEndsInAGapThatASnapshotCloses() throws IOException {
        Cluster cluster = cluster("spool_bytes_max", "1MiB");
        cluster.run(3);
        store.isFull = true;
        for (int i = 0; i < 30; i++) {
            cluster.write("x".repeat(50_000));
            cluster.pass(1);
        }
        try (Stream<Path> files = Files.list(cluster.node(1).spool())) {
            assertThat(files.mapToLong(file -> file.toFile().length()).sum()).isBetween(1L << 19, 1L << 20);
        }

        store.isFull = false;
        assertThat(cluster.node(1).backup.concerns()).hasSize(1);
        cluster.run(5);
        assertThat(cluster.node(1).backup.status().position()).isEqualTo(3);
        assertThat(cluster.node(1).backup.status().age()).isGreaterThan(Duration.ofSeconds(30));
        assertThatThrownBy(() -> cluster.restore(RestorePoint.LATEST)).hasMessageContaining("--at 3");

        cluster.pass(300);
        cluster.run(1);
        assertThat(cluster.ranges()).hasSize(2);
        cluster.assertRestores(RestorePoint.LATEST);
        cluster.assertRestores(new RestorePoint.Position(3));
        assertThatThrownBy(() -> cluster.restore(new RestorePoint.Position(30)))
                .hasMessageContaining("commands are missing");
        assertThat(cluster.verify().problems()).isEmpty();
        assertThat(cluster.verify().gaps()).singleElement().asString().contains("after position 3");
    }

    @Test
    void objectsThatWentToAnotherDiskForAWhileAreMissedAndASnapshotFollows() throws IOException {
        Cluster cluster = cluster();
        cluster.run(10);
        Map<String, byte[]> mounted = Map.copyOf(store.objects);
        store.objects.clear();
        cluster.run(12);
        assertThat(cluster.node(1).backup.status().age()).isPositive();
        store.objects.clear();
        store.objects.putAll(mounted);
        cluster.run(20);

        assertThat(cluster.node(1).backup.status().position()).isLessThan(22);
        assertThat(cluster.node(1).backup.concerns())
                .singleElement()
                .asString()
                .contains("lack commands after position");
        assertThat(cluster.verify().gaps()).singleElement().asString().contains("nothing later");
        cluster.pass(300);
        cluster.assertRestores(RestorePoint.LATEST);
    }

    @Test
    void theLastUploadAlsoHasCommandsThatASnapshotContains() throws IOException {
        Cluster cluster = cluster("interval", "5s");
        cluster.run(5);
        cluster.write("in the snapshot");
        cluster.nowMillis += 10_000;
        GroupBackup backup = cluster.node(1).backup;
        backup.uploadSnapshot();
        assertThat(cluster.ranges()).hasSize(2);

        backup.uploadLastLog();
        assertThat(cluster.ranges()).hasSize(1);
    }

    @Test
    void anElectionInAnIdleGroupIsNoGap() throws IOException {
        Cluster cluster = cluster("interval", "20s");
        cluster.run(5);
        cluster.elect(2);
        Instant idle = Instant.ofEpochMilli(cluster.nowMillis);
        cluster.pass(30);

        assertThat(cluster.ranges()).hasSize(1);
        cluster.assertRestores(new RestorePoint.Time(idle));
        cluster.assertRestores(new RestorePoint.Position(6));
    }

    @Test
    void theSpoolGivesWayOnALowDiskAndAFailingOneStopsNoCommand() throws IOException {
        Cluster cluster = cluster();
        store.isAway = true;
        cluster.run(3);
        cluster.spareBytes = 0;
        cluster.run(2);
        assertThat(cluster.node(1).spool().toFile().list()).containsExactly("label");

        cluster.spareBytes = Long.MAX_VALUE;
        DurableFiles.deleteTree(cluster.node(1).spool());
        Files.createFile(cluster.node(1).spool());
        store.isAway = false;
        cluster.run(400);
        cluster.pass(11);

        assertThat(cluster.node(1).state.commands).hasSize(405);
        assertThat(cluster.node(1).backup.concerns()).singleElement().asString().contains("are dropped");
        assertThat(store.namesWith("/snapshots/")).hasSize(1);
        cluster.assertRestores(RestorePoint.LATEST);
    }

    @Test
    void theNodeOfTheLastSnapshotTakesTheNextAndUploadsOnlyChangedFiles() throws IOException {
        Cluster cluster = cluster("interval", "60s");
        for (int i = 0; i < 200; i++) {
            cluster.write("x".repeat(1_000));
        }
        cluster.pass(3);
        cluster.elect(2);
        long before = store.putBytes;
        cluster.run(70);

        assertThat(cluster.archive().snapshots()).extracting(SnapshotName::node).containsExactly(1, 1);
        assertThat(store.putBytes - before).isLessThan(50_000);

        cluster.node(1).kill();
        cluster.run(70);
        assertThat(cluster.archive().snapshots()).extracting(SnapshotName::node).containsExactly(1, 1, 2);
        assertThat(cluster.verify().digestsCompared()).isEqualTo(3);
    }

    @Test
    void aGroupThatRestsTakesNoSnapshotUntilItsNextCommand() throws IOException {
        Cluster cluster = cluster("interval", "60s");
        cluster.restsWhenIdle = true;
        cluster.write("last");
        cluster.pass(70);
        long before = store.putBytes;
        cluster.pass(600);
        assertThat(store.putBytes).isEqualTo(before);

        cluster.write("next");
        assertThat(cluster.node(1).backup.concerns()).isEmpty();
        int snapshots = cluster.archive().snapshots().size();
        cluster.pass(5);
        assertThat(cluster.archive().snapshots()).hasSize(snapshots + 1);
        cluster.assertRestores(RestorePoint.LATEST);
    }

    @Test
    void twoClustersOfOneNameShareAStore() throws IOException {
        Cluster one = cluster("interval", "5s", "keep", "10s");
        Cluster other = new Cluster(folder, store, "other", Map.of("interval", "5s", "keep", "10s"));
        other.write("only here");
        for (int i = 0; i < 30; i++) {
            one.run(1);
            other.run(1);
        }

        one.assertRestores(RestorePoint.LATEST);
        other.assertRestores(RestorePoint.LATEST);
        assertThat(ArchiveId.allIn(store)).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 50})
    void aCopyOfTheClusterNoticesTheOriginalAndUploadsNothing(int ownCommands) throws IOException {
        Cluster original = cluster("interval", "20s");
        original.run(5);
        Cluster copy = cluster("interval", "20s");
        copy.log.addAll(original.log);
        original.run(5);
        Set<String> before = Set.copyOf(store.objects.keySet());

        copy.nowMillis = original.nowMillis + 60_000;
        for (int i = 0; i < ownCommands; i++) {
            copy.write("of the copy");
        }
        copy.pass(100);

        assertThat(store.objects.keySet()).isEqualTo(before);
        assertThat(copy.node(1).backup.concerns()).singleElement().asString().contains("another command at position 6");
        original.run(30);
        original.assertRestores(RestorePoint.LATEST);
    }

    @Test
    void aStateThatWasPutBackBesideItsNewerSpoolIsNoticed() throws IOException {
        Cluster cluster = cluster();
        cluster.run(10);
        List<String> saved = cluster.commandsUntil(RestorePoint.LATEST);
        cluster.nodes.forEach(Cluster.Node::kill);
        cluster.log.subList(5, 10).clear();
        cluster.nodes.forEach(node -> node.start(5));
        cluster.pass(10);
        cluster.run(20);

        assertThat(cluster.restore(RestorePoint.LATEST)).isEqualTo(saved);
        assertThat(cluster.node(1).backup.status().problem()).get().asString().contains("earlier state");
    }

    @Test
    void aClusterThatWasPutBackToBeforeAllObjectsSaysSo() throws IOException {
        Cluster original = cluster("interval", "5s", "keep", "5s");
        original.run(50);
        Cluster earlier = cluster();
        earlier.nowMillis = original.nowMillis;
        earlier.run(3);
        earlier.pass(35);

        assertThat(earlier.node(1).backup.concerns()).singleElement().asString().contains("beyond this cluster's log");
    }

    @Test
    void aNodeWithAWrongClockDatesItsObjectsByTheOthers() throws IOException {
        Cluster cluster = cluster("interval", "10s");
        cluster.node(1).ownClockError = -Duration.ofHours(7).toMillis();
        cluster.run(5);
        Instant before = Instant.ofEpochMilli(cluster.nowMillis);
        cluster.run(20);

        cluster.assertRestores(new RestorePoint.Time(before));
    }

    @Test
    void anotherNodeStepsInForOneWhoseUploadsFailMidway() throws IOException {
        Cluster cluster = cluster("interval", "20s");
        cluster.run(5);
        cluster.node(1).hasBadFile = true;
        // The others look at the archive while a part of a failing upload is in it.
        store.beforeChange = name -> cluster.pass(store.objects.containsKey(name) ? 2 : 0);
        cluster.run(60);

        SnapshotSurvey survey = SnapshotSurvey.of(cluster.archive());
        assertThat(survey.newest().orElseThrow().name().node()).isEqualTo(2);
        assertThat(survey.parts().values()).noneMatch(size -> size > Archive.OBJECT_BYTES);
    }

    @Test
    void theSpoolOfAnotherStorageIsDiscarded() throws IOException {
        Cluster cluster = cluster();
        store.isAway = true;
        cluster.run(5);
        cluster.nodes.forEach(Cluster.Node::kill);
        cluster.log.clear();
        cluster.node(1).storage = "second";
        cluster.node(1).start(0);
        store.isAway = false;
        cluster.pass(5);

        assertThat(store.objects).isEmpty();
    }

    @Test
    void anEmptiedStoreGetsANewSnapshotAndAnIdleGroupIsNeverLate() throws IOException {
        Cluster cluster = cluster();
        cluster.run(3);
        store.objects.clear();
        cluster.pass(1_000);

        cluster.assertRestores(RestorePoint.LATEST);
        assertThat(cluster.nodes)
                .allSatisfy(node -> assertThat(node.backup.status().age()).isZero());
        assertThat(cluster.nodes)
                .allSatisfy(node -> assertThat(node.backup.concerns()).isEmpty());
    }

    @Test
    void onlyObjectsWithDestructiveCommandsAreMarked() throws IOException {
        Cluster cluster = cluster();
        cluster.run(3);
        long flush = cluster.write("flush").position();
        cluster.pass(1);
        cluster.run(3);

        List<LogName> names = new ArrayList<>();
        cluster.archive().listLog(0, names::add);
        assertThat(names)
                .filteredOn(LogName::isDestructive)
                .extracting(LogName::last)
                .containsExactly(flush);
    }
}
