package io.quorate.kv.etcd.program;

import io.quorate.api.Bytes;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Runs reads, puts, deletions and transactions. Every reason to refuse a request is checked before its first change.
 */
final class KeyOperations {

    private final Head head;
    private final KeyHistory history;
    private final LeaseTable leases;
    private final Deletions deletions;
    private final Allowance allowance;
    private final int version;

    /** What the running transaction has left of its last deletion, for later steps. */
    private Optional<Head.Deletion> rest = Optional.empty();

    /**
     * A transaction with the branch that its conditions have selected, including the branches of nested transactions.
     */
    private record Choice(boolean succeeded, List<Request.Operation> operations, List<Choice> nested) {}

    KeyOperations(
            Head head, KeyHistory history, LeaseTable leases, Deletions deletions, Allowance allowance, int version) {
        this.head = head;
        this.history = history;
        this.leases = leases;
        this.deletions = deletions;
        this.allowance = allowance;
        this.version = version;
    }

    /** Runs a request in a revision of its own. */
    Result run(Request.Operation operation) {
        if (operation instanceof Request.Delete delete) {
            Result.Part before = readBefore(delete);
            return new Result.Deleted(before, deletions.begin(delete.span()));
        }
        Result result;
        if (operation instanceof Request.Txn txn) {
            Choice choice = choose(txn);
            check(choice);
            result = runBranch(choice, Fix.STEPS_IN_TRANSACTIONS.isIn(version) ? allowance::canChange : () -> true);
        } else {
            check(operation);
            result = runChecked(operation);
        }
        if (rest.isPresent()) {
            head.deletion = rest;
            rest = Optional.empty();
        } else if (head.deletion.isEmpty()) {
            head.closeRevision();
        }
        return result;
    }

    /**
     * The state that an operation reads. It includes earlier changes of the same transaction. While a deletion of keys
     * that takes several steps is under way, it is the state before that deletion.
     */
    private Place visible() {
        return head.deletion.isPresent() ? head.present() : head.next();
    }

    private Choice choose(Request.Txn txn) {
        boolean succeeded = true;
        for (Condition condition : txn.conditions()) {
            succeeded = succeeded && holds(condition);
        }
        List<Request.Operation> operations = succeeded ? txn.success() : txn.failure();
        List<Choice> nested = new ArrayList<>();
        for (Request.Operation operation : operations) {
            if (operation instanceof Request.Txn inner) {
                nested.add(choose(inner));
            }
        }
        return new Choice(succeeded, operations, nested);
    }

    private boolean holds(Condition condition) {
        Verdict verdict = new Verdict(condition);
        history.visit(condition.span(), visible(), verdict);
        return verdict.hasKeys ? verdict.holds : condition.holdsWithoutKeys();
    }

    private final class Verdict implements KeyHistory.Visitor {
        private final Condition condition;
        private boolean hasKeys;
        private boolean holds = true;

        Verdict(Condition condition) {
            this.condition = condition;
        }

        @Override
        public boolean visit(Bytes key, Optional<KeyRow> row) {
            if (row.isPresent()) {
                hasKeys = true;
                holds = condition.holdsFor(
                        condition.target() == Target.VALUE
                                ? history.withValue(key, row.get())
                                : row.get().withoutValue(key));
            }
            return holds;
        }
    }

    private void check(Choice choice) {
        Iterator<Choice> nested = choice.nested().iterator();
        for (Request.Operation operation : choice.operations()) {
            if (operation instanceof Request.Txn) {
                check(nested.next());
            } else {
                check(operation);
            }
        }
    }

    private void check(Request.Operation operation) {
        if (operation instanceof Request.Put put) {
            if (put.lease() != 0 && leases.find(put.lease()).isEmpty()) {
                throw new Refused(Result.Refusal.LEASE_NOT_FOUND);
            }
            if ((put.keepsValue() || put.keepsLease())
                    && history.latest(put.key()).isEmpty()) {
                throw new Refused(Result.Refusal.KEY_NOT_FOUND);
            }
        } else if (operation instanceof Request.Range range && range.revision() > 0) {
            if (range.revision() > head.revision) {
                throw new Refused(Result.Refusal.FUTURE_REVISION);
            }
            if (range.revision() < head.compacted) {
                throw new Refused(Result.Refusal.COMPACTED);
            }
        }
    }

    /**
     * Runs a branch. Its last deletion may leave a rest if only puts follow, which do not depend on it: the front end
     * refuses a key that is both put and deleted. Their events then overtake those of the rest, so that is done only
     * for a large deletion.
     *
     * @param lastGoesOn whether a deletion that ends this branch goes on in this run
     */
    private Result.Branch runBranch(Choice choice, BooleanSupplier lastGoesOn) {
        Iterator<Choice> nested = choice.nested().iterator();
        List<Request.Operation> operations = choice.operations();
        int beforePuts = operations.size() - 1;
        while (beforePuts >= 0 && operations.get(beforePuts) instanceof Request.Put) {
            beforePuts--;
        }
        BooleanSupplier goesOn = beforePuts == operations.size() - 1
                ? lastGoesOn
                : () -> lastGoesOn.getAsBoolean() || !allowance.isFarExceeded();
        List<Result> results = new ArrayList<>(operations.size());
        for (Request.Operation operation : operations) {
            BooleanSupplier own = results.size() == beforePuts ? goesOn : () -> true;
            if (operation instanceof Request.Txn) {
                results.add(runBranch(nested.next(), own));
            } else if (operation instanceof Request.Delete delete) {
                Result.Part before = readBefore(delete);
                rest = deletions.deleteWhile(delete.span(), own);
                results.add(new Result.Deleted(before, rest.isEmpty()));
            } else {
                results.add(runChecked(operation));
            }
        }
        return new Result.Branch(visible().lastRevision(), choice.succeeded(), results);
    }

    private Result runChecked(Request.Operation operation) {
        if (operation instanceof Request.Put put) {
            return put(put);
        }

        Request.Range range = (Request.Range) operation;
        return read(range.selection(), range.revision() > 0 ? Place.after(range.revision()) : visible());
    }

    private Result.Part read(Selection selection, Place place) {
        return new RangeScan(history, allowance, selection, Fix.LARGE_VALUES_READ_LATER.isIn(version))
                .read(place, visible().lastRevision());
    }

    private Result.Part readBefore(Request.Delete delete) {
        Selection.Detail detail = delete.wantsPrevious() ? Selection.Detail.VALUES : Selection.Detail.COUNT;
        return read(Selection.of(delete.span(), detail), visible());
    }

    private Result.Stored put(Request.Put put) {
        Bytes key = put.key();
        Optional<Result.Part> before = put.wantsPrevious()
                ? Optional.of(read(Selection.of(KeySpan.of(key), Selection.Detail.VALUES), visible()))
                : Optional.empty();
        Optional<KeyRow> previous = history.latest(key);
        if (put.keepsValue() && previous.isEmpty() && Fix.DELETED_VALUE_REFUSED.isIn(version)) {
            throw Decoder.malformed();
        }
        long previousLease = previous.map(KeyRow::lease).orElse(0L);
        long lease = put.keepsLease() ? previousLease : put.lease();
        Bytes value = put.keepsValue()
                ? history.withValue(key, previous.orElseThrow()).value()
                : put.value();
        history.put(key, value, lease, previous);
        leases.move(key, previousLease, lease);
        return new Result.Stored(head.next().revision(), before);
    }
}
