package io.quorate.support;

import io.quorate.api.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Which sets of voters can elect a leader, and which can decide its proposals. Engines implement their own quorums;
 * this class is for tools that assess the health of a group.
 *
 * <p>The notation:
 *
 * <ul>
 *   <li>{@code majority}: more than half of the voters
 *   <li>{@code simple:e,d}: any e to elect, any d to decide
 *   <li>{@code grid:RxC}: the voters in R rows of C; a complete row to elect, a complete column to decide
 *   <li>{@code weighted:id=w,…}: more than half of the weight to elect, at least half to decide; voters that are not
 *       named have no weight
 * </ul>
 */
public final class QuorumRule {

    /** The notation for majority quorums. */
    public static final String MAJORITY = "majority";

    private static final Pattern SIMPLE = Pattern.compile("simple:(\\d{1,3}),(\\d{1,3})");
    private static final Pattern GRID = Pattern.compile("grid:(\\d{1,2})x(\\d{1,2})");
    private static final String WEIGHTED = "weighted:";
    private static final Pattern WEIGHT = Pattern.compile("(\\d{1,5})=(\\d{1,4})");

    /**
     * A visitor for a parsed rule, with one method for each kind of rule.
     *
     * @param <T> the result of the interpretation
     */
    public interface Meaning<T> {

        /** More than half of the voters. */
        T majority();

        /** Any {@code elect} voters to elect, any {@code decide} to decide. */
        T simple(int elect, int decide);

        /** The voters in rows: a complete row to elect, a complete column to decide. */
        T grid(int rows, int columns);

        /** More than half of the weight to elect, at least half to decide. */
        T weighted(Map<NodeId, Integer> weights);
    }

    private final List<NodeId> voters;
    private final Map<NodeId, Integer> weights;
    private final int elect;
    private final int decide;

    /** The length of a row of the grid; 0 for all other rules, which use weights. */
    private final int columns;

    private QuorumRule(List<NodeId> voters, Map<NodeId, Integer> weights, int elect, int decide, int columns) {
        this.voters = List.copyOf(voters);
        this.weights = weights;
        this.elect = elect;
        this.decide = decide;
        this.columns = columns;
    }

    /**
     * Parses a rule, and calls the matching method of {@code meaning}.
     *
     * @throws IllegalArgumentException if the text is not a rule
     */
    public static <T> T read(String words, Meaning<T> meaning) {
        if (words.equals(MAJORITY)) {
            return meaning.majority();
        }
        Matcher simple = SIMPLE.matcher(words);
        if (simple.matches()) {
            return meaning.simple(number(simple, 1), number(simple, 2));
        }
        Matcher grid = GRID.matcher(words);
        if (grid.matches()) {
            return meaning.grid(number(grid, 1), number(grid, 2));
        }
        if (words.startsWith(WEIGHTED)) {
            return meaning.weighted(weights(words));
        }
        throw new IllegalArgumentException(
                "quorum '" + words + "' is none of majority, simple:p,a, grid:RxC and weighted:id=w,...");
    }

    private static Map<NodeId, Integer> weights(String words) {
        Map<NodeId, Integer> weights = new HashMap<>();
        for (String part : words.substring(WEIGHTED.length()).split(",", -1)) {
            Matcher weight = WEIGHT.matcher(part.strip());
            if (!weight.matches()) {
                throw new IllegalArgumentException("quorum '" + words + "': '" + part + "'");
            }
            weights.put(NodeId.parse(weight.group(1)), number(weight, 2));
        }
        return weights;
    }

    private static int number(Matcher words, int group) {
        return Integer.parseInt(words.group(group));
    }

    /**
     * Parses a rule, and applies it to the given voters.
     *
     * @param voters in order of their ids
     * @return empty if the text is not a rule, or the rule does not fit the number of voters
     */
    public static Optional<QuorumRule> find(String words, List<NodeId> voters) {
        try {
            return read(words, new ForVoters(voters));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Builds the rule for the given voters. */
    private record ForVoters(List<NodeId> voters) implements Meaning<Optional<QuorumRule>> {

        @Override
        public Optional<QuorumRule> majority() {
            int most = voters.size() / 2 + 1;
            return simple(most, most);
        }

        @Override
        public Optional<QuorumRule> simple(int elect, int decide) {
            Map<NodeId, Integer> ones = new HashMap<>();
            voters.forEach(voter -> ones.put(voter, 1));
            return Optional.of(new QuorumRule(voters, ones, elect, decide, 0));
        }

        @Override
        public Optional<QuorumRule> grid(int rows, int columns) {
            return columns > 0 && rows * columns == voters.size()
                    ? Optional.of(new QuorumRule(voters, Map.of(), 0, 0, columns))
                    : Optional.empty();
        }

        @Override
        public Optional<QuorumRule> weighted(Map<NodeId, Integer> weights) {
            int total = weights.values().stream().mapToInt(Integer::intValue).sum();
            return Optional.of(new QuorumRule(voters, weights, total / 2 + 1, total - total / 2, 0));
        }
    }

    /** Whether these nodes can elect a leader. */
    public boolean canElect(Set<NodeId> up) {
        return columns > 0 ? fullRows(up) > 0 : weight(up) >= elect;
    }

    /** Whether these nodes, a leader among them, can decide. */
    public boolean canDecide(Set<NodeId> up) {
        return columns > 0 ? fullColumns(up) > 0 : weight(up) >= decide;
    }

    /**
     * How many of these nodes can fail, in the worst case, while the rest can still elect a leader and decide. Returns
     * 0 if they are already too few.
     */
    public int bearableLosses(Set<NodeId> up) {
        if (columns > 0) {
            return Math.max(0, Math.min(fullRows(up), fullColumns(up)) - 1);
        }
        int left = weight(up);
        int losses = 0;
        for (int heaviest : heaviestFirst(up)) {
            left -= heaviest;
            if (left < Math.max(elect, decide)) {
                break;
            }
            losses++;
        }
        return losses;
    }

    private int[] heaviestFirst(Set<NodeId> up) {
        return voters.stream()
                .filter(up::contains)
                .mapToInt(voter -> -weights.getOrDefault(voter, 0))
                .sorted()
                .map(negative -> -negative)
                .toArray();
    }

    private int weight(Set<NodeId> up) {
        int sum = 0;
        for (NodeId voter : voters) {
            sum += up.contains(voter) ? weights.getOrDefault(voter, 0) : 0;
        }
        return sum;
    }

    private int fullRows(Set<NodeId> up) {
        int full = 0;
        for (int first = 0; first < voters.size(); first += columns) {
            full += up.containsAll(voters.subList(first, first + columns)) ? 1 : 0;
        }
        return full;
    }

    private int fullColumns(Set<NodeId> up) {
        int full = 0;
        for (int column = 0; column < columns; column++) {
            boolean complete = true;
            for (int i = column; i < voters.size(); i += columns) {
                complete &= up.contains(voters.get(i));
            }
            full += complete ? 1 : 0;
        }
        return full;
    }

    /** As {@link #find}, but a majority of the voters if the rule is unknown. There must be a voter. */
    public static QuorumRule orMajority(String words, List<NodeId> voters) {
        return find(words, voters).or(() -> find(MAJORITY, voters)).orElseThrow();
    }
}
