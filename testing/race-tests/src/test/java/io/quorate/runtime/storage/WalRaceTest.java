package io.quorate.runtime.storage;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.LogListener;
import io.quorate.api.ReplicaLog;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.races.TaskQueue;
import io.quorate.runtime.storage.wal.CommitLane;
import io.quorate.runtime.storage.wal.GroupLog;
import io.quorate.runtime.storage.wal.LogMaintenance;
import io.quorate.runtime.storage.wal.Redundancy;
import io.quorate.runtime.storage.wal.SegmentFiles;
import io.quorate.runtime.storage.wal.WalLanes;
import io.quorate.runtime.storage.wal.WalLog;
import io.quorate.support.Burst;
import java.util.List;
import java.util.UUID;

/** The commit lane, the log writer, the segments and their maintenance, as one storage. */
class WalRaceTest {

    /** Two records of this size do not fit into one segment. */
    private static final int LARGE_BYTES = Storages.SEGMENT_BYTES / 2;

    @RaceTest(
            @Planted(
                    in = CommitLane.class,
                    right = "synchronized boolean hasMore() { scheduled = !waiting.isEmpty(); return scheduled;",
                    wrong =
                            "boolean hasMore() { boolean more; synchronized (this) { more = !waiting.isEmpty(); } synchronized (this) { return scheduled = more; }"))
    void everyRecordIsReportedButOnlyAfterItsSync() {
        explore(80, () -> {
            World world = new World("mock");
            Writer writer = world.open(1);
            writer.append(0);
            concurrently(world.commit::runAll, () -> writer.append(0));
            world.commit.runAll();
            check(writer.reported == 2, "all are reported");
        });
        explore(20, () -> {
            World world = new World("mock");
            Writer one = world.open(1);
            Writer other = world.open(2);
            one.append(0);
            concurrently(
                    () -> {
                        one.append(0);
                        one.read(1);
                        one.log.release(one.log.durableLsn());
                    },
                    () -> {
                        other.append(0);
                        world.storage.lacksSpace();
                    },
                    world.commit::runAll);
            world.settle();
            check(one.reported == 2 && other.reported == 1, "all are reported");
        });
    }

    @RaceTest(
            @Planted(
                    in = WalLog.class,
                    right = "synchronized (listenerLock) { if (closed) { return; } closed = true; }",
                    wrong = "if (closed) { return; } closed = true;"))
    void closeSyncsAllRecordsAndEndsTheReports() {
        explore(70, () -> {
            World world = new World("mock");
            Writer writer = world.open(1);
            writer.append(0);
            world.storage.lane().drain();
            concurrently(world.commit::runAll, writer::close);
        });
        explore(20, () -> {
            World world = new World("mock");
            Writer closing = world.open(1);
            Writer staying = world.open(2);
            closing.append(0);
            concurrently(
                    () -> {
                        closing.append(0);
                        closing.close();
                        check(world.disk.hasSynced(closing.text(2)), "it is synced");
                    },
                    () -> staying.append(0),
                    world.commit::runAll);
            world.settle();
            check(staying.reported == 1, "the other log has its report");
            staying.append(0);
            concurrently(world.storage::close, world.commit::runAll, world.files::runAll);
            check(
                    world.storage.lane().failure() == null && world.disk.hasSynced(staying.text(2)),
                    "the storage has closed cleanly");
        });
    }

    @RaceTest({
        @Planted(in = CommitLane.class, right = "orElse(why); synchronized (this) {", wrong = "orElse(why); {"),
        @Planted(
                in = CommitLane.class,
                right = "synchronized (this) { ConsensusError failed = failure;",
                wrong = "ConsensusError failed = failure; synchronized (this) {")
    })
    void aFailedSyncIsReportedOnceAndNothingAfterIt() {
        explore(15, () -> {
            World world = new World("mock");
            Writer writer = world.open(1);
            writer.append(0);
            world.disk.isBroken = true;
            concurrently(world.commit::runAll, () -> {
                try {
                    writer.append(0);
                } catch (ConsensusException e) {
                    check(e.error() instanceof ConsensusError.StorageFailed, "it has failed");
                }
            });
            world.settle();
            check(writer.reported == 0 && writer.failures == 1, "only the failure is reported");
        });
    }

    @RaceTest(@Planted(in = GroupLog.class, right = "if (!index.get(lsn).equals(entry)) {", wrong = "if (false) {"))
    void aRecordStaysReadableWhileItMoves() {
        explore(40, () -> {
            World world = new World(SharedStorage.OWNER);
            Writer quiet = world.open(1);
            world.leaveOneRecordInFirstSegment(quiet, world.open(2));
            concurrently(world::settle, () -> quiet.read(1));
            check(world.storage.files().range().first() > 1, "it has moved");
        });
    }

    @RaceTest(@Planted(in = SegmentFiles.class, right = "synchronized Range range()", wrong = "Range range()"))
    void segmentsAreFreedWhileRecordsArrive() {
        explore(30, () -> {
            World world = new World(SharedStorage.OWNER);
            Writer quiet = world.open(1);
            Writer busy = world.open(2);
            world.leaveOneRecordInFirstSegment(quiet, busy);
            concurrently(
                    () -> {
                        busy.append(LARGE_BYTES);
                        world.commit.runAll();
                    },
                    () -> {
                        world.files.runAll();
                        world.storage.awaitDurable(world.storage.records(2).orElseThrow());
                        world.files.runAll();
                    },
                    () -> {
                        world.storage.files().range();
                        quiet.read(1);
                    });
            world.settle();
            quiet.read(1);
            check(busy.reported == 3 && world.storage.files().range().first() > 1, "the first segment is freed");
        });
    }

    @RaceTest(
            @Planted(
                    in = LogMaintenance.class,
                    right = "if (wantsSpare) {",
                    wrong = "if (wantsSpare) { reclaimDue |= isShared;"))
    void segmentsThatAFullDiskHasKeptAreFreedLater() {
        explore(20, () -> {
            World world = new World("mock");
            Writer writer = world.open(1);
            writer.append(LARGE_BYTES);
            world.settle();
            world.disk.isFull = true;
            writer.append(LARGE_BYTES);
            world.settle();
            writer.log.release(2);
            concurrently(world.files::runNext, world.storage.maintenance()::afterCommit);
            world.disk.isFull = false;
            writer.append(0);
            world.settle();
            check(world.storage.files().range().first() == 2, "the first segment is freed");
        });
    }

    @RaceTest({
        @Planted(
                in = CommitLane.class,
                right = "private void scheduleIfIdle() { synchronized (this) {",
                wrong = "private void scheduleIfIdle() { {"),
        @Planted(in = CommitLane.class, right = "isIdle = !scheduled; } if (isIdle) {", wrong = "} if (!scheduled) {")
    })
    void appendsInBurstsLoseNoWakeUp() {
        explore(40, () -> {
            World world = new World("mock");
            Writer inBurst = world.open(1);
            Writer other = world.open(2);
            concurrently(() -> Burst.run(() -> inBurst.append(0)), () -> {
                other.append(0);
                world.commit.runAll();
            });
            world.settle();
            check(inBurst.reported == 1 && other.reported == 1, "all are reported");
        });
    }

    private static final class World {
        final MemoryDisk disk = new MemoryDisk();
        final TaskQueue commit = new TaskQueue();
        final TaskQueue files = new TaskQueue();
        final WalStorage storage;

        World(String engine) {
            WalLanes lanes = new WalLanes(commit, commit, Runnable::run, files, task -> {});
            storage = WalStorage.open(disk, Storages.context(engine), lanes, new UUID(1, 1), Redundancy.NONE, () -> {});
        }

        Writer open(int group) {
            return new Writer(this, group);
        }

        void leaveOneRecordInFirstSegment(Writer quiet, Writer busy) {
            quiet.append(0);
            busy.append(LARGE_BYTES);
            busy.append(LARGE_BYTES);
            commit.runAll();
            busy.log.release(2);
        }

        void settle() {
            while (commit.runNext() || files.runNext()) {}
        }
    }

    /** One group's use of the log. */
    private static final class Writer implements LogListener {
        final MemoryDisk disk;
        final int group;
        final ReplicaLog log;
        volatile boolean isClosed;
        long reported;
        int failures;

        Writer(World world, int group) {
            this.disk = world.disk;
            this.group = group;
            this.log = world.storage.openLog(group, this);
        }

        String text(long lsn) {
            return "record " + lsn + " of " + group;
        }

        void append(int paddingBytes) {
            log.append(List.of(Bytes.utf8(text(log.lastLsn() + 1) + " ".repeat(paddingBytes))));
        }

        void read(long lsn) {
            check(log.read(lsn).toUtf8().startsWith(text(lsn)), "it reads as written");
        }

        void close() {
            log.close();
            isClosed = true;
        }

        @Override
        public void durable(long lsn) {
            check(lsn > reported && failures == 0 && !isClosed, "reports come in order");
            check(disk.hasSynced(text(lsn)), "the sync comes before the report");
            reported = lsn;
        }

        @Override
        public void failed(ConsensusError error) {
            failures++;
        }
    }
}
