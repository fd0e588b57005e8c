package io.quorate.runtime.host.loop;

import io.quorate.api.Bytes;
import io.quorate.api.ReplicaLog;
import io.quorate.api.ReplicaLog.RecordVisitor;
import io.quorate.runtime.Input;
import io.quorate.runtime.Invariant;
import io.quorate.runtime.host.loop.Counters.Count;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.support.Attempt;
import java.util.ArrayList;
import java.util.List;

/**
 * A replica's log as the loop lane uses it.
 *
 * <p>Invariant: when the protocol core releases a prefix of the log, that prefix is deleted only after all records
 * appended before the release are durable. Those records may carry state that the core copied from the prefix.
 *
 * @param <M> the core's messages
 */
public final class HostedLog<M> {

    private final ReplicaLog log;
    private final Lanes lanes;
    private final Counters counters;
    private final Loop<M> loop;
    private long lastLsn;

    /** The size of all records that were replayed and appended. */
    private long bytes;

    private long durableLsn;
    private long releaseBelow;
    private long releaseAfter;

    public HostedLog(ReplicaLog log, Lanes lanes, Counters counters, Loop<M> loop) {
        this.log = log;
        this.lanes = lanes;
        this.counters = counters;
        this.loop = loop;
    }

    /** Replays the records from before the restart. Call it once, before any other method. */
    public void replay(RecordVisitor visitor) {
        lastLsn = log.firstLsn() - 1;
        log.replay((lsn, record) -> {
            Invariant.check(lsn == lastLsn + 1, "record %d is replayed after record %d", lsn, lastLsn);
            lastLsn = lsn;
            bytes += record.size();
            visitor.onRecord(lsn, record);
        });
        Invariant.check(
                lastLsn == log.lastLsn(),
                "the replay ended with record %d, and the log with record %d",
                lastLsn,
                log.lastLsn());
        durableLsn = log.durableLsn();
        Invariant.check(
                durableLsn == lastLsn, "the core relies on %d records, and only %d are durable", lastLsn, durableLsn);
    }

    public long lastLsn() {
        return lastLsn;
    }

    public long durableLsn() {
        return durableLsn;
    }

    /** The total size of the records replayed or appended since the replica started. */
    public long bytes() {
        return bytes;
    }

    /** Whether {@code lsn} is the last appended record. May be called on any thread. */
    public boolean endsAt(long lsn) {
        return log.lastLsn() == lsn;
    }

    /**
     * Appends the records of a batch.
     *
     * @param expectedLsn the LSN that {@code Effects.append} returned to the core for the last record
     */
    public void append(List<Bytes> records, long expectedLsn) {
        Invariant.check(
                expectedLsn == lastLsn + records.size(),
                "%d records after record %d are to end with record %d",
                records.size(),
                lastLsn,
                expectedLsn);
        if (records.isEmpty()) {
            return;
        }
        counters.add(Count.RECORDS_APPENDED, records.size());
        long before = bytes;
        for (Bytes record : records) {
            bytes += record.size();
        }
        counters.add(Count.RECORD_BYTES_APPENDED, bytes - before);
        long last = log.append(List.copyOf(records));
        Invariant.check(last == expectedLsn, "the log gave record %d the number %d", expectedLsn, last);
        lastLsn = last;
    }

    /** The log has reported that everything up to {@code lsn} is durable. */
    public void durable(long lsn) {
        Invariant.check(lsn <= lastLsn, "the log reports record %d as durable, and %d is the last one", lsn, lastLsn);
        long held = log.durableLsn();
        Invariant.check(lsn <= held, "the log reports record %d as durable, and has synced up to %d", lsn, held);
        durableLsn = Math.max(durableLsn, lsn);
        releaseIfDurable();
    }

    /**
     * Releases the records below {@code lsn}, once all records appended so far are durable. An argument of 0 has no
     * effect.
     */
    public void release(long lsn) {
        if (lsn > releaseBelow) {
            releaseBelow = lsn;
            releaseAfter = lastLsn;
            releaseIfDurable();
        }
    }

    private void releaseIfDurable() {
        if (releaseBelow > 0 && durableLsn >= releaseAfter) {
            log.release(releaseBelow);
            releaseBelow = 0;
        }
    }

    /** Reads old records on the storage lane, and delivers them to the core. */
    public void load(EffectBatch.Load load) {
        lanes.storage(() -> Attempt.run(
                () -> {
                    Input<M> loaded = new Input.Loaded<>(load.fromLsn(), read(load));
                    loop.onLoop(() -> loop.step(loaded));
                },
                failure -> loop.onLoop(() -> loop.stopFor(failure))));
    }

    private List<Bytes> read(EffectBatch.Load load) {
        List<Bytes> records = new ArrayList<>();
        long bytes = 0;
        for (long lsn = load.fromLsn(); lsn <= load.toLsn(); lsn++) {
            Bytes record = log.read(lsn);
            if (!records.isEmpty() && bytes + record.size() > load.bytesMax()) {
                break;
            }
            records.add(record);
            bytes += record.size();
        }
        return records;
    }
}
