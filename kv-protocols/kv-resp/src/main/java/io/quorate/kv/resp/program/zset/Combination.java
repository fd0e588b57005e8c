package io.quorate.kv.resp.program.zset;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.Budget;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The union, intersection or difference of {@link Operand}s, computed in memory. */
final class Combination {

    /** How the weighted scores of a member are combined: the option AGGREGATE. */
    enum Aggregate {
        SUM,
        MIN,
        MAX;

        /** Combines two scores. MIN and MAX ignore a next score that is NaN, and SUM turns NaN into 0. */
        double of(double sofar, double next) {
            return switch (this) {
                case SUM -> zeroIfNaN(sofar + next);
                case MIN -> next < sofar ? next : sofar;
                case MAX -> next > sofar ? next : sofar;
            };
        }
    }

    private static final int LOOKUP_STEPS = 64;

    private final Budget budget;
    private final Map<Bytes, Scored> members = new HashMap<>();
    private long memberBytes;

    private Combination(Budget budget) {
        this.budget = budget;
    }

    static List<Scored> union(Budget budget, List<Operand> operands, Aggregate aggregate) {
        Combination union = new Combination(budget);
        for (Operand operand : smallestFirst(operands)) {
            operand.visit(each -> {
                double score = zeroIfNaN(operand.weight() * each.score());
                Scored old = union.members.get(each.member());
                return union.put(
                        old == null
                                ? new Scored(each.member(), score)
                                : new Scored(old.member(), aggregate.of(old.score(), score)));
            });
        }
        return union.ranked();
    }

    static List<Scored> intersection(Budget budget, List<Operand> operands, Aggregate aggregate) {
        Combination intersection = new Combination(budget);
        visitIntersection(operands, aggregate, intersection::put);
        return intersection.ranked();
    }

    /** Visits the members that all operands have, until the visitor returns false. */
    static void visitIntersection(List<Operand> operands, Aggregate aggregate, Predicate<Scored> visitor) {
        List<Operand> sorted = smallestFirst(operands);
        Operand smallest = sorted.get(0);
        smallest.visit(each -> {
            double score = zeroIfNaN(smallest.weight() * each.score());
            for (Operand other : sorted.subList(1, sorted.size())) {
                OptionalDouble there = other.score(each.member());
                if (there.isEmpty()) {
                    return true;
                }
                score = aggregate.of(score, other.weight() * there.getAsDouble());
            }
            return visitor.test(new Scored(each.member(), score));
        });
    }

    /**
     * Computes the difference. The first operand's members are looked up in each large operand. Operands that are much
     * smaller than the first are scanned instead, so that many small operands do not multiply the work.
     */
    static List<Scored> difference(Budget budget, List<Operand> operands) {
        Operand first = operands.get(0);
        Map<Boolean, List<Operand>> byIsSmall =
                operands.stream().skip(1).collect(Collectors.partitioningBy(each -> each.size() < first.size() / 4));
        List<Operand> large = byIsSmall.getOrDefault(false, List.of());
        Combination difference = new Combination(budget);
        first.visit(each ->
                large.stream().anyMatch(other -> other.score(each.member()).isPresent()) || difference.put(each));
        for (Operand small : byIsSmall.getOrDefault(true, List.of())) {
            small.visit(each -> {
                difference.members.remove(each.member());
                return !difference.members.isEmpty();
            });
        }
        return difference.ranked();
    }

    /** Sorts the operands by size. Redis adds scores in this order, which affects the rounding of the sum. */
    private static List<Operand> smallestFirst(List<Operand> operands) {
        return operands.stream().sorted(Comparator.comparingLong(Operand::size)).toList();
    }

    private static double zeroIfNaN(double score) {
        return Double.isNaN(score) ? 0 : score;
    }

    /** Adds or replaces a member. Returns true, so that a visitor continues. */
    private boolean put(Scored scored) {
        budget.spend(LOOKUP_STEPS + (long) scored.member().size());
        if (members.put(scored.member(), scored) == null) {
            memberBytes += scored.member().size();
            budget.checkMemory(members.size(), memberBytes);
        }
        return true;
    }

    private List<Scored> ranked() {
        return SortedSet.ranked(budget, members.values());
    }
}
