package io.quorate.runtime.storage.memory;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.LogListener;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.races.TaskQueue;
import java.util.List;

class MemoryLogRaceTest {

    @RaceTest(
            @Planted(
                    in = MemoryLog.class,
                    right = "public void close() { synchronized (reporting) {",
                    wrong = "public void close() { {"))
    void everyRecordIsReportedUntilTheClose() {
        explore(150, () -> {
            TaskQueue notifier = new TaskQueue();
            Reports reports = new Reports();
            MemoryLog log = new MemoryLog(new MemoryLog.Records(), reports, notifier, () -> {});
            List<Bytes> record = List.of(Bytes.utf8("record"));
            log.append(record);
            concurrently(
                    notifier::runAll,
                    () -> {
                        log.append(record);
                        log.release(log.durableLsn());
                    },
                    () -> log.read(1));
            notifier.runAll();
            check(reports.last == 2, "all are reported");
            log.append(record);
            concurrently(notifier::runAll, () -> {
                log.close();
                reports.isClosed = true;
            });
        });
    }

    private static final class Reports implements LogListener {
        volatile boolean isClosed;
        long last;

        @Override
        public void durable(long lsn) {
            check(lsn > last && !isClosed, "reports come in order, and before the close");
            last = lsn;
        }

        @Override
        public void failed(ConsensusError error) {
            throw new AssertionError(error);
        }
    }
}
