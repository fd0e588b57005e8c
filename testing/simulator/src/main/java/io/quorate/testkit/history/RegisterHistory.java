package io.quorate.testkit.history;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A history of clients that write and read registers. The order of the calls to this class is the real-time order of
 * the events. A register begins at 0.
 *
 * <p>Used by one thread.
 */
public final class RegisterHistory {

    private static final long OPEN = Long.MAX_VALUE;

    private final TreeMap<Integer, List<RegisterOperation>> registers = new TreeMap<>();
    private final List<RegisterOperation> operations = new ArrayList<>();
    private long clock;

    /** Begins a write. It may take effect at any time until it ends; if it never ends, at any later time. */
    public int write(int register, long value) {
        return begin(new RegisterOperation(register, true, value, clock++));
    }

    /** Begins a read. A read that never ends is ignored. */
    public int read(int register) {
        return begin(new RegisterOperation(register, false, 0, clock++));
    }

    private int begin(RegisterOperation operation) {
        registers.computeIfAbsent(operation.register, key -> new ArrayList<>()).add(operation);
        operations.add(operation);
        return operations.size() - 1;
    }

    /** The write took effect. */
    public void wrote(int operation) {
        end(operation, true);
    }

    /** The write took no effect, and never will. */
    public void refused(int operation) {
        end(operation, true).refused = true;
    }

    /** The read returned this value. */
    public void saw(int operation, long value) {
        end(operation, false).value = value;
    }

    private RegisterOperation end(int operation, boolean write) {
        RegisterOperation ended = operations.get(operation);
        if (ended.write != write || ended.ended != OPEN) {
            throw new IllegalStateException("operation " + operation + " is of another kind, or has ended: " + ended);
        }
        ended.ended = clock++;
        return ended;
    }

    /** How many operations have begun. */
    public int size() {
        return operations.size();
    }

    /**
     * Checks linearizability: whether the completed operations, and any of the pending writes, have an order in which
     * each takes effect between its invocation and its response, and each read returns the latest write.
     *
     * @return empty if there is such an order; otherwise the register that has none, and the operation that did not fit
     *     into any order that was tried
     * @throws IllegalStateException if a register takes more than a million steps
     */
    public Optional<String> violation() {
        for (List<RegisterOperation> ofOne : registers.values()) {
            Optional<String> violation = new LinearOrder(ofOne).violation();
            if (violation.isPresent()) {
                return violation;
            }
        }
        return Optional.empty();
    }
}
