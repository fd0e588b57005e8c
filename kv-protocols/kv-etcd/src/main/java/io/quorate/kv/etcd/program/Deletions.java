package io.quorate.kv.etcd.program;

import io.quorate.api.Bytes;
import io.quorate.kv.program.Invariant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Deletes all keys of a span or of a lease in one revision, regardless of their number.
 *
 * <p>A deletion that is too much work for one run of the program (see {@link Allowance}) continues in later runs. Its
 * revision stays invisible until the last step, so readers see either all of the keys or none. Other writes wait
 * meanwhile.
 */
final class Deletions {

    private record Doomed(Bytes key, Optional<KeyRow> row) {}

    private final Head head;
    private final KeyHistory history;
    private final LeaseTable leases;
    private final Allowance allowance;

    Deletions(Head head, KeyHistory history, LeaseTable leases, Allowance allowance) {
        this.head = head;
        this.history = history;
        this.leases = leases;
        this.allowance = allowance;
    }

    /** Begins to delete a span, and returns whether the deletion has finished in this run. */
    boolean begin(KeySpan span) {
        head.deletion = Optional.of(new Head.Deletion(span, 0));
        return resume();
    }

    /** Begins to delete a lease with its keys, and returns whether the deletion has finished in this run. */
    boolean beginLease(long id) {
        head.deletion = Optional.of(new Head.Deletion(KeySpan.ALL, id));
        return resume();
    }

    /** Continues the deletion in progress, if any. Returns true if no deletion is in progress afterwards. */
    boolean resume() {
        while (head.deletion.isPresent() && allowance.canChange()) {
            long lease = head.deletion.get().lease();
            head.deletion = deleteGroup(head.deletion.get(), allowance::canChange);
            if (head.deletion.isEmpty()) {
                if (lease != 0) {
                    leases.remove(leases.find(lease).orElseThrow());
                }
                head.closeRevision();
            }
        }
        return head.deletion.isEmpty();
    }

    /**
     * Deletes keys of a span, and leaves the revision unfinished, so that further changes can be added to it. Returns
     * the rest, which the caller must make the deletion in progress.
     */
    Optional<Head.Deletion> deleteWhile(KeySpan span, BooleanSupplier mayContinue) {
        Optional<Head.Deletion> rest = Optional.of(new Head.Deletion(span, 0));
        do {
            rest = deleteGroup(rest.get(), mayContinue);
        } while (rest.isPresent() && mayContinue.getAsBoolean());
        return rest;
    }

    /** Deletes the next group of keys, and returns the rest of the deletion; empty if it is finished. */
    private Optional<Head.Deletion> deleteGroup(Head.Deletion deletion, BooleanSupplier mayContinue) {
        int groupRows = allowance.groupRows();
        List<Doomed> group = new ArrayList<>();
        KeyHistory.Visitor collector = (key, row) -> group.add(new Doomed(key, row)) && group.size() <= groupRows;
        if (deletion.lease() == 0) {
            history.visit(deletion.rest(), head.next(), collector);
        } else {
            leases.visitKeys(deletion.lease(), deletion.rest().key(), key -> collector.visit(key, history.latest(key)));
        }
        for (int i = 0; i < group.size(); i++) {
            Bytes key = group.get(i).key();
            if (i == groupRows || !mayContinue.getAsBoolean()) {
                return Optional.of(new Head.Deletion(deletion.rest().from(key), deletion.lease()));
            }
            group.get(i)
                    .row()
                    .ifPresentOrElse(row -> delete(key, row, deletion.lease()), () -> allowance.chargeChange(key, 0));
        }
        return Optional.empty();
    }

    private void delete(Bytes key, KeyRow row, long endedLease) {
        Invariant.check(
                endedLease == 0 || row.lease() == endedLease,
                "a lease takes only its own keys with it",
                endedLease,
                row.lease());
        history.delete(key, row);
        leases.move(key, row.lease(), 0);
    }
}
