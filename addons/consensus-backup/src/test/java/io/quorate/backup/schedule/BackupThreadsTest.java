package io.quorate.backup.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.ClusterId;
import io.quorate.api.Decision;
import io.quorate.api.NodeId;
import io.quorate.runtime.backup.BackupOrigin;
import io.quorate.runtime.backup.RestorePoint;
import io.quorate.runtime.backup.ScheduledBackup;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The real threads, for replicas that a {@link Cluster} stands in for. */
@Timeout(60)
class BackupThreadsTest extends BackupRig {

    private Cluster group(String history) throws IOException {
        return new Cluster(folder, store, history, Map.of("log_interval", "10ms"));
    }

    private BackupThreads open() throws IOException {
        return new BackupThreads(NodeId.of(1), folder, group("any").settings, store);
    }

    /** Starts the backups of a leader that has applied the group's log. */
    private ScheduledBackup start(BackupThreads scheduler, int number, Cluster group) {
        ScheduledBackup backup = scheduler.add(
                new BackupOrigin(new ClusterId("shop"), NodeId.of(1), true, number),
                () -> group.archive().id().history());
        backup.record(new Journal(folder), command -> OptionalLong.empty())
                .apply(group.log.stream()
                        .map(slot -> new Decision(
                                slot.position(), 1, Bytes.utf8(slot.command().orElseThrow())))
                        .toList());
        backup.start(group.node(1));
        return backup;
    }

    private static void await(BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            Thread.sleep(5);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRemovedReplicasCommandsOutlastARestartAndTheReuseOfItsNumber(boolean isRemovedBeforeRestart)
            throws Exception {
        Cluster removed = group("removed");
        removed.run(3);
        store.isAway = true;
        removed.write("only in the spool");
        try (BackupThreads scheduler = open()) {
            start(scheduler, 7, removed).close();
            if (isRemovedBeforeRestart) {
                scheduler.remove(7);
            }
        }
        try (BackupThreads scheduler = open()) {
            scheduler.remove(7);
            start(scheduler, 7, group("successor")).close();
            assertThat(scheduler.removed()).hasSize(1);
            await(() -> !scheduler.removed().get(0).concerns().isEmpty());

            store.isAway = false;
            await(() -> scheduler.removed().isEmpty());
        }

        removed.assertRestores(RestorePoint.LATEST);
        assertThat(folder.resolve("backup-spool").toFile().list()).containsExactly("7");
    }

    @Test
    void noLogWaitsForTheRequestOfAnother() throws Exception {
        int groups = 20;
        CountDownLatch underWay = new CountDownLatch(groups);
        CompletableFuture<Void> answer = new CompletableFuture<>();
        store.beforeChange = name -> {
            if (name.contains("/log/")) {
                underWay.countDown();
                answer.join();
            }
        };
        try (BackupThreads scheduler = open()) {
            List<ScheduledBackup> backups = new ArrayList<>();
            for (int i = 1; i <= groups; i++) {
                Cluster group = group("group" + i);
                group.write("command");
                backups.add(start(scheduler, i, group));
            }
            underWay.await();
            answer.complete(null);
            backups.forEach(ScheduledBackup::close);
        }

        assertThat(store.namesWith("/log/")).hasSize(groups);
    }

    @Test
    void aBacklogHoldsUpOtherBacklogsButNoSmallBatch() throws InterruptedException {
        BatchMemory memory = new BatchMemory();
        Thread other = new Thread(() -> memory.newShare().resize(1 << 20));
        try (BatchMemory.Share backlog = memory.newShare()) {
            backlog.resize(20 << 20);
            other.start();
            await(() -> other.getState() == Thread.State.WAITING);
            memory.newShare().resize(1_000);
        }
        other.join();
    }
}
