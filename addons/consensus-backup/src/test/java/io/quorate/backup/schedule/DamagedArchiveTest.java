package io.quorate.backup.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.backup.archive.Identities;
import io.quorate.backup.archive.SnapshotName;
import io.quorate.backup.archive.SnapshotSurvey;
import io.quorate.backup.restore.Coverage;
import io.quorate.backup.restore.Verifier;
import io.quorate.runtime.backup.RestorePoint;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DamagedArchiveTest extends BackupRig {

    /** Has snapshots at positions 1 and 6, a digest, and a log object for each of 9 commands. */
    private Cluster filled() throws IOException {
        Cluster cluster = cluster("interval", "5s");
        cluster.write("first");
        cluster.pass(3);
        cluster.write("digested");
        cluster.node(1).digests.put(2L, Bytes.wrap(HexFormat.of().parseHex(Verifier.digestOf(cluster.node(1).state))));
        cluster.pass(1);
        cluster.run(7);
        assertThat(cluster.archive().snapshots())
                .extracting(SnapshotName::position)
                .containsExactly(1L, 6L);
        return cluster;
    }

    @ParameterizedTest
    @ValueSource(strings = {"missing", "cut", "changed", "swapped"})
    void eachObjectIsNamedAndNoRestoreGivesAWrongState(String kind) throws IOException {
        Cluster cluster = filled();
        Map<String, byte[]> intact = Map.copyOf(store.objects);
        List<String> log = store.namesWith("/log/");
        List<String> names = new ArrayList<>(store.namesWith("/parts/"));
        // The first is before all snapshots. Nothing refers to the newest, an index or a digest.
        names.addAll(log.subList(1, kind.equals("missing") ? log.size() - 1 : log.size()));
        if (!kind.equals("missing")) {
            names.addAll(store.namesWith("/snapshots/"));
            names.addAll(store.namesWith("/digests/"));
        }
        for (String name : names) {
            damage(name, kind, intact.get(log.get(0)));
            assertThat(cluster.verify().problems())
                    .as(name)
                    .anyMatch(problem -> problem.contains(name) || name.contains("/digests/"));
            for (long position : new long[] {4, 9}) {
                assertRightOrRefused(cluster, position);
            }
            store.objects.putAll(intact);
        }
        assertThat(cluster.verify().problems()).isEmpty();
    }

    private void damage(String name, String kind, byte[] other) {
        byte[] bytes = store.objects.remove(name).clone();
        switch (kind) {
            case "cut" -> store.objects.put(name, Arrays.copyOf(bytes, bytes.length - 1));
            case "swapped" -> store.objects.put(name, other);
            case "changed" -> {
                bytes[bytes.length - 20] ^= 1;
                store.objects.put(name, bytes);
            }
            default -> {}
        }
    }

    private static void assertRightOrRefused(Cluster cluster, long position) {
        RestorePoint point = new RestorePoint.Position(position);
        try {
            cluster.assertRestores(point);
        } catch (IOException refusal) {
            assertThat(refusal).hasMessageContaining("cannot be restored");
        }
    }

    @Test
    void whatLiesBeforeAMissingObjectRestoresAndTheRefusalSaysSo() throws IOException {
        Cluster cluster = filled();
        String name = store.namesWith("/log/").get(7);
        store.objects.remove(name);

        assertThatThrownBy(() -> cluster.restore(RestorePoint.LATEST)).hasMessageContaining("Restore with --at 7");
        assertThat(cluster.damage).containsExactly(name + " is missing");
        cluster.assertRestores(new RestorePoint.Position(7));
    }

    @Test
    void aDeletedLogIsAGap() throws IOException {
        Cluster cluster = filled();
        store.namesWith("/log/").forEach(store.objects::remove);

        Coverage coverage = Coverage.of(cluster.archive(), SnapshotSurvey.of(cluster.archive()));
        assertThat(coverage.gapsAfter(0, cluster.nowMillis + 60_000))
                .singleElement()
                .asString()
                .contains("after position 1");
        assertThat(coverage.gapsAfter(6, cluster.nowMillis + 60_000)).isEmpty();
    }

    @Test
    void anEarlierSnapshotStandsInForADamagedOne() throws IOException {
        Cluster cluster = filled();
        damage(store.namesWith("/parts/").get(1), "changed", new byte[0]);

        cluster.assertRestores(RestorePoint.LATEST);
        assertThat(cluster.damage).singleElement().asString().contains("was changed");
    }

    @Test
    void aLogThatEndsBeforeADamagedSnapshotIsNotTakenForTheLatestState() throws IOException {
        Cluster cluster = filled();
        store.namesWith("/log/").stream().skip(4).forEach(store.objects::remove);
        store.objects.remove(store.namesWith("/parts/").get(1));

        assertThatThrownBy(() -> cluster.restore(RestorePoint.LATEST)).hasMessageContaining("--at 4");
    }

    @Test
    void aReplayThatGivesAnotherStateIsFoundByBothKindsOfDigests() throws IOException {
        Cluster cluster = filled();
        Journal wrong = new Journal(folder) {
            @Override
            public List<Bytes> apply(List<Decision> decisions) {
                commands.add("never decided");
                return super.apply(decisions);
            }
        };

        assertThat(new Verifier(cluster.reader(), Optional.of(wrong))
                        .run(Optional.empty())
                        .problems())
                .satisfiesExactly(
                        first -> assertThat(first).contains("at position 2", "the one that has run"),
                        second -> assertThat(second).contains("the replayed log gives another state"));
    }

    @Test
    void whatRetentionDeletesDuringAVerificationIsNoDamage() throws IOException {
        Cluster cluster = cluster("interval", "5s", "keep", "10s");
        cluster.run(30);
        AtomicBoolean hasRun = new AtomicBoolean();
        Journal slow = new Journal(folder) {
            @Override
            public void restore(long position, InputStream in) throws IOException {
                super.restore(position, in);
                cluster.run(hasRun.getAndSet(true) ? 0 : 8);
            }
        };

        assertThat(new Verifier(cluster.reader(), Optional.of(slow))
                        .run(Optional.empty())
                        .problems())
                .isEmpty();
    }

    @Test
    void anotherKeyIsToldFromDamage() throws IOException {
        Cluster cluster = cluster("recipients", Identities.generate().recipient());
        cluster.run(4);
        assertThatThrownBy(() -> cluster.restore(RestorePoint.LATEST))
                .hasMessageContaining("is encrypted to another key");
        assertThat(cluster.damage).isEmpty();
    }
}
