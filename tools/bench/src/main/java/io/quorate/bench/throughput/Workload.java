package io.quorate.bench.throughput;

import io.quorate.bench.load.Load;
import io.quorate.bench.load.Target;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The kind and intensity of the operations of a load on a cluster.
 *
 * @param size the bytes of a command or value
 * @param outstanding the number of operations in flight in a closed loop; 0 in an open loop
 * @param perSecond the rate of an open loop; 0 in a closed loop
 * @param readPercent the percentage of operations that are linearizable reads
 * @param transactions whether each write is a transaction that reads a key and writes it; only for key-value servers
 * @param connections the number of client connections that share the operations
 * @param write how writes are made; null for key-value servers
 */
public record Workload(
        int size,
        int outstanding,
        int perSecond,
        int readPercent,
        boolean transactions,
        int connections,
        @Nullable Write write) {

    private static final Comparator<Workload> BY_OUTSTANDING = Comparator.comparingInt(Workload::outstanding);

    public static Workload closed(int size, int outstanding) {
        return new Workload(size, outstanding, 0, 0, false, 1, null);
    }

    public static Workload open(int size, int perSecond) {
        return new Workload(size, 0, perSecond, 0, false, 1, null);
    }

    public Workload {
        if ((outstanding > 0) == (perSecond > 0)) {
            throw new IllegalArgumentException("a workload is closed or open");
        }
        if (readPercent < 0 || readPercent > 100) {
            throw new IllegalArgumentException(readPercent + " is not a percentage");
        }
    }

    public Workload withReads(int percent) {
        return new Workload(size, outstanding, perSecond, percent, transactions, connections, write);
    }

    public Workload withTransactions() {
        return new Workload(size, outstanding, perSecond, readPercent, true, connections, write);
    }

    public Workload over(int number) {
        return new Workload(size, outstanding, perSecond, readPercent, transactions, number, write);
    }

    public Workload by(Write kind) {
        return new Workload(size, outstanding, perSecond, readPercent, transactions, connections, kind);
    }

    /** Of the closed loops with this closed loop's operations, the one with the fewest in flight. */
    Workload lightestAmong(List<Workload> all) {
        return all.stream().filter(this::isAlike).min(BY_OUTSTANDING).orElse(this);
    }

    /** As {@link #lightestAmong}, with the most in flight. */
    Workload heaviestAmong(List<Workload> all) {
        return all.stream().filter(this::isAlike).max(BY_OUTSTANDING).orElse(this);
    }

    private boolean isAlike(Workload other) {
        return other.isClosed()
                && other.equals(
                        new Workload(size, other.outstanding, 0, readPercent, transactions, connections, write));
    }

    /** Prepares a target for this workload, and starts the load on it. */
    public Load start(Function<Workload, Target> targets) {
        Target target = targets.apply(this);
        return isClosed() ? Load.closed(target, outstanding) : Load.open(target, perSecond);
    }

    public boolean isClosed() {
        return outstanding > 0;
    }

    @Override
    public String toString() {
        String load = isClosed() ? outstanding + " outstanding" : perSecond + "/s";
        return size
                + " B, "
                + load
                + (connections == 1 ? "" : " over " + connections + " connections")
                + (readPercent == 0 ? "" : ", " + readPercent + " % reads")
                + (transactions ? ", transactions" : "")
                + (write == null || write == Write.SUBMIT ? "" : ", " + write);
    }
}
