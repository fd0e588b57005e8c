package io.quorate.kv.resp.program.sort;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.Budget;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.Entry;
import io.quorate.kv.resp.program.data.Ranking;
import io.quorate.kv.resp.program.data.Tree;
import io.quorate.kv.resp.program.data.Type;
import io.quorate.kv.resp.program.set.MemberSet;
import io.quorate.kv.resp.program.wire.Doubles;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;
import io.quorate.kv.resp.program.zset.Ranks;
import io.quorate.kv.resp.program.zset.SortedSet;
import java.util.Comparator;
import java.util.OptionalDouble;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Puts the elements of one collection in the order that {@link SortOptions} ask for. */
final class Sort {

    /** An element with its sort key: a number, or a byte string that is null if the BY key is missing. */
    private record Weighted(
            Bytes element, double number, @Nullable Bytes bytes) {

        long size() {
            return (long) element.size() + (bytes == null ? 0 : bytes.size());
        }
    }

    private static final Comparator<Weighted> BY_NUMBER =
            Comparator.comparingDouble(Weighted::number).thenComparing(Weighted::element);
    private static final Comparator<Weighted> BY_BYTES = (one, other) -> one.bytes() == null || other.bytes() == null
            ? Boolean.compare(one.bytes() != null, other.bytes() != null)
            : one.bytes().compareTo(other.bytes());

    private final Database db;
    private final SortOptions options;
    private final Type type;
    private final Tree tree;
    private final long size;

    /** The range of the sorted result that LIMIT selects. */
    private final Ranks selected;

    /** Opens a key, which may be absent. Throws WRONGTYPE unless it is a list, a set or a sorted set. */
    Sort(Database db, Bytes key, SortOptions options) {
        Entry entry = db.get(key);
        this.db = db;
        this.options = options;
        this.type = entry != null && (entry.type() == Type.SET || entry.type() == Type.ZSET) ? entry.type() : Type.LIST;
        this.tree = db.tree(key, type);
        this.size = type == Type.ZSET ? new SortedSet(tree).size() : tree.size();
        this.selected = new Ranks(0, size).limit(options.offset, options.count, false);
    }

    /** The number of elements that {@link #forEach} visits. */
    long size() {
        return selected.size();
    }

    /** Visits the selected elements in order. Any error is thrown before the first element is visited. */
    void forEach(Consumer<Bytes> action) {
        // A set is sorted even if BY asks to skip sorting: it has no order of its own to keep, and
        // scripts need a deterministic one.
        if (options.keepsOrder && type != Type.SET) {
            visit(
                    new Ranks(0, size).limit(selected.from(), selected.size(), options.isDescending),
                    options.isDescending,
                    action);
            return;
        }
        Comparator<Weighted> order = comparesBytes() ? BY_BYTES : BY_NUMBER;
        Ranking<Weighted> ranking = new Ranking<>(
                db.budget(), options.isDescending ? order.reversed() : order, Weighted::size, selected.to());
        visit(new Ranks(0, size), false, element -> ranking.add(weigh(element)));
        ranking.sorted().stream().skip(selected.from()).map(Weighted::element).forEach(action);
    }

    private boolean comparesBytes() {
        return options.comparesBytes || options.keepsOrder;
    }

    private void visit(Ranks ranks, boolean backward, Consumer<Bytes> action) {
        Predicate<Bytes> visitor = element -> {
            action.accept(element);
            return true;
        };
        switch (type) {
            case ZSET -> new SortedSet(tree).visit(ranks, backward, each -> visitor.test(each.member()));
            case SET -> new MemberSet(tree).forEach(visitor);
            default -> tree.forEach(ranks.from(), ranks.to(), backward, (key, value) -> visitor.test(value));
        }
    }

    private Weighted weigh(Bytes element) {
        Bytes weight = options.by == null || options.keepsOrder ? element : options.by.lookUp(db, element);
        if (weight == null || comparesBytes()) {
            return new Weighted(element, 0, weight);
        }
        db.budget().spend(Budget.KEY_STEPS + 8L * weight.size());
        // Adding 0 makes -0 equal to 0.
        return new Weighted(element, number(weight) + 0.0, null);
    }

    private static double number(Bytes weight) {
        OptionalDouble number = Doubles.parseLeniently(weight);
        if (number.isEmpty() || !isInRange(weight, Math.abs(number.getAsDouble()))) {
            throw new RespError("ERR One or more scores can't be converted into double");
        }
        return number.getAsDouble();
    }

    /**
     * Whether a weight fits into a double without overflow or underflow. SORT needs this extra check, since
     * {@link Doubles#parseLeniently} accepts such numbers.
     */
    private static boolean isInRange(Bytes weight, double magnitude) {
        if (magnitude != 0 && Double.isFinite(magnitude)) {
            return magnitude >= Double.MIN_NORMAL;
        }
        String text = Text.of(weight).trim();
        return text.isEmpty() || Doubles.parse(Text.bytes(text)).isPresent();
    }
}
