package io.quorate.kv.etcd.snapshot;

import static io.quorate.kv.etcd.snapshot.BoltFormat.ELEMENT_BYTES;
import static io.quorate.kv.etcd.snapshot.BoltFormat.HEADER_BYTES;

import io.quorate.api.Bytes;
import io.quorate.kv.etcd.snapshot.BoltFormat.Meta;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes a database of bbolt from sorted entries, front to back, with one node of each level in memory. The first pages
 * describe the last ones. So write the contents once to nowhere for their {@link Meta}, and then again behind
 * {@link #writeMeta}.
 */
final class BoltWriter {

    /** A node of several pages wastes little of its last one. bbolt splits it at its first change. */
    private static final int PAGES_PER_NODE = 8;

    private static final int FREE_LIST_PAGE = BoltFormat.META_PAGES;

    /** bbolt stops at a branch with fewer children. */
    private static final int CHILDREN_MIN = 2;

    /** An element has a value if it is a leaf's, and else a child. */
    private record Element(Bytes key, Bytes value, long child) {

        int bytes() {
            return ELEMENT_BYTES + key.size() + value.size();
        }
    }

    private final OutputStream out;
    private final int pageBytes;
    private final Tree root = new Tree(BoltFormat.IS_BUCKET);
    private long pages = FREE_LIST_PAGE + 1;

    BoltWriter(OutputStream out, int pageBytes) {
        this.out = out;
        this.pageBytes = pageBytes;
    }

    /** Writes the pages that come before the contents. */
    static void writeMeta(Meta meta, OutputStream out) throws IOException {
        for (int page = 0; page < BoltFormat.META_PAGES; page++) {
            out.write(meta.encode(page));
        }
        ByteBuffer noFreePages = BoltFormat.allocate(meta.pageBytes());
        out.write(BoltFormat.putHeader(noFreePages, FREE_LIST_PAGE, BoltFormat.FREE_LIST, 0, 0)
                .array());
    }

    /** Adds the entries of a bucket. */
    interface Contents {
        void addTo(Tree bucket) throws IOException;
    }

    /** Writes a bucket, whose name must be above all earlier ones. */
    void addBucket(Bytes name, Contents contents) throws IOException {
        Tree bucket = new Tree(0);
        contents.addTo(bucket);
        root.add(
                name,
                Bytes.wrap(BoltFormat.allocate(BoltFormat.BUCKET_BYTES)
                        .putLong(bucket.finish())
                        .array()));
    }

    Meta finish() throws IOException {
        long rootPage = root.finish();
        return new Meta(pageBytes, rootPage, FREE_LIST_PAGE, pages, 1);
    }

    /** A B+ tree that grows from its leaves. */
    final class Tree {

        private final int flags;

        /** The elements that are not written yet, from the leaves up. */
        private final List<List<Element>> levels = new ArrayList<>(List.of(new ArrayList<>()));

        private final List<Integer> levelBytes = new ArrayList<>(List.of(HEADER_BYTES));
        private Bytes lastKey = Bytes.EMPTY;

        private Tree(int flags) {
            this.flags = flags;
        }

        /** Adds an entry, whose key must be above all earlier ones. */
        void add(Bytes key, Bytes value) throws IOException {
            if (key.compareTo(lastKey) <= 0) {
                throw new IllegalArgumentException("the key " + key + " is not above " + lastKey);
            }
            lastKey = key;
            add(0, new Element(key, value, 0));
        }

        /** A full node leaves enough elements behind for the level's last one. */
        private void add(int level, Element element) throws IOException {
            if (level == levels.size()) {
                levels.add(new ArrayList<>());
                levelBytes.add(HEADER_BYTES);
            }
            List<Element> waiting = levels.get(level);
            waiting.add(element);
            levelBytes.set(level, levelBytes.get(level) + element.bytes());
            int elementsMin = level == 0 ? 1 : CHILDREN_MIN;
            if (levelBytes.get(level) > PAGES_PER_NODE * pageBytes && waiting.size() >= 2 * elementsMin) {
                passUp(level, waiting.subList(0, waiting.size() - elementsMin));
                levelBytes.set(level, bytesOf(waiting));
            }
        }

        private void passUp(int level, List<Element> node) throws IOException {
            Element parent = new Element(node.get(0).key(), Bytes.EMPTY, write(level, node));
            node.clear();
            add(level + 1, parent);
        }

        /** Writes the rest, and returns the page of the root. */
        private long finish() throws IOException {
            int level = 0;
            for (; level < levels.size() - 1; level++) {
                passUp(level, levels.get(level));
            }
            return write(level, levels.get(level));
        }

        private long write(int level, List<Element> node) throws IOException {
            int length = (bytesOf(node) + pageBytes - 1) / pageBytes;
            byte[] all = new byte[length * pageBytes];
            ByteBuffer bytes = BoltFormat.view(all);
            BoltFormat.putHeader(
                    bytes, pages, level == 0 ? BoltFormat.LEAF : BoltFormat.BRANCH, node.size(), length - 1);
            int keyAt = HEADER_BYTES + node.size() * ELEMENT_BYTES;
            for (Element element : node) {
                int distance = keyAt - bytes.position();
                int keyBytes = element.key().size();
                if (level == 0) {
                    bytes.putInt(flags)
                            .putInt(distance)
                            .putInt(keyBytes)
                            .putInt(element.value().size());
                } else {
                    bytes.putInt(distance).putInt(keyBytes).putLong(element.child());
                }
                element.key().copyTo(all, keyAt);
                element.value().copyTo(all, keyAt + keyBytes);
                keyAt += keyBytes + element.value().size();
            }
            out.write(all);
            pages += length;
            return pages - length;
        }
    }

    private static int bytesOf(List<Element> node) {
        return HEADER_BYTES + node.stream().mapToInt(Element::bytes).sum();
    }
}
