package io.quorate.kv.resp.program.set;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.Budget;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.Tree;
import io.quorate.kv.resp.program.data.Type;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * A union, intersection or difference of sets. The result is not collected in memory: a visitor receives the tree keys
 * of its members, in ascending order.
 */
enum SetCombination {
    INTERSECTION {
        @Override
        void forEach(Budget budget, List<Tree> sets, Predicate<Bytes> visitor) {
            List<Tree> bySize =
                    sets.stream().sorted(Comparator.comparingLong(Tree::size)).toList();
            filterFirst(budget, bySize, true, visitor);
        }
    },

    UNION {
        @Override
        void forEach(Budget budget, List<Tree> sets, Predicate<Bytes> visitor) {
            Merge.forEach(budget, sets, (key, isInFirst, count) -> visitor.test(key));
        }
    },

    DIFFERENCE {
        @Override
        void forEach(Budget budget, List<Tree> sets, Predicate<Bytes> visitor) {
            filterFirst(budget, sets, false, visitor);
        }
    };

    /** Looking up one member costs about as much as reading this many members sequentially. */
    private static final int READS_OF_LOOKUP = 4;

    /** Visits the result for some keys, until the visitor returns false. */
    void forEach(Database db, List<Bytes> keys, Predicate<Bytes> visitor) {
        forEach(db.budget(), keys.stream().map(key -> db.tree(key, Type.SET)).toList(), visitor);
    }

    abstract void forEach(Budget budget, List<Tree> sets, Predicate<Bytes> visitor);

    /**
     * Visits the members of the first set that are in all other sets if {@code inOthers} is set, and otherwise those
     * that are in none. It looks each member up, unless merging all sets is cheaper.
     */
    private static void filterFirst(Budget budget, List<Tree> sets, boolean inOthers, Predicate<Bytes> visitor) {
        List<Tree> others = sets.subList(1, sets.size());
        long lookups = sets.get(0).size() * others.size();
        if (READS_OF_LOOKUP * lookups > others.stream().mapToLong(Tree::size).sum()) {
            int wanted = inOthers ? sets.size() : 1;
            Merge.forEach(budget, sets, (key, isInFirst, count) -> !isInFirst || count != wanted || visitor.test(key));
            return;
        }
        sets.get(0)
                .forEach((key, value) ->
                        others.stream().anyMatch(set -> (set.get(key) != null) != inOthers) || visitor.test(key));
    }
}
