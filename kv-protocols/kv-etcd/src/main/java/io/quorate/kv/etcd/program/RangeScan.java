package io.quorate.kv.etcd.program;

import io.quorate.api.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Performs one part of the range read that a {@link Selection} describes: it reads keys from the start of the range, as
 * many as the work limit of one program run permits.
 */
final class RangeScan implements KeyHistory.Visitor {

    private static final int LARGE_VALUE_BYTES = 4 << 20;

    private final KeyHistory history;
    private final Allowance allowance;
    private final Selection selection;
    private final boolean endsBeforeLargeValue;
    private final List<Entry> entries = new ArrayList<>();

    /** For a sorted read with a limit: the top entries so far, with the lowest-ranked one at the head. */
    private final @Nullable PriorityQueue<Entry> best;

    private long count;
    private long matches;
    private int countedRows;
    private Optional<Bytes> next = Optional.empty();

    RangeScan(KeyHistory history, Allowance allowance, Selection selection, boolean endsBeforeLargeValue) {
        this.history = history;
        this.allowance = allowance;
        this.selection = selection;
        this.endsBeforeLargeValue = endsBeforeLargeValue;
        boolean competes = !selection.isInKeyOrder() && selection.limit() > 0;
        this.best = competes ? new PriorityQueue<>(selection.order().reversed()) : null;
    }

    Result.Part read(Place place, long revision) {
        history.visit(selection.span(), place, this);
        if (best != null) {
            entries.addAll(best);
        }
        if (!selection.isInKeyOrder()) {
            entries.sort(selection.order());
        }
        return new Result.Part(revision, place, entries, count, matches, next);
    }

    @Override
    public boolean visit(Bytes key, Optional<KeyRow> row) {
        boolean isSettled = selection.isSettledBy(matches);
        boolean isLeftForLater = endsBeforeLargeValue
                && !isSettled
                && needsValues()
                && row.isPresent()
                && row.get().valueBytes() > LARGE_VALUE_BYTES;
        if (!allowance.canRead() || isLeftForLater || (isSettled && countedRows++ == allowance.countedRowsMax())) {
            next = Optional.of(key);
            allowance.chargeReply(key.size());
            return false;
        }
        allowance.chargeRow();
        if (row.isPresent()) {
            count++;
            if (!isSettled && selection.matches(row.get())) {
                matches++;
                offer(key, row.get());
            }
        }
        return true;
    }

    private void offer(Bytes key, KeyRow row) {
        if (best == null) {
            if (!selection.isSettledBy(matches)) {
                entries.add(load(key, row));
            }
            return;
        }
        boolean mayWin = best.size() < selection.limit()
                || selection.sortTarget() == Target.VALUE
                || selection.order().compare(row.withoutValue(key), best.element()) < 0;
        if (mayWin) {
            best.add(load(key, row));
            if (best.size() > selection.limit()) {
                best.remove();
            }
        }
    }

    private boolean needsValues() {
        return selection.detail() == Selection.Detail.VALUES || selection.sortTarget() == Target.VALUE;
    }

    private Entry load(Bytes key, KeyRow row) {
        Entry entry = needsValues() ? history.withValue(key, row) : row.withoutValue(key);
        allowance.chargeReply(entry.bytes());
        return entry;
    }
}
