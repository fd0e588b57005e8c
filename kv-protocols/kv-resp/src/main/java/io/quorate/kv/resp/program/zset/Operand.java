package io.quorate.kv.resp.program.zset;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.Entry;
import io.quorate.kv.resp.program.data.Tree;
import io.quorate.kv.resp.program.data.Type;
import io.quorate.kv.resp.program.set.MemberSet;
import java.util.OptionalDouble;
import java.util.function.Predicate;

/** An input of a union, intersection or difference: a sorted set, or a set with scores of 1. */
record Operand(Tree tree, boolean isSorted, double weight) {

    /** Opens a key, which may be absent. Throws WRONGTYPE unless it is a set or a sorted set. */
    static Operand of(Database db, Bytes key) {
        Entry entry = db.get(key);
        boolean isSorted = entry == null || entry.type() != Type.SET;
        return new Operand(db.tree(key, isSorted ? Type.ZSET : Type.SET), isSorted, 1);
    }

    Operand weighted(double newWeight) {
        return new Operand(tree, isSorted, newWeight);
    }

    long size() {
        return isSorted ? new SortedSet(tree).size() : new MemberSet(tree).size();
    }

    /** The score of a member, without the weight. */
    OptionalDouble score(Bytes member) {
        if (isSorted) {
            return new SortedSet(tree).score(member);
        }
        return new MemberSet(tree).contains(member) ? OptionalDouble.of(1) : OptionalDouble.empty();
    }

    /**
     * Visits the members until the visitor returns false. All large operands are in hash order, so looking these
     * members up in another operand reads each of its pages only once.
     */
    void visit(Predicate<Scored> visitor) {
        if (isSorted) {
            new SortedSet(tree).visitByHash(visitor);
        } else {
            new MemberSet(tree).forEach(member -> visitor.test(new Scored(member, 1)));
        }
    }
}
