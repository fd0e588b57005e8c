package io.quorate.kv.etcd.snapshot;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;

/**
 * The layout of a database of bbolt. It has pages of one size, and little-endian numbers.
 *
 * <ul>
 *   <li>Pages 0 and 1 each have a {@link Meta}; the one of the later transaction counts.
 *   <li>A node of a B+ tree takes one or more pages. Its header has the page's number, its kind, the number of its
 *       elements, and that of its further pages. A table of the elements follows, and then their keys and values
 *       without gaps.
 *   <li>An element of a branch has the distance to its key, the key's size, and the child's page. One of a leaf has
 *       flags, that distance, and the sizes of key and value.
 *   <li>A bucket is a tree, and a value in the root tree: the page of its root, and a counter. If that page is 0, the
 *       bucket's only leaf follows in the value.
 * </ul>
 */
final class BoltFormat {

    static final int HEADER_BYTES = 16;
    static final int ELEMENT_BYTES = 16;
    static final int BUCKET_BYTES = 16;
    static final int META_PAGES = 2;
    static final int KEY_BYTES_MAX = 32 << 10;

    /** The kinds of pages. */
    static final short BRANCH = 0x01;

    static final short LEAF = 0x02;
    static final short META = 0x04;
    static final short FREE_LIST = 0x10;

    /** The flag of a leaf's element whose value is a bucket. */
    static final int IS_BUCKET = 0x01;

    private BoltFormat() {}

    static ByteBuffer allocate(int bytes) {
        return view(new byte[bytes]);
    }

    static ByteBuffer view(byte[] bytes) {
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    static ByteBuffer putHeader(ByteBuffer out, long page, short kind, int elements, int furtherPages) {
        return out.putLong(page).putShort(kind).putShort((short) elements).putInt(furtherPages);
    }

    /**
     * The state of a database after a transaction.
     *
     * @param root the page of the root tree
     * @param freeList the page that lists the unused ones; -1 if there is none
     * @param pages the number of pages; the file may be longer
     */
    record Meta(int pageBytes, long root, long freeList, long pages, long transaction) {

        /** With the header of its page. */
        static final int BYTES = 80;

        static final int CHECKSUM_AT = BYTES - Long.BYTES;
        private static final int MAGIC = 0xED0CDAED;
        private static final int VERSION = 2;

        static boolean hasMagic(ByteBuffer page) {
            return page.getInt(HEADER_BYTES) == MAGIC;
        }

        /** Empty if it is damaged, or of another version. */
        static Optional<Meta> decode(ByteBuffer page) {
            if (!hasMagic(page) || page.getInt(20) != VERSION || page.getLong(CHECKSUM_AT) != checksum(page)) {
                return Optional.empty();
            }
            return Optional.of(
                    new Meta(page.getInt(24), page.getLong(32), page.getLong(48), page.getLong(56), page.getLong(64)));
        }

        byte[] encode(int page) {
            byte[] bytes = new byte[pageBytes];
            ByteBuffer out = putHeader(view(bytes), page, META, 0, 0);
            out.putInt(MAGIC)
                    .putInt(VERSION)
                    .putInt(pageBytes)
                    .putInt(0)
                    .putLong(root)
                    .putLong(0);
            out.putLong(freeList).putLong(pages).putLong(transaction);
            out.putLong(checksum(out));
            return bytes;
        }

        /** FNV-1a with 64 bits. */
        static long checksum(ByteBuffer page) {
            long hash = 0xCBF29CE484222325L;
            for (int at = HEADER_BYTES; at < CHECKSUM_AT; at++) {
                hash = (hash ^ Byte.toUnsignedInt(page.get(at))) * 0x100000001B3L;
            }
            return hash;
        }
    }
}
