package io.quorate.kv.etcd.program;

import io.quorate.kv.program.PlainTable;
import io.quorate.kv.program.ProgramContext;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads all that the store holds, in pages, for a snapshot. It is no request, and no part of a version. The pages fit
 * together only if each is read from the same state.
 */
public final class StoreReader {

    private static final int SCALE = 1_024;

    /** The state of a key after the event at a place. */
    public record Event(Place place, Entry entry) {}

    private final Head head;
    private final Allowance allowance = Allowance.ofQuery(SCALE);
    private final KeyHistory history;
    private final LeaseTable table;

    /** Prepares to read one page. */
    public StoreReader(ProgramContext context) {
        PlainTable meta = context.plainTable("meta");
        this.head = new Head(meta, context.restoredVersion());
        this.history = new KeyHistory(context, head, allowance);
        this.table = new LeaseTable(meta, head, allowance);
    }

    public Summary summary() {
        return head.summary();
    }

    /**
     * The first stored events from a place on; none at the end. Those before the compacted revision have gaps. A
     * revision that readers do not see yet is left out.
     */
    public List<Event> events(Place from) {
        List<Event> page = new ArrayList<>();
        history.visitEvents(from, head.present(), (place, event) -> {
            allowance.chargeRow();
            allowance.chargeReply(event.entry().bytes());
            return page.add(new Event(place, event.entry())) && allowance.canRead();
        });
        return page;
    }

    /**
     * The first leases from an id on, in the order of unsigned numbers; none at the end. The time that is left is
     * rounded up, and is 0 for a lease that is due or being revoked.
     */
    public List<Result.Lease> leases(long first, long nowMillis) {
        List<Long> ids = new ArrayList<>();
        table.visitIds(first, id -> ids.add(id) && ids.size() < allowance.groupRows());
        return ids.stream()
                .map(id -> lease(table.find(id).orElseThrow(), nowMillis))
                .toList();
    }

    private Result.Lease lease(LeaseTable.Lease lease, long nowMillis) {
        boolean isEnding =
                head.deletion.filter(open -> open.lease() == lease.id()).isPresent();
        long millisLeft = isEnding ? 0 : Math.max(0, Leases.deadlineOf(lease, head) - nowMillis);
        return Result.Lease.of(lease.id(), Math.min(lease.seconds(), (millisLeft + 999) / 1_000), lease.seconds());
    }
}
