package io.quorate.kv.resp.program.data;

import io.quorate.api.Bytes;
import io.quorate.kv.program.Invariant;
import java.nio.ByteBuffer;
import java.util.Objects;

/**
 * The bytes of a long string, as a {@link Tree}. A cell is an extent: its key is its offset (4 bytes), and its value
 * has the bytes from there on. Bytes that no extent has are zero.
 *
 * <p>Invariants: extents do not overlap, each begins at a multiple of {@link #BLOCK_BYTES}, and the last ends where the
 * string does. Bytes that are appended in bulk get large extents, which are cheap to read whole. The first write into a
 * large extent splits it into blocks, which are cheap to write again.
 */
record Extents(Tree tree) {

    static final int LARGE_BYTES = 64 << 10;
    private static final int BLOCK_BYTES = 1 << 10;

    int size() {
        Tree.Cell last = tree.floor(key(Integer.MAX_VALUE));
        return last == null ? 0 : end(last);
    }

    /** Reads a range, which may reach beyond the end. */
    Bytes read(int from, int to) {
        byte[] range = new byte[to - from];
        Tree.Cell first = tree.floor(key(from));
        if (first == null || copy(first, from, range)) {
            tree.forEach(
                    tree.rank(key(from + 1)),
                    tree.size(),
                    false,
                    (key, value) -> copy(new Tree.Cell(key, value), from, range));
        }
        return Bytes.wrap(range);
    }

    /** Copies what an extent has of a range, and returns whether the range goes on after it. */
    private static boolean copy(Tree.Cell extent, int from, byte[] range) {
        int start = start(extent);
        int first = Math.max(start, from);
        int end = Math.min(end(extent), from + range.length);
        if (first < end) {
            extent.value().slice(first - start, end - start).copyTo(range, first - from);
        }
        return end < from + range.length;
    }

    void write(int offset, Bytes patch) {
        for (int done = 0; done < patch.size(); ) {
            done += writeStart(offset + done, patch.slice(done, patch.size()));
        }
    }

    /** Writes the start of a patch into one extent, and returns how many bytes that has taken. */
    private int writeStart(int offset, Bytes patch) {
        int block = offset & -BLOCK_BYTES;
        Tree.Cell before = tree.floor(key(block));
        Bytes old = before != null && end(before) > block ? before.value() : Bytes.EMPTY;
        Invariant.check(
                before == null || start(before) % BLOCK_BYTES == 0, "an extent begins within a block", offset, block);
        if (before != null && old.size() > BLOCK_BYTES) {
            split(start(before));
            return 0;
        }
        boolean isBulk = offset == block && patch.size() > BLOCK_BYTES && offset >= size();
        Bytes part = patch.slice(0, Math.min(patch.size(), isBulk ? LARGE_BYTES : block + BLOCK_BYTES - offset));
        if (offset == block && part.size() >= old.size()) {
            tree.put(key(block), part);
        } else if (offset + part.size() <= block + old.size()) {
            tree.overwrite(key(block), offset - block, part);
        } else {
            byte[] longer = new byte[offset + part.size() - block];
            old.copyTo(longer, 0);
            part.copyTo(longer, offset - block);
            tree.put(key(block), Bytes.wrap(longer));
        }
        return part.size();
    }

    private void split(int start) {
        Bytes large = Objects.requireNonNull(tree.get(key(start)));
        for (int at = 0; at < large.size(); at += BLOCK_BYTES) {
            tree.put(key(start + at), large.slice(at, Math.min(large.size(), at + BLOCK_BYTES)));
        }
    }

    private static int start(Tree.Cell extent) {
        return extent.key().asByteBuffer().getInt();
    }

    private static int end(Tree.Cell extent) {
        return start(extent) + extent.value().size();
    }

    private static Bytes key(int offset) {
        return Bytes.wrap(ByteBuffer.allocate(Integer.BYTES).putInt(offset).array());
    }
}
