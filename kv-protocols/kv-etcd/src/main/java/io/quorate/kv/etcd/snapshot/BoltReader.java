package io.quorate.kv.etcd.snapshot;

import static io.quorate.kv.etcd.snapshot.BadSnapshotException.cut;
import static io.quorate.kv.etcd.snapshot.BadSnapshotException.damaged;
import static io.quorate.kv.etcd.snapshot.BadSnapshotException.foreign;
import static io.quorate.kv.etcd.snapshot.BoltFormat.ELEMENT_BYTES;
import static io.quorate.kv.etcd.snapshot.BoltFormat.HEADER_BYTES;

import io.quorate.api.Bytes;
import io.quorate.kv.etcd.snapshot.BoltFormat.Meta;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Reads the buckets of a database of bbolt, with one entry in memory at a time. Pages have no checksums, so it checks
 * all that their structure allows.
 */
final class BoltReader {

    private static final int PAGE_BYTES_MIN = 512;
    private static final int PAGE_BYTES_MAX = 1 << 20;
    private static final int VALUE_BYTES_MAX = 64 << 20;
    private static final int DEPTH_MAX = 32;

    /** Receives the entries of a bucket, in the order of their keys. */
    interface Visitor {
        void visit(Bytes key, Bytes value) throws IOException;
    }

    private interface Leaves {
        void visit(Bytes key, boolean isBucket, Extent value) throws IOException;
    }

    /** A part of the file. */
    private record Extent(long start, long bytes) {}

    private final FileChannel file;
    private final Meta meta;
    private final Map<Bytes, Extent> buckets = new HashMap<>();

    /** @param names the buckets that may be read */
    BoltReader(FileChannel file, Set<Bytes> names) throws IOException {
        this.file = file;
        this.meta = newestMeta(file);
        if (meta.pages() < 0 || meta.pages() > Math.min(Integer.MAX_VALUE, file.size() / meta.pageBytes())) {
            throw cut("it has %d bytes, but should have %s pages of %d"
                    .formatted(file.size(), Long.toUnsignedString(meta.pages()), meta.pageBytes()));
        }
        Leaves collector = (name, isBucket, value) -> {
            if (!isBucket || value.bytes() < BoltFormat.BUCKET_BYTES) {
                throw damaged("its list of buckets has something else at byte " + value.start());
            }
            if (names.contains(name)) {
                buckets.put(name, value);
            }
        };
        new Walk(collector).page(meta.root(), 0);
    }

    /** Both must be whole: falling back on the older one would lose writes unnoticed. */
    private static Meta newestMeta(FileChannel file) throws IOException {
        if (file.size() < Meta.BYTES || !Meta.hasMagic(read(file, 0, Meta.BYTES))) {
            throw foreign(file.size() == 0 ? "it is empty" : "it does not begin as a database of bbolt");
        }
        Meta first = metaAt(file, 0);
        Meta second = metaAt(file, first.pageBytes());
        if (first.pageBytes() != second.pageBytes()) {
            throw damaged("its headers name different sizes of pages");
        }
        return second.transaction() > first.transaction() ? second : first;
    }

    private static Meta metaAt(FileChannel file, long position) throws IOException {
        return Meta.decode(read(file, position, Meta.BYTES))
                .filter(meta -> meta.pageBytes() >= PAGE_BYTES_MIN && meta.pageBytes() <= PAGE_BYTES_MAX)
                .orElseThrow(() -> damaged("its header at byte " + position + " is invalid"));
    }

    /** Whether a transaction has ended since the file was opened. */
    boolean hasChanged() throws IOException {
        return !newestMeta(file).equals(meta);
    }

    boolean has(Bytes bucket) {
        return buckets.containsKey(bucket);
    }

    /** A bucket that does not exist counts as empty. */
    void forEach(Bytes bucket, Visitor visitor) throws IOException {
        Extent stored = buckets.get(bucket);
        if (stored == null) {
            return;
        }
        Walk walk = new Walk((key, isBucket, value) -> {
            if (isBucket || value.bytes() > VALUE_BYTES_MAX) {
                throw damaged("the value at byte " + value.start() + " is none of etcd's");
            }
            visitor.visit(key, bytesOf(value));
        });
        long root = read(file, stored.start(), Long.BYTES).getLong(0);
        if (root != 0) {
            walk.page(root, 0);
        } else {
            Extent leaf =
                    new Extent(stored.start() + BoltFormat.BUCKET_BYTES, stored.bytes() - BoltFormat.BUCKET_BYTES);
            walk.node(leaf, read(file, leaf.start(), HEADER_BYTES), 0);
        }
    }

    private Bytes bytesOf(Extent part) throws IOException {
        return Bytes.wrap(read(file, part.start(), (int) part.bytes()).array());
    }

    static ByteBuffer read(FileChannel file, long position, int bytes) throws IOException {
        ByteBuffer buffer = BoltFormat.allocate(bytes);
        while (buffer.hasRemaining()) {
            if (file.read(buffer, position + buffer.position()) < 0) {
                throw cut("it ends before byte " + (position + bytes));
            }
        }
        return buffer.flip();
    }

    /** One pass over a tree. It takes no page twice, so it ends whatever the file says. */
    private final class Walk {

        private final Leaves leaves;
        private final BitSet taken = new BitSet();
        private Bytes lastKey = Bytes.EMPTY;

        Walk(Leaves leaves) {
            this.leaves = leaves;
        }

        void page(long number, int depth) throws IOException {
            if (number < BoltFormat.META_PAGES || number >= meta.pages() || depth > DEPTH_MAX) {
                throw damaged("a tree leads to page " + Long.toUnsignedString(number));
            }
            long start = number * meta.pageBytes();
            ByteBuffer header = read(file, start, HEADER_BYTES);
            long end = number + 1 + Integer.toUnsignedLong(header.getInt(12));
            if (header.getLong(0) != number || end > meta.pages()) {
                throw damaged("page " + number + " has a wrong header");
            }
            for (int page = (int) number; page < end; page++) {
                if (taken.get(page)) {
                    throw damaged("page " + page + " is used twice");
                }
                taken.set(page);
            }
            node(new Extent(start, (end - number) * meta.pageBytes()), header, depth);
        }

        void node(Extent node, ByteBuffer header, int depth) throws IOException {
            boolean isLeaf = header.getShort(8) == BoltFormat.LEAF;
            int elements = Short.toUnsignedInt(header.getShort(10));
            long used = HEADER_BYTES + (long) elements * ELEMENT_BYTES;
            require(isLeaf || header.getShort(8) == BoltFormat.BRANCH, node);
            require(used <= node.bytes() && (elements > 0 || (isLeaf && depth == 0)), node);
            ByteBuffer table = read(file, node.start(), (int) used).position(HEADER_BYTES);
            while (table.hasRemaining()) {
                int at = table.position();
                int flags = isLeaf ? table.getInt() : 0;
                require(at + Integer.toUnsignedLong(table.getInt()) == used, node);
                Extent key = new Extent(node.start() + used, Integer.toUnsignedLong(table.getInt()));
                long valueBytes = isLeaf ? Integer.toUnsignedLong(table.getInt()) : 0;
                used += key.bytes() + valueBytes;
                require(used <= node.bytes() && key.bytes() <= BoltFormat.KEY_BYTES_MAX, node);
                if (isLeaf) {
                    Bytes next = bytesOf(key);
                    require(next.compareTo(lastKey) > 0, node);
                    lastKey = next;
                    leaves.visit(next, flags != 0, new Extent(key.start() + key.bytes(), valueBytes));
                } else {
                    page(table.getLong(), depth + 1);
                }
            }
        }

        private void require(boolean holds, Extent node) throws BadSnapshotException {
            if (!holds) {
                throw damaged("page " + node.start() / meta.pageBytes() + " has invalid contents");
            }
        }
    }
}
