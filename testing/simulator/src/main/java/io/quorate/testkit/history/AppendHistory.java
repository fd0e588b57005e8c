package io.quorate.testkit.history;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A history of transactions on lists. A transaction appends values to lists and reads complete lists; no value is ever
 * appended twice. Since a list shows the order of all earlier appends, the reads show how the transactions depend on
 * each other.
 *
 * <p>Can be used by many threads. Call {@link #begin} before a transaction is sent, and record its outcome after the
 * response has arrived.
 */
public final class AppendHistory {

    private final List<AppendTransaction> transactions = new ArrayList<>();
    private long clock;

    /** One step of a transaction. */
    public sealed interface Step {
        /** The number of the list that this step reads or appends to. */
        int list();
    }

    /** Appends a value. */
    public record Append(int list, long value) implements Step {}

    /** Reads a complete list. */
    public record Read(int list, List<Long> seen) implements Step {
        public Read {
            seen = List.copyOf(seen);
        }
    }

    /** Begins a transaction. Until it ends, its outcome counts as unknown, and it has no steps. */
    public synchronized int begin() {
        transactions.add(new AppendTransaction(transactions.size(), clock++));
        return transactions.size() - 1;
    }

    /** The transaction took effect. */
    public void committed(int transaction, List<Step> steps) {
        end(transaction, AppendTransaction.Fate.COMMITTED, steps);
    }

    /** The transaction took no effect, and never will. */
    public void aborted(int transaction, List<Step> steps) {
        end(transaction, AppendTransaction.Fate.ABORTED, steps);
    }

    /** The transaction may have taken effect, or may do so later. */
    public void unknown(int transaction, List<Step> steps) {
        end(transaction, AppendTransaction.Fate.UNKNOWN, steps);
    }

    private synchronized void end(int number, AppendTransaction.Fate fate, List<Step> steps) {
        AppendTransaction transaction = transactions.get(number);
        if (transaction.ended != AppendTransaction.OPEN || !transaction.steps.isEmpty()) {
            throw new IllegalStateException("transaction " + number + " has ended already");
        }
        transaction.fate = fate;
        transaction.steps = List.copyOf(steps);
        if (fate != AppendTransaction.Fate.UNKNOWN) {
            transaction.ended = clock++;
        }
    }

    /** How many transactions have begun. */
    public synchronized int size() {
        return transactions.size();
    }

    /**
     * Whether there is an order of all committed transactions, and any of unknown outcome, that explains what each one
     * read, and in which a transaction that began after the end of another comes after it: strict serializability.
     *
     * <p>A reported violation is certain. Only appends that some read has seen are checked, so a history should end
     * with a read of each list.
     *
     * @return empty if nothing is wrong; otherwise the violation, with the transactions that prove it
     */
    public synchronized Optional<String> violation() {
        Set<Long> seen = new HashSet<>();
        for (AppendTransaction transaction : transactions) {
            if (transaction.fate != AppendTransaction.Fate.ABORTED) {
                transaction.addSeenOfOthers(seen);
            }
        }
        List<AppendTransaction> effective = new ArrayList<>();
        for (AppendTransaction transaction : transactions) {
            if (transaction.tookEffect(seen)) {
                effective.add(transaction);
            }
        }
        ListOrders orders = new ListOrders(transactions, effective);
        return orders.violation().or(() -> new DependencyGraph(effective, orders).violation());
    }
}
