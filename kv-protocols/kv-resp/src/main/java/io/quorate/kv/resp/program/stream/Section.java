package io.quorate.kv.resp.program.stream;

import io.quorate.api.Bytes;
import io.quorate.kv.program.Scan;
import io.quorate.kv.resp.program.data.Tree;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The cells of a tree whose keys begin with a prefix. The methods take and return keys without that prefix. */
record Section(Tree tree, Bytes prefix) {

    private static final Bytes ZERO = Bytes.wrap(new byte[1]);

    /** The tree indexes from {@code from} (inclusive) to {@code to} (exclusive). */
    record Range(long from, long to) {

        long size() {
            return Math.max(0, to - from);
        }

        Range first(long count) {
            return new Range(from, from + Math.min(count, size()));
        }

        Range skip(long count) {
            return new Range(from + count, to);
        }

        Range last(long count) {
            return new Range(to - Math.min(count, size()), to);
        }
    }

    Section within(char letter) {
        return new Section(tree, prefix.concat(Bytes.wrap(new byte[] {(byte) letter})));
    }

    /**
     * The subsection for a name. The name is prefixed with its length, so that no subsection's prefix is a prefix of
     * another's.
     */
    Section within(Bytes name) {
        ByteBuffer out = ByteBuffer.allocate(prefix.size() + Integer.BYTES + name.size());
        prefix.copyTo(out);
        name.copyTo(out.putInt(name.size()));
        return new Section(tree, Bytes.wrap(out.array()));
    }

    @Nullable
    Bytes get(Bytes key) {
        return tree.get(prefix.concat(key));
    }

    /** Sets a key, and returns its old value or null. */
    @Nullable
    Bytes put(Bytes key, Bytes value) {
        return tree.put(prefix.concat(key), value);
    }

    /** Removes a key, and returns its old value or null. */
    @Nullable
    Bytes remove(Bytes key) {
        return tree.remove(prefix.concat(key));
    }

    void remove(Range range) {
        tree.removeRange(range.from(), range.from() + range.size());
    }

    Range all() {
        Bytes end = Scan.prefix(prefix).end().orElseThrow();
        return new Range(tree.rank(prefix), tree.rank(end));
    }

    /** The cells from one id up to another, both included. */
    Range between(StreamId first, StreamId last) {
        return new Range(tree.rank(prefix.concat(first.encode())), indexAfter(last));
    }

    Range after(StreamId id) {
        return new Range(indexAfter(id), indexAfter(StreamId.MAX));
    }

    private long indexAfter(StreamId id) {
        return tree.rank(prefix.concat(id.encode()).concat(ZERO));
    }

    /** Visits cells in order. The visitor must not change the tree. */
    void forEach(Range range, Tree.Visitor visitor) {
        tree.forEach(
                range.from(),
                range.to(),
                false,
                (key, value) -> visitor.cell(key.slice(prefix.size(), key.size()), value));
    }

    /** The key of the cell that has {@code rank} cells of this section before it. */
    Bytes keyOfRank(long rank) {
        Bytes key = tree.at(tree.rank(prefix) + rank).key();
        return key.slice(prefix.size(), key.size());
    }

    /** The id at the end of the key at this tree index. */
    StreamId idAt(long index) {
        return StreamId.atEndOf(tree.at(index).key());
    }
}
