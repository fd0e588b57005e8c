package io.quorate.kv.etcd.program;

import io.quorate.kv.program.Keyspace;
import java.util.ArrayList;
import java.util.List;

/**
 * Compacts the history. A compaction only records its revision. The program's timer ({@link EtcdProgram#wake}) then
 * deletes the obsolete rows in bounded steps, each of which begins where the last one has ended. This deletion is
 * called the sweep.
 */
final class Sweeper {

    /**
     * The sweep starts this long after a compaction, so that running watches and long reads can finish with the
     * compacted revisions.
     */
    private static final long DELAY_MILLIS = 1_000;

    private record Swept(Place place, EventRow event) {}

    private final Head head;
    private final KeyHistory history;
    private final Allowance allowance;
    private final long nowMillis;

    Sweeper(Head head, KeyHistory history, Allowance allowance, long nowMillis) {
        this.head = head;
        this.history = history;
        this.allowance = allowance;
        this.nowMillis = nowMillis;
    }

    Result.Done compact(long revision) {
        boolean isFirst = revision == 0 && head.compacted == 0;
        if (revision <= head.compacted && !isFirst) {
            throw new Refused(Result.Refusal.COMPACTED);
        }
        if (revision > head.revision) {
            throw new Refused(Result.Refusal.FUTURE_REVISION);
        }
        head.compacted = revision;
        scheduleLimit();
        return new Result.Done(head.revision, true);
    }

    Result.Done defragment() {
        if (head.compacted < head.revision) {
            return new Result.Done(head.revision, true);
        }
        head.revision++;
        return compact(head.revision);
    }

    private void scheduleLimit() {
        if (head.nextLimitMillis == Keyspace.NEVER && head.compacted > head.sweepLimit) {
            head.nextLimit = head.compacted;
            head.nextLimitMillis = nowMillis + DELAY_MILLIS;
        }
    }

    void step() {
        if (head.nextLimitMillis <= nowMillis) {
            head.sweepLimit = head.nextLimit;
            head.nextLimitMillis = Keyspace.NEVER;
            scheduleLimit();
        }
        Place limit = Place.startOf(head.sweepLimit);
        if (!head.swept.isBefore(limit)) {
            return;
        }
        List<Swept> step = new ArrayList<>();
        Place from = head.swept;
        head.swept = limit;
        history.visitEvents(from, limit, (place, event) -> collect(place, event, step));
        step.forEach(each -> history.sweep(each.place(), each.event()));
    }

    private boolean collect(Place place, EventRow event, List<Swept> step) {
        if (!step.isEmpty() && !(allowance.canRead() && allowance.canChange())) {
            head.swept = place;
            return false;
        }
        // Charge this run's work limit for the up to four rows that sweeping an event changes. The
        // event's value is only read, so only an eighth of its size is charged.
        allowance.chargeRow();
        allowance.chargeChange(
                event.entry().key(),
                4 * 64 + event.entry().key().size() + event.entry().value().size() / 8);
        return step.add(new Swept(place, event));
    }

    long wakeMillis() {
        return head.swept.isBefore(Place.startOf(head.sweepLimit)) ? nowMillis : head.nextLimitMillis;
    }
}
