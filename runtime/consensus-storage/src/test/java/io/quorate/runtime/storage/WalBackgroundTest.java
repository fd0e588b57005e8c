package io.quorate.runtime.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.runtime.storage.damage.LogScrub;
import io.quorate.runtime.storage.damage.OutlineFiles;
import io.quorate.runtime.storage.damage.RedundantFiles;
import io.quorate.runtime.storage.file.IncrementalSync;
import io.quorate.runtime.storage.wal.Segment;
import io.quorate.runtime.storage.wal.WalFormat;
import io.quorate.runtime.storage.wal.WalLanes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Commits do not wait for the thread that creates and removes the files of segments. */
class WalBackgroundTest {

    /** Each such record needs a segment of its own. */
    private static final String LARGE = "x".repeat(10_000);

    private final TestDisk disk = new TestDisk();
    private final Queue<Runnable> commits = new ArrayDeque<>();
    private final Queue<Runnable> fileTasks = new ArrayDeque<>();
    private final RedundantFiles redundancy =
            new RedundantFiles(disk, (owner, notes) -> new TreeMap<>(), repaired -> {});
    private final WalStorage storage = WalStorage.open(
            disk,
            WalNode.context(16 << 10),
            new WalLanes(commits::add, task -> {}, Runnable::run, fileTasks::add, task -> {}),
            WalNode.INCARNATION,
            redundancy,
            () -> {});
    private final WalNode.Log log = new WalNode.Log();

    WalBackgroundTest() {
        log.log = storage.openLog(0, log);
    }

    private static void run(Queue<Runnable> tasks) {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    /** Commits on another thread, which would block on any lock that the caller holds. */
    private void commit(String record) {
        long lsn = log.append(record);
        assertThat(CompletableFuture.runAsync(() -> run(commits))).succeedsWithin(Duration.ofSeconds(30));
        assertThat(log.durableLsn()).isEqualTo(lsn);
    }

    /** Leaves a spare segment, and ten released ones that the file thread has not seen yet. */
    private void releaseTenSegments() {
        for (int i = 0; i < 11; i++) {
            commit(LARGE);
            run(fileTasks);
        }
        log.log.release(log.durableLsn());
    }

    /** Commits a large record while the first matching file is being removed or renamed. */
    private void commitDuringFirstChangeOf(Predicate<String> matches) {
        disk.beforeNameChanges = name -> {
            if (matches.test(name)) {
                disk.beforeNameChanges = any -> {};
                commit(LARGE);
            }
        };
    }

    @Test
    void aCommitDoesNotWaitWhileTheSpareSegmentIsCreated() {
        commit(LARGE);
        disk.beforeNameChanges = name -> commit("small");

        run(fileTasks);

        assertThat(log.durableLsn()).isGreaterThan(1);
    }

    @Test
    void aCommitTakesTheSpareSegmentWhileAReleasedOneIsRemoved() {
        releaseTenSegments();
        commitDuringFirstChangeOf(WalFormat::isSegmentName);

        run(fileTasks);

        assertThat(log.durableLsn()).isEqualTo(12);
    }

    @Test
    void aCommitTakesTheSpareSegmentWhileAnOutlineFileIsRemoved() {
        releaseTenSegments();
        commitDuringFirstChangeOf(OutlineFiles::isName);

        run(fileTasks);

        assertThat(log.durableLsn()).isEqualTo(12);
        assertThat(disk.list()).filteredOn(OutlineFiles::isName).hasSize(2);
    }

    @Test
    void theNextSpareIsCreatedBeforeAllReleasedSegmentsAreRemoved() {
        releaseTenSegments();
        commit(LARGE);
        List<String> before = WalReleaseTest.files(disk);
        List<String> changed = new ArrayList<>();
        disk.beforeNameChanges = changed::add;

        run(fileTasks);

        changed.removeIf(name -> !WalFormat.isSegmentName(name));
        assertThat(changed).filteredOn(before::contains).as("removed").hasSize(8);
        assertThat(changed.get(0)).as("the new spare").isNotIn(before);
    }

    @Test
    void aNewSegmentIsSyncedInSmallSteps() throws IOException {
        TestDisk small = new TestDisk();
        TestDisk large = new TestDisk();

        Segment.create(small, WalNode.INCARNATION, 1, 16 << 10).close();
        Segment.create(large, WalNode.INCARNATION, 1, IncrementalSync.FIRST_STEP_BYTES * 2L)
                .close();

        assertThat(large.syncs - small.syncs).isEqualTo(2);
    }

    @Test
    void aCloseRemovesTheReleasedSegmentsThatAreLeft() {
        releaseTenSegments();
        fileTasks.remove().run();
        assertThat(WalReleaseTest.segments(disk)).hasSize(2);
        assertThat(WalReleaseTest.files(disk)).hasSize(12);

        storage.close();

        assertThat(WalReleaseTest.files(disk))
                .isEqualTo(WalReleaseTest.segments(disk))
                .hasSize(2);
        assertThat(disk.list()).filteredOn(OutlineFiles::isName).hasSize(1);
    }

    @Test
    void theScrubSkipsReleasedSegmentsThatAreNotRemovedYet() throws IOException {
        releaseTenSegments();
        commit("small");
        fileTasks.remove().run();

        long checked = new LogScrub(disk, storage::manifest, redundancy).step();

        assertThat(checked)
                .isEqualTo(redundancy.ends().get(11L))
                .isGreaterThan(redundancy.ends().get(10L));
    }
}
