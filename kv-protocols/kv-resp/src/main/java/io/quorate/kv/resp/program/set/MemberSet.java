package io.quorate.kv.resp.program.set;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.Entry;
import io.quorate.kv.resp.program.data.ScanPage;
import io.quorate.kv.resp.program.data.Tree;
import io.quorate.kv.resp.program.wire.Text;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * A set in a {@link Tree}. The key of a member's cell is {@link Entry#storageKey(Bytes)}, and its value is empty. So
 * all sets keep their members in the same order.
 */
public final class MemberSet {

    /** Redis keeps a set of up to this many integers sorted. */
    static final int SORTED_INTEGERS_MAX = 512;

    private final Tree tree;

    public MemberSet(Tree tree) {
        this.tree = tree;
    }

    public long size() {
        return tree.size();
    }

    public boolean isEmpty() {
        return tree.isEmpty();
    }

    public boolean contains(Bytes member) {
        return tree.get(Entry.storageKey(member)) != null;
    }

    /** Adds a member, and returns whether it is new. */
    public boolean add(Bytes member) {
        return tree.add(Entry.storageKey(member), Bytes.EMPTY);
    }

    /** Removes a member, and returns whether it existed. */
    boolean remove(Bytes member) {
        return tree.remove(Entry.storageKey(member)) != null;
    }

    Bytes at(long index) {
        return Entry.keyIn(tree.at(index).key());
    }

    Bytes removeAt(long index) {
        Bytes member = at(index);
        tree.removeRange(index, index + 1);
        return member;
    }

    public boolean hasOnlyIntegers() {
        long[] integers = {0};
        tree.forEach((key, value) -> Text.integer(Entry.keyIn(key)).isPresent() && ++integers[0] > 0);
        return integers[0] == size();
    }

    /** Visits the members until the visitor returns false. A small set of integers is visited in numeric order. */
    public void forEach(Predicate<Bytes> visitor) {
        Optional<List<Bytes>> integers = sortedIntegers();
        if (integers.isEmpty()) {
            tree.forEach((key, value) -> visitor.test(Entry.keyIn(key)));
            return;
        }
        for (Bytes member : integers.get()) {
            if (!visitor.test(member)) {
                return;
            }
        }
    }

    /** Visits the members in their stored order, without the first {@code skipped}, until the visitor returns false. */
    public void forEachFrom(long skipped, Predicate<Bytes> visitor) {
        tree.forEach(skipped, size(), false, (key, value) -> visitor.test(Entry.keyIn(key)));
    }

    void scan(ScanPage page) {
        sortedIntegers()
                .ifPresentOrElse(
                        members -> members.forEach(member -> page.add(member, null)),
                        () -> page.addFrom(tree, Bytes.EMPTY, value -> null));
    }

    private Optional<List<Bytes>> sortedIntegers() {
        if (size() > SORTED_INTEGERS_MAX) {
            return Optional.empty();
        }
        Map<Long, Bytes> integers = new TreeMap<>();
        tree.forEach((key, value) -> addIfInteger(integers, Entry.keyIn(key)));
        return integers.size() == size() ? Optional.of(List.copyOf(integers.values())) : Optional.empty();
    }

    /** Adds a member to the map if it is an integer, and returns whether it is one. */
    static boolean addIfInteger(Map<Long, Bytes> integers, Bytes member) {
        OptionalLong value = Text.integer(member);
        value.ifPresent(integer -> integers.put(integer, member));
        return value.isPresent();
    }
}
