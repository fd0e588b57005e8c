package io.quorate.paxos.core;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.NodeId;
import io.quorate.support.QuorumRule;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Which sets of voters are quorums. A set is a mask with one bit for each voter.
 *
 * <p>Invariant: every prepare quorum shares a voter with every accept quorum. So a candidate learns of every value that
 * was chosen before.
 *
 * <p>Electing a leader takes a prepare quorum. Choosing a value or confirming a leader takes an accept quorum.
 */
public final class Quorums {

    /** The maximum number of voters, since a set of voters is a bit mask in a long. */
    static final int VOTERS_MAX = 63;

    private final List<NodeId> voters;
    private final String name;
    private final int[] weights;
    private final long prepareWeight;
    private final long acceptWeight;
    private final int columns;

    private Quorums(
            List<NodeId> voters, String name, int[] weights, long prepareWeight, long acceptWeight, int columns) {
        this.voters = voters;
        this.name = name;
        this.weights = weights;
        this.prepareWeight = prepareWeight;
        this.acceptWeight = acceptWeight;
        this.columns = columns;
        if (columns == 0) {
            requireIntersection(name, Arrays.stream(weights).asLongStream().sum());
        }
    }

    private void requireIntersection(String what, long total) {
        if (prepareWeight + acceptWeight <= total) {
            throw new IllegalArgumentException(String.format(
                    Locale.ROOT,
                    "quorum '%s': a prepare quorum of %d and an accept quorum of %d may"
                            + " have no voter in common among %d",
                    what,
                    prepareWeight,
                    acceptWeight,
                    total));
        }
        if (acceptWeight < 1 || prepareWeight > total || acceptWeight > prepareWeight) {
            throw new IllegalArgumentException(String.format(
                    Locale.ROOT,
                    "quorum '%s': must be 1 <= accept %d <= prepare %d <= %d",
                    what,
                    acceptWeight,
                    prepareWeight,
                    total));
        }
    }

    /**
     * Parses a quorum specification for these voters.
     *
     * <ul>
     *   <li>{@code majority}: more than half; with an even number of voters, from four on, half of them suffice to
     *       accept
     *   <li>{@code simple:p,a}: any p voters are a prepare quorum, and any a voters an accept quorum; a ≥ 2, since
     *       otherwise one lost disk would lose data
     *   <li>{@code grid:RxC}: the voters in R ≥ 2 rows of C; any full row is a prepare quorum, any full column an
     *       accept quorum
     *   <li>{@code weighted:id=w,…}: more than half of the weight
     * </ul>
     *
     * @throws IllegalArgumentException if {@code spec} is not one of these, or does not fit the voters
     */
    public static Quorums of(String spec, List<NodeId> voters) {
        if (voters.isEmpty() || voters.size() > VOTERS_MAX) {
            throw new IllegalArgumentException(voters.size() + " voters; there must be 1 to " + VOTERS_MAX);
        }
        return QuorumRule.read(spec, new Among(List.copyOf(voters), spec));
    }

    /** Creates the quorums of each kind for a list of voters. */
    private record Among(List<NodeId> voters, String spec) implements QuorumRule.Meaning<Quorums> {

        @Override
        public Quorums majority() {
            int count = voters.size();
            int most = count / 2 + 1;
            return threshold(most, isHalfEnough(count) ? count / 2 : most);
        }

        @Override
        public Quorums simple(int prepare, int accept) {
            if (accept < 2 && voters.size() > 1) {
                throw oneAlone();
            }
            return threshold(prepare, accept);
        }

        private Quorums threshold(int prepare, int accept) {
            int[] ones = new int[voters.size()];
            Arrays.fill(ones, 1);
            return new Quorums(voters, spec, ones, prepare, accept, 0);
        }

        @Override
        public Quorums grid(int rows, int columns) {
            if (rows < 1 || columns < 1 || rows * columns != voters.size()) {
                throw new IllegalArgumentException("quorum '" + spec + "' does not fit " + voters.size() + " voters");
            }
            if (rows == 1 && columns > 1) {
                throw oneAlone();
            }
            return new Quorums(voters, spec, new int[0], 0, 0, columns);
        }

        private IllegalArgumentException oneAlone() {
            return new IllegalArgumentException("quorum '" + spec + "': one voter alone must not accept for all");
        }

        @Override
        public Quorums weighted(Map<NodeId, Integer> byVoter) {
            int[] weights = new int[voters.size()];
            byVoter.forEach((voter, weight) -> {
                int index = voters.indexOf(voter);
                if (index < 0) {
                    throw new IllegalArgumentException("quorum '" + spec + "': node " + voter + " does not vote");
                }
                weights[index] = weight;
            });
            long total = Arrays.stream(weights).asLongStream().sum();
            return new Quorums(voters, spec, weights, total / 2 + 1, total - total / 2, 0);
        }
    }

    /**
     * Whether exactly half of this many voters form an accept quorum under the rule {@code majority}. With an even
     * number, any half overlaps every majority, and so every prepare quorum. Two voters are an exception: both must
     * accept.
     */
    private static boolean isHalfEnough(int voters) {
        return voters % 2 == 0 && voters >= 4;
    }

    /** The bit of a voter; 0 for other nodes. */
    long bit(NodeId node) {
        int index = voters.indexOf(node);
        return index < 0 ? 0 : 1L << index;
    }

    boolean canPrepare(long mask) {
        requireVoters(mask);
        return columns > 0 ? hasRow(mask) : weight(mask) >= prepareWeight;
    }

    boolean canAccept(long mask) {
        requireVoters(mask);
        return columns > 0 ? hasColumn(mask) : weight(mask) >= acceptWeight;
    }

    private void requireVoters(long mask) {
        int count = voters.size();
        check(mask >>> count == 0, "only members count: set %d of %d voters", mask, count);
    }

    private long weight(long mask) {
        long sum = 0;
        for (int i = 0; i < weights.length; i++) {
            if ((mask & 1L << i) != 0) {
                sum += weights[i];
            }
        }
        return sum;
    }

    private boolean hasRow(long mask) {
        long row = (1L << columns) - 1;
        for (int first = 0; first < voters.size(); first += columns) {
            if ((mask >>> first & row) == row) {
                return true;
            }
        }
        return false;
    }

    private boolean hasColumn(long mask) {
        for (int column = 0; column < columns; column++) {
            boolean complete = true;
            for (int i = column; i < voters.size(); i += columns) {
                complete &= (mask & 1L << i) != 0;
            }
            if (complete) {
                return true;
            }
        }
        return false;
    }

    List<NodeId> voters() {
        return voters;
    }

    /** The voters that are not in {@code mask}. */
    List<NodeId> missing(long mask) {
        List<NodeId> missing = new ArrayList<>();
        for (NodeId voter : voters) {
            if ((mask & bit(voter)) == 0) {
                missing.add(voter);
            }
        }
        return missing;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Quorums quorums && name.equals(quorums.name) && voters.equals(quorums.voters);
    }

    @Override
    public int hashCode() {
        return 31 * name.hashCode() + voters.hashCode();
    }

    /**
     * The specification in the notation of {@link QuorumRule}. There, {@code majority} always means more than half, so
     * a group in which half of the voters suffice to accept is described as {@code simple}.
     */
    String rule() {
        int count = voters.size();
        return name.equals(QuorumRule.MAJORITY) && isHalfEnough(count)
                ? "simple:" + (count / 2 + 1) + "," + count / 2
                : name;
    }

    /** The quorum specification as it was configured, such as {@code majority}. */
    String name() {
        return name;
    }
}
