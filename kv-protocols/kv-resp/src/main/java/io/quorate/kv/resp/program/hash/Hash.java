package io.quorate.kv.resp.program.hash;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.Entry;
import io.quorate.kv.resp.program.data.ScanPage;
import io.quorate.kv.resp.program.data.Tree;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A hash in a {@link Tree}. The key of a field's cell is {@link Entry#storageKey(Bytes)}, and its value is a sequence
 * number of four bytes followed by the field's value.
 *
 * <p>A hash is compact until it exceeds the default limits of a listpack in Redis. A compact hash returns its fields in
 * the order of insertion: it has one more cell, with an empty key, which holds the next sequence number.
 */
public final class Hash {

    private static final int COMPACT_FIELDS_MAX = 512;
    private static final int COMPACT_BYTES_MAX = 64;
    private static final Bytes HEADER = Bytes.EMPTY;
    private static final int NO_SEQUENCE = 0;
    private static final int FIRST_SEQUENCE = 1;

    /** A field with its value. */
    record Field(Bytes name, Bytes value) {}

    private final Tree tree;

    public Hash(Tree tree) {
        this.tree = tree;
    }

    public long size() {
        return tree.size() - (isCompact() ? 1 : 0);
    }

    public boolean isEmpty() {
        return tree.isEmpty();
    }

    /**
     * Whether Redis would store this hash as a listpack under the given limits: at most {@code fieldsMax} fields, and
     * no field or value longer than {@code bytesMax}. Redis never converts a hash back to a listpack, so a hash that
     * has once exceeded the default limits fits only if one of the given limits is above its default.
     */
    public boolean fits(long fieldsMax, long bytesMax) {
        boolean isRaised = fieldsMax > COMPACT_FIELDS_MAX || bytesMax > COMPACT_BYTES_MAX;
        boolean[] fits = {size() <= fieldsMax && (isRaised || isCompact())};
        if (fits[0]) {
            forEach((field, value) -> {
                fits[0] = Math.max(field.size(), value.size()) <= bytesMax;
                return fits[0];
            });
        }
        return fits[0];
    }

    private boolean isCompact() {
        return nextSequence() != NO_SEQUENCE;
    }

    public @Nullable Bytes get(Bytes field) {
        Bytes cell = tree.get(Entry.storageKey(field));
        return cell == null ? null : valueIn(cell);
    }

    /** Sets a field, and returns whether it is new. */
    public boolean put(Bytes field, Bytes value) {
        Bytes key = Entry.storageKey(field);
        int next = tree.isEmpty() ? FIRST_SEQUENCE : nextSequence();
        if (next == NO_SEQUENCE) {
            return tree.put(key, cell(NO_SEQUENCE, value)) == null;
        }
        Bytes old = tree.get(key);
        tree.put(key, cell(old == null ? next : sequenceIn(old), value));
        if (Math.max(field.size(), value.size()) > COMPACT_BYTES_MAX
                || tree.size() > COMPACT_FIELDS_MAX + 1
                || next == Integer.MAX_VALUE) {
            tree.remove(HEADER);
        } else if (old == null) {
            tree.put(HEADER, cell(next + 1, Bytes.EMPTY));
        }
        return old == null;
    }

    /** Removes a field, and returns whether it existed. */
    boolean remove(Bytes field) {
        boolean existed = tree.remove(Entry.storageKey(field)) != null;
        if (existed && tree.size() == 1) {
            tree.remove(HEADER);
        }
        return existed;
    }

    /**
     * The field at an index below {@link #size}. The index counts from the last cell, so that it never reaches the
     * header cell at the start.
     */
    Field fromEnd(long index) {
        Tree.Cell cell = tree.at(tree.size() - 1 - index);
        return new Field(Entry.keyIn(cell.key()), valueIn(cell.value()));
    }

    /** Visits the fields with their values, until the visitor returns false. */
    public void forEach(BiPredicate<Bytes, Bytes> visitor) {
        forEachFrom(0, visitor);
    }

    /** As {@link #forEach}, without the first {@code skipped} fields. */
    public void forEachFrom(long skipped, BiPredicate<Bytes, Bytes> visitor) {
        if (!isCompact()) {
            tree.forEach(skipped, tree.size(), false, (key, cell) -> visitor.test(Entry.keyIn(key), valueIn(cell)));
            return;
        }
        List<Tree.Cell> cells = new ArrayList<>();
        tree.forEach(1, tree.size(), false, (key, cell) -> cells.add(new Tree.Cell(key, cell)));
        cells.sort(Comparator.comparingInt(cell -> sequenceIn(cell.value())));
        for (Tree.Cell cell : cells.subList((int) skipped, cells.size())) {
            if (!visitor.test(Entry.keyIn(cell.key()), valueIn(cell.value()))) {
                return;
            }
        }
    }

    void scan(ScanPage page) {
        if (isCompact()) {
            forEach(page::add);
        } else {
            page.addFrom(tree, Bytes.EMPTY, Hash::valueIn);
        }
    }

    private int nextSequence() {
        Bytes header = tree.size() > COMPACT_FIELDS_MAX + 1 ? null : tree.get(HEADER);
        return header == null ? NO_SEQUENCE : sequenceIn(header);
    }

    private static Bytes cell(int sequence, Bytes value) {
        ByteBuffer out = ByteBuffer.allocate(Integer.BYTES + value.size()).putInt(sequence);
        value.copyTo(out);
        return Bytes.wrap(out.array());
    }

    private static int sequenceIn(Bytes cell) {
        return cell.asByteBuffer().getInt();
    }

    private static Bytes valueIn(Bytes cell) {
        return cell.slice(Integer.BYTES, cell.size());
    }
}
