package io.quorate.backup.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.backup.restore.Coverage;
import io.quorate.runtime.backup.RestorePoint;
import io.quorate.testing.soak.Seeded;
import io.quorate.testing.soak.Seeds;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.time.Instant;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Seeded runs with crashes, elections, lagging replicas, a failing store, and racing uploads. */
@Tag("slow")
class BackupSimulationTest extends BackupRig {
    private static final int WORLDS =
            Integer.getInteger("quorate.backup.seeds", Boolean.getBoolean("quorate.soak") ? 8 : 3);
    private static final int STEPS = 400;

    private Cluster cluster;
    private Random random;
    private int depth;

    @Test
    @Seeded
    void whateverIsListedRestoresExactlyAndTheBackupsCatchUp(Seeds seeds) throws IOException {
        seeds.each(WORLDS, seed -> {
            BackupSimulationTest world = new BackupSimulationTest();
            world.folder = Files.createDirectory(folder.resolve("seed-" + seed));
            world.check(seed);
        });
    }

    private void check(long seed) throws IOException {
        random = new Random(seed);
        cluster = cluster("interval", "20s", "keep", "60s");
        store.losesAnswer = () -> random.nextInt(30) == 0;
        store.beforeChange = name -> interleave();
        for (int step = 0; step < STEPS; step++) {
            step();
            if (step % 50 == 49) {
                checkRanges();
            }
        }

        store.isAway = false;
        store.losesAnswer = () -> false;
        store.beforeChange = name -> {};
        for (Cluster.Node node : cluster.nodes) {
            node.lags = false;
            restart(node);
        }
        cluster.run(80);
        cluster.pass(6);
        cluster.assertRestores(RestorePoint.LATEST);
        assertThat(cluster.verify().problems()).isEmpty();
        assertThat(cluster.nodes)
                .allSatisfy(node -> assertThat(node.backup.status().position()).isEqualTo(cluster.log.size()));
    }

    /** Lets other nodes work while one is in a call to the store. */
    private void interleave() {
        if (depth == 0 && random.nextInt(25) == 0) {
            depth++;
            cluster.run(random.nextInt(30));
            depth--;
        }
    }

    private void step() throws IOException {
        Cluster.Node node = cluster.node(1 + random.nextInt(3));
        switch (random.nextInt(30)) {
            case 0 -> store.isAway = !store.isAway && random.nextBoolean();
            case 1 -> store.isAway = false;
            case 2 -> crash(node);
            case 3, 4 -> restart(node);
            case 5 -> node.lags = node.id != cluster.leader && !node.lags;
            case 6 -> {
                if (node.isUp() && node.state.lastApplied() < cluster.log.size()) {
                    node.installSnapshot();
                }
            }
            case 7 -> cluster.elect(node.id);
            case 8, 9 -> cluster.pass(random.nextInt(8));
            case 10, 11, 12, 13, 14, 15, 16, 17 -> cluster.run(1);
            default -> cluster.write("x".repeat(random.nextInt(20) == 0 ? 40_000 : 10));
        }
    }

    /** A power failure may lose the end of any file of the spool. */
    private void crash(Cluster.Node node) throws IOException {
        node.kill();
        File[] files = node.spool().toFile().listFiles();
        if (files != null && files.length > 0 && random.nextBoolean()) {
            Arrays.sort(files);
            try (RandomAccessFile file = new RandomAccessFile(files[random.nextInt(files.length)], "rw")) {
                file.setLength(random.nextInt((int) file.length() + 1));
            }
        }
    }

    private void restart(Cluster.Node node) {
        if (!node.isUp()) {
            node.start(Math.max(0, node.state.lastApplied() - random.nextInt(10)));
        }
    }

    private void checkRanges() throws IOException {
        boolean wasAway = store.isAway;
        store.isAway = false;
        for (Coverage.Range range : cluster.ranges()) {
            cluster.assertRestores(new RestorePoint.Position(range.lastPosition()));
            long millis =
                    range.firstMillis() + (long) (random.nextDouble() * (range.lastMillis() - range.firstMillis()));
            assertExactIfACommandFollows(range, new RestorePoint.Time(Instant.ofEpochMilli(millis)));
        }
        assertThat(cluster.damage).isEmpty();
        assertThat(cluster.nodes)
                .allSatisfy(node ->
                        assertThat(node.backup.status().problem().orElse("")).doesNotContain("another command"));
        store.isAway = wasAway;
    }

    /** Only a later command shows that a time is complete. */
    private void assertExactIfACommandFollows(Coverage.Range range, RestorePoint point) throws IOException {
        if (cluster.commandsUntil(point).size()
                < cluster.commandsUntil(new RestorePoint.Position(range.lastPosition()))
                        .size()) {
            cluster.assertRestores(point);
        }
    }
}
