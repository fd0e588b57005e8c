package io.quorate.kv.resp.program.data;

import io.quorate.api.Bytes;
import io.quorate.kv.program.Invariant;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The elements of one collection: a B+ tree of cells, in which each inner cell counts the cells below it. So finding a
 * cell by its key or by its index, and finding the index of a key, each read one page of every level. No operation
 * scans the store, so deleted cells cost nothing later.
 *
 * <p>A tree is either sorted by its keys, as unsigned bytes, or a list, in which all keys are empty. Every operation is
 * charged to the {@link Budget}.
 */
public final class Tree {

    /** The id of a tree that consists only of its root page. */
    static final long NO_ID = 0;

    private static final int TRAILER_BYTES = 2 * Long.BYTES;
    private static final int LEVEL_STEPS = 96;
    private static final int CELL_STEPS = 32;

    /** Receives cells, and returns whether to continue. It must not change the tree. */
    public interface Visitor {
        boolean cell(Bytes key, Bytes value);
    }

    public record Cell(Bytes key, Bytes value) {}

    /** The position of a cell, or where a new cell would be inserted, with the path from the root to its page. */
    private record Place(@Nullable Place parent, Page page, int cell) {

        long index() {
            return page.countBefore(cell) + (parent == null ? 0 : parent.index());
        }

        boolean has(Bytes key) {
            return cell < page.cells() && page.compareKey(cell, key) == 0;
        }
    }

    private final PageCache pages;
    private Page root;
    private long id;
    private long lastPageNumber;
    private long size;
    private long sizeBefore;
    private boolean isChanged;

    /** Creates an empty tree. */
    Tree(PageCache pages) {
        this.pages = pages;
        this.root = Page.empty(true);
    }

    /**
     * Opens a tree from its stored root. If the root is an inner page, it is followed by the tree's id and its last
     * page number.
     */
    Tree(PageCache pages, Bytes stored) {
        this.pages = pages;
        this.id = idIn(stored);
        this.root = Page.decode(id == NO_ID ? stored : stored.slice(0, stored.size() - TRAILER_BYTES));
        this.lastPageNumber = id == NO_ID ? 0 : stored.getLong(stored.size() - Long.BYTES);
        this.size = root.total();
        this.sizeBefore = size;
    }

    static long idIn(Bytes stored) {
        return Page.isLeaf(stored) ? NO_ID : stored.getLong(stored.size() - TRAILER_BYTES);
    }

    /** Returns the root to store if the tree has changed since the last call; otherwise null. */
    @Nullable
    Bytes takeChangedRoot() {
        if (!isChanged) {
            return null;
        }
        isChanged = false;
        return root.isLeaf()
                ? root.encode()
                : root.encode(Bytes.wrap(ByteBuffer.allocate(TRAILER_BYTES)
                        .putLong(id)
                        .putLong(lastPageNumber)
                        .array()));
    }

    /** How many fewer cells it has than at the last call, or when it was opened. */
    long takeLoss() {
        long loss = Math.max(0, sizeBefore - size);
        sizeBefore = size;
        return loss;
    }

    public long size() {
        return size;
    }

    public boolean isEmpty() {
        return size == 0;
    }

    /** The value of a key; null if there is none. */
    public @Nullable Bytes get(Bytes key) {
        Place place = find(key);
        return place.has(key) ? charged(place.page().value(place.cell())) : null;
    }

    /** The number of cells with a smaller key. */
    public long rank(Bytes key) {
        return find(key).index();
    }

    /** The cell at an index from 0. */
    public Cell at(long index) {
        Place place = find(Objects.checkIndex(index, size));
        return new Cell(
                charged(place.page().key(place.cell())), charged(place.page().value(place.cell())));
    }

    /**
     * The last cell whose key is not greater than a key; null if there is none. Its value is neither copied nor
     * charged, and is valid only until the tree changes.
     */
    @Nullable
    Cell floor(Bytes key) {
        Place place = find(key);
        if (!place.has(key)) {
            if (place.cell() == 0 && place.index() == 0) {
                return null;
            }
            place = place.cell() == 0
                    ? find(place.index() - 1)
                    : new Place(place.parent(), place.page(), place.cell() - 1);
        }
        return new Cell(place.page().key(place.cell()), place.page().sharedValue(place.cell()));
    }

    /** Replaces a part of the value of a key that exists. */
    void overwrite(Bytes key, int offset, Bytes patch) {
        Place place = find(key);
        pages.budget().spend((long) CELL_STEPS + patch.size());
        place.page().overwrite(place.cell(), offset, patch);
        rebalance(place, 0, 0);
    }

    /** Sets a key, and returns its old value or null. */
    public @Nullable Bytes put(Bytes key, Bytes value) {
        Place place = find(key);
        Bytes old = place.has(key) ? charged(place.page().value(place.cell())) : null;
        if (old != null && value.equals(old)) {
            isChanged = true;
        } else {
            replace(place, old == null ? 0 : 1, key, value);
        }
        return old;
    }

    /** Adds a key unless it exists, and returns whether it was added. */
    public boolean add(Bytes key, Bytes value) {
        Place place = find(key);
        boolean isNew = !place.has(key);
        if (isNew) {
            replace(place, 0, key, value);
        }
        return isNew;
    }

    /** Removes a key, and returns its old value or null. */
    public @Nullable Bytes remove(Bytes key) {
        Place place = find(key);
        if (!place.has(key)) {
            return null;
        }
        Bytes old = charged(place.page().value(place.cell()));
        remove(place, 1);
        return old;
    }

    /** Inserts a list element at this index. */
    public void insert(long index, Bytes value) {
        replace(find(Objects.checkIndex(index, size + 1)), 0, Bytes.EMPTY, value);
    }

    /** Replaces the value of the cell at an index. */
    public void set(long index, Bytes value) {
        Place place = find(Objects.checkIndex(index, size));
        replace(place, 1, place.page().key(place.cell()), value);
    }

    /** Appends sorted cells. No existing cell may have a greater key than the new ones. */
    void appendAll(List<Cell> cells) {
        Place place = find(size);
        long bytes = 0;
        for (Cell cell : cells) {
            place.page().insert(place.page().cells(), cell.key(), cell.value());
            bytes += (long) cell.key().size() + cell.value().size();
        }
        pages.budget().spend((long) CELL_STEPS * cells.size() + bytes);
        rebalance(place, cells.size(), bytes);
    }

    /** Removes the cells from index {@code from} (inclusive) to {@code to} (exclusive). */
    public void removeRange(long from, long to) {
        Objects.checkFromToIndex(from, to, size);
        long left = to - from;
        while (left > 0) {
            Place place = find(from);
            int cells = (int) Math.min(left, place.page().cells() - place.cell());
            remove(place, cells);
            left -= cells;
        }
    }

    /** Visits all cells in order. */
    public void forEach(Visitor visitor) {
        forEach(0, size, false, visitor);
    }

    /** Visits the cells from index {@code from} (inclusive) to {@code to} (exclusive); none if {@code to <= from}. */
    public void forEach(long from, long to, boolean backward, Visitor visitor) {
        if (from < to) {
            visit(root, from, to, backward, visitor);
        }
    }

    private boolean visit(Page page, long from, long to, boolean backward, Visitor visitor) {
        pages.budget().spend(LEVEL_STEPS);
        long edge = backward ? page.total() : 0;
        for (int i = 0; i < page.cells() && (backward ? edge > from : edge < to); i++) {
            int cell = backward ? page.cells() - 1 - i : i;
            long count = page.count(cell);
            long first = backward ? edge - count : edge;
            edge = backward ? first : first + count;
            if (first >= to || first + count <= from) {
                continue;
            }
            boolean continues = page.isLeaf()
                    ? visitor.cell(charged(page.key(cell)), charged(page.value(cell)))
                    : visit(child(page, cell), from - first, to - first, backward, visitor);
            if (!continues) {
                return false;
            }
        }
        return true;
    }

    private Bytes charged(Bytes copy) {
        pages.budget().spend(CELL_STEPS / 2 + copy.size() / 8L);
        return copy;
    }

    private Page child(Page parent, int cell) {
        Page child = pages.get(id, parent.child(cell), parent.corrections(cell));
        Invariant.check(child.cells() > 0, "a page of a tree is empty", id, parent.child(cell));
        return child;
    }

    private Place find(Bytes key) {
        Place parent = null;
        Page page = root;
        while (true) {
            pages.budget().spend(LEVEL_STEPS + key.size() / 4L);
            if (page.isLeaf()) {
                checkCount(parent, page);
                return new Place(parent, page, page.search(0, key, true));
            }
            parent = new Place(parent, page, page.search(1, key, false) - 1);
            page = child(page, parent.cell());
        }
    }

    /** Finds the position of an index. An index equal to the size gives the position after the last cell. */
    private Place find(long index) {
        Place parent = null;
        long rest = index;
        Page page = root;
        while (true) {
            pages.budget().spend(LEVEL_STEPS);
            if (page.isLeaf()) {
                checkCount(parent, page);
                return new Place(parent, page, (int) rest);
            }
            int cell = 0;
            for (; cell < page.cells() - 1 && rest >= page.count(cell); cell++) {
                rest -= page.count(cell);
            }
            parent = new Place(parent, page, cell);
            page = child(page, cell);
        }
    }

    /** With a wrong count, a rank or an index would name another element. */
    private static void checkCount(@Nullable Place parent, Page leaf) {
        if (parent != null) {
            long counted = parent.page().count(parent.cell());
            Invariant.check(
                    counted == leaf.cells(), "a leaf has other cells than its parent counts", leaf.cells(), counted);
        }
    }

    private void replace(Place place, int cells, Bytes key, Bytes value) {
        long bytes = (long) key.size() + value.size();
        pages.budget().spend(CELL_STEPS + bytes + place.page().bytes() / 16);
        place.page().replace(place.cell(), place.cell() + cells, key, value);
        rebalance(place, 1 - cells, bytes);
    }

    private void remove(Place place, int cells) {
        pages.budget().spend(CELL_STEPS + place.page().bytes() / 16L);
        place.page().remove(place.cell(), place.cell() + cells);
        rebalance(place, -cells, 0);
    }

    /** Updates the counts above a changed leaf, and splits or merges the pages of its path. */
    private void rebalance(Place leaf, int addedCells, long addedBytes) {
        isChanged = true;
        size += addedCells;
        Place child = leaf;
        boolean isEdited = true;
        for (Place parent = leaf.parent(); parent != null && (isEdited || addedCells != 0); parent = parent.parent()) {
            isEdited = update(parent, child, isEdited, addedCells);
            child = parent;
        }
        resizeRoot();
        Invariant.check(
                !root.isLeaf() || root.cells() == size, "a tree has lost count of its cells", root.cells(), size);
        pages.endChange(addedBytes);
    }

    /**
     * Passes a change of a page on to its parent.
     *
     * @param isEdited whether more than one count has changed in the child
     * @return whether more than one count has changed in the parent
     */
    private boolean update(Place parent, Place child, boolean isEdited, int addedCells) {
        Page page = parent.page();
        int cell = parent.cell();
        page.setCount(cell, page.count(cell) + addedCells);
        Bytes corrections = !isEdited && pages.mayDeferCounts(id, page.child(cell))
                ? Corrections.with(page.corrections(cell), child.cell(), addedCells)
                : null;
        if (corrections != null) {
            page.setCorrections(cell, corrections);
            return true;
        }
        int cellsBefore = page.cells();
        int bytesBefore = page.bytes();
        store(page, cell, child.page(), addedCells < 0);
        return page.cells() != cellsBefore || page.bytes() != bytesBefore;
    }

    private void markDirty(Page parent, int cell, Page child) {
        parent.setCorrections(cell, Bytes.EMPTY);
        pages.changed(id, parent.child(cell), child);
    }

    /**
     * Stores a changed child page. A page that is too large is split, and one that has become small is merged with a
     * neighbour if both fit.
     */
    private void store(Page parent, int cell, Page child, boolean hasShrunk) {
        if (child.cells() == 0) {
            pages.delete(id, parent.child(cell));
            parent.remove(cell, cell + 1);
        } else if (child.needsSplit()) {
            Page right = child.split();
            parent.setCount(cell, child.total());
            parent.insertChild(cell + 1, child.separatorFrom(right), ++lastPageNumber, right.total());
            store(parent, cell + 1, right, false);
            store(parent, cell, child, false);
        } else {
            markDirty(parent, cell, child);
            if (hasShrunk && child.bytes() < child.bytesMax() / 4 && parent.cells() > 1) {
                mergeIfSmall(parent, Math.max(0, cell - 1));
            }
        }
    }

    /** Merges a child with the next one, if both fit into one page. */
    private void mergeIfSmall(Page parent, int cell) {
        Page left = child(parent, cell);
        Page right = child(parent, cell + 1);
        if (left.bytes() + right.bytes() <= left.bytesMax()) {
            left.append(right, parent.key(cell + 1));
            markDirty(parent, cell, left);
            pages.delete(id, parent.child(cell + 1));
            parent.setCount(cell, left.total());
            parent.remove(cell + 1, cell + 2);
        }
    }

    /**
     * Adds a level if the root is too large. While the root has only one child and that child is small, the child
     * becomes the root.
     */
    private void resizeRoot() {
        while (root.needsSplit() || (root.isLeaf() && root.bytes() > root.bytesMax())) {
            id = id == NO_ID ? pages.newTreeId() : id;
            Page child = root;
            root = Page.empty(false);
            root.insertChild(0, Bytes.EMPTY, ++lastPageNumber, size);
            store(root, 0, child, false);
        }
        while (!root.isLeaf() && root.cells() <= 1) {
            Page child = root.cells() == 0 ? Page.empty(true) : child(root, 0);
            if (child.bytes() > child.bytesMax() * 3 / 4) {
                return;
            }
            if (root.cells() == 1) {
                pages.delete(id, root.child(0));
            }
            root = child;
        }
    }
}
