package io.quorate.kv.resp.program.data;

import io.quorate.api.Bytes;
import java.util.ArrayList;
import java.util.List;

/**
 * Fills a new {@link Tree} from sorted cells. It appends them in batches, which is much cheaper than adding them one by
 * one.
 */
public final class TreeBuilder {

    private static final int BATCH_BYTES = 2 << 10;

    private final Tree tree;
    private final List<Tree.Cell> batch = new ArrayList<>();
    private long batchBytes;

    /** Starts with an empty tree. */
    public TreeBuilder(Tree tree) {
        this.tree = tree;
    }

    /**
     * Adds a cell whose key must not be smaller than any earlier key.
     *
     * @return true, so that a visitor continues
     */
    public boolean add(Bytes key, Bytes value) {
        batch.add(new Tree.Cell(key, value));
        batchBytes += 2L + key.size() + value.size();
        if (batchBytes >= BATCH_BYTES) {
            flush();
        }
        return true;
    }

    /** Appends the remaining cells, and returns the tree. */
    public Tree flush() {
        if (!batch.isEmpty()) {
            tree.appendAll(batch);
            batch.clear();
            batchBytes = 0;
        }
        return tree;
    }
}
