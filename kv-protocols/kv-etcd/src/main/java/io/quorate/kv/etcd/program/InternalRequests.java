package io.quorate.kv.etcd.program;

import io.quorate.api.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/** Answers the front end's internal requests: continuing a long read, counting keys, and reading events for watches. */
final class InternalRequests {

    /** Reading this many bytes of an event is about as much work as reading one more row. */
    private static final int BYTES_PER_ROW = 1 << 10;

    private final Head head;
    private final KeyHistory history;
    private final Allowance allowance;

    InternalRequests(Head head, KeyHistory history, Allowance allowance) {
        this.head = head;
        this.history = history;
        this.allowance = allowance;
    }

    /**
     * Refuses the request unless the state at {@code place} can be read. A read that has already begun may continue
     * below the compacted revision, until the {@link Sweeper} has deleted the history that it needs.
     */
    private void requireStored(Place place) {
        if (place.isBefore(head.swept)) {
            throw new Refused(Result.Refusal.COMPACTED);
        }
        if (head.present().isBefore(place)) {
            throw new Refused(Result.Refusal.BEHIND);
        }
    }

    Result.Part resume(Request.Continue read) {
        requireStored(read.place());
        return new RangeScan(history, allowance, read.rest(), false).read(read.place(), head.revision);
    }

    Result.Segments count(Request.Count request) {
        requireStored(request.place());
        Counter counter = new Counter();
        history.visit(request.span(), request.place(), counter);
        if (!counter.hasStopped) {
            counter.endSegment(request.span().end());
        }
        return new Result.Segments(counter.segments);
    }

    private final class Counter implements KeyHistory.Visitor {
        private final List<Result.Segment> segments = new ArrayList<>();
        private int rows;
        private long keys;
        private boolean hasStopped;

        @Override
        public boolean visit(Bytes key, Optional<KeyRow> row) {
            if (rows == allowance.segmentRows()) {
                endSegment(key);
                hasStopped = !allowance.canRead();
            }
            allowance.chargeRow();
            rows++;
            keys += row.isPresent() ? 1 : 0;
            return !hasStopped;
        }

        void endSegment(Bytes end) {
            segments.add(new Result.Segment(end, keys));
            allowance.chargeReply(end.size());
            rows = 0;
            keys = 0;
        }
    }

    Result.Turnover turnover(Request.Turnover request) {
        requireStored(request.from());
        requireStored(request.to());
        List<Bytes> created = new ArrayList<>();
        List<Bytes> deleted = new ArrayList<>();
        history.visitEvents(request.from(), request.to(), (place, event) -> {
            Entry entry = event.entry();
            chargeScan(entry);
            if (entry.isDeletion() || event.previous().isEmpty()) {
                (entry.isDeletion() ? deleted : created)
                        .add(Bytes.wrap(entry.key().toByteArray()));
                allowance.chargeReply(entry.key().size());
            }
            return allowance.canRead();
        });
        return allowance.canRead()
                ? new Result.Turnover(created, deleted, true)
                : new Result.Turnover(List.of(), List.of(), false);
    }

    private void chargeScan(Entry entry) {
        for (int bytes = entry.bytes(); bytes > 0; bytes -= BYTES_PER_ROW) {
            allowance.chargeRow();
        }
    }

    Result.Events events(Request.Events request) {
        requireStored(request.from());
        Page page = new Page(request);
        history.visitEvents(request.from(), head.present(), page);
        return new Result.Events(page.changes, page.next);
    }

    private final class Page implements BiPredicate<Place, EventRow> {
        private final Request.Events request;
        private final List<Result.Change> changes = new ArrayList<>();
        private Place next = head.present();

        Page(Request.Events request) {
            this.request = request;
        }

        @Override
        public boolean test(Place place, EventRow event) {
            // Prefers to end a page between revisions, since the reader must buffer an incomplete
            // revision.
            boolean prefersEnd = request.from().number() > 0 || allowance.isHalfUsed();
            if (!allowance.canRead() || (place.number() == 0 && prefersEnd)) {
                next = place;
                return false;
            }
            Entry entry = event.entry();
            chargeScan(entry);
            if (request.span().contains(entry.key())) {
                Optional<Entry> previous = event.previous()
                        .filter(row -> request.wantsPrevious())
                        .map(row -> history.withValue(entry.key(), row));
                Result.Change change = new Result.Change(entry, previous);
                changes.add(change);
                allowance.chargeReply(change.bytes());
            }
            return true;
        }
    }
}
