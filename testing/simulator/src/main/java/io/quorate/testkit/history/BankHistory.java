package io.quorate.testkit.history;

import java.util.List;
import java.util.Optional;

/**
 * A history of transactions that read all accounts of a bank at once, while others move money between them, never more
 * than an account has. Can be used by many threads.
 */
public final class BankHistory {

    private final int accounts;
    private final long total;
    private long reads;
    private Optional<String> violation = Optional.empty();

    /**
     * Creates an empty history.
     *
     * @param total the sum of all accounts, which never changes
     */
    public BankHistory(int accounts, long total) {
        this.accounts = accounts;
        this.total = total;
    }

    /**
     * Adds the result of a read.
     *
     * @param who the client that read
     * @param balances the balance of each account
     */
    public synchronized void saw(String who, List<Long> balances) {
        reads++;
        if (violation.isPresent()) {
            return;
        }
        long sum = balances.stream().mapToLong(Long::longValue).sum();
        if (balances.size() != accounts) {
            report(who, balances, "which are not " + accounts + " accounts");
        } else if (sum != total) {
            report(who, balances, "together " + sum + " and not " + total);
        } else if (balances.stream().anyMatch(balance -> balance < 0)) {
            report(who, balances, "one of them below 0");
        }
    }

    private void report(String who, List<Long> balances, String problem) {
        violation = Optional.of(who + " saw the balances " + balances + ", " + problem);
    }

    /** The number of reads. */
    public synchronized long looks() {
        return reads;
    }

    /** The first read with a wrong sum or a negative balance; empty if there is none. */
    public synchronized Optional<String> violation() {
        return violation;
    }
}
