package io.quorate.kv.etcd.store;

import io.quorate.api.Bytes;
import io.quorate.kv.etcd.program.KeySpan;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the watchers of a key, in a time that depends on the number of matches rather than of all watchers. It is an
 * interval tree, balanced as a treap, with one node for each distinct span.
 */
final class WatcherIndex {

    /** The watchers of one span. */
    static final class Group {
        final Set<Watcher> watchers = new LinkedHashSet<>(2);
        private final Bytes first;
        private final Bytes end;
        private final int priority;

        /** The highest end in this subtree. */
        private Bytes endMax;

        private @Nullable Group left;
        private @Nullable Group right;

        private Group(KeySpan span, int priority) {
            this.first = span.key();
            this.end = span.end();
            this.priority = priority;
            this.endMax = end;
        }

        private boolean isBefore(Group other) {
            int order = first.compareTo(other.first);
            return order != 0 ? order < 0 : priority < other.priority;
        }

        private Group withChildren(@Nullable Group newLeft, @Nullable Group newRight) {
            left = newLeft;
            right = newRight;
            endMax = higher(higher(end, newLeft), newRight);
            return this;
        }

        private static Bytes higher(Bytes end, @Nullable Group child) {
            return child != null && KeySpan.compareEnds(child.endMax, end) > 0 ? child.endMax : end;
        }
    }

    /** More spans are summed up by their hull, since testing a key against each would be slow. */
    private static final int LISTED_SPANS_MAX = 128;

    private final Map<KeySpan, Group> groups = new LinkedHashMap<>();
    private @Nullable Group root;
    private int groupsCreated;
    private int size;
    private int wantingPrevious;
    private AppliedEvents.@Nullable Interest interest;

    int size() {
        return size;
    }

    boolean wantsPrevious() {
        return wantingPrevious > 0;
    }

    /** A span that contains all watched keys. The index must not be empty. */
    KeySpan hull() {
        Group lowest = Objects.requireNonNull(root);
        Bytes end = lowest.endMax;
        while (lowest.left != null) {
            lowest = lowest.left;
        }
        return new KeySpan(lowest.first, end);
    }

    AppliedEvents.Interest interest() {
        if (interest == null) {
            interest = new AppliedEvents.Interest(
                    groups.size() > LISTED_SPANS_MAX ? List.of(hull()) : List.copyOf(groups.keySet()), wantsPrevious());
        }
        return interest;
    }

    List<Watcher> all() {
        return groups.values().stream()
                .flatMap(group -> group.watchers.stream())
                .toList();
    }

    void add(Watcher watcher) {
        Group group = groups.get(watcher.span);
        if (group == null) {
            group = new Group(watcher.span, scramble(++groupsCreated));
            groups.put(watcher.span, group);
            root = insert(root, group);
        }
        group.watchers.add(watcher);
        count(watcher, 1);
    }

    /** A bijection that makes consecutive numbers look random. */
    private static int scramble(int number) {
        int mixed = number * 0x9E3779B1;
        mixed = (mixed ^ (mixed >>> 15)) * 0x85EBCA6B;
        return mixed ^ (mixed >>> 13);
    }

    void remove(Watcher watcher) {
        Group group = Objects.requireNonNull(groups.get(watcher.span));
        group.watchers.remove(watcher);
        if (group.watchers.isEmpty()) {
            groups.remove(watcher.span);
            root = delete(Objects.requireNonNull(root), group);
        }
        count(watcher, -1);
    }

    private void count(Watcher watcher, int difference) {
        interest = null;
        size += difference;
        wantingPrevious += watcher.form.wantsPrevious() ? difference : 0;
    }

    private static Group insert(@Nullable Group tree, Group added) {
        if (tree == null) {
            return added;
        }
        if (added.isBefore(tree)) {
            Group left = insert(tree.left, added);
            return left.priority > tree.priority
                    ? left.withChildren(left.left, tree.withChildren(left.right, tree.right))
                    : tree.withChildren(left, tree.right);
        }
        Group right = insert(tree.right, added);
        return right.priority > tree.priority
                ? right.withChildren(tree.withChildren(tree.left, right.left), right.right)
                : tree.withChildren(tree.left, right);
    }

    private static @Nullable Group delete(Group tree, Group removed) {
        if (tree.equals(removed)) {
            return join(tree.left, tree.right);
        }
        return removed.isBefore(tree)
                ? tree.withChildren(delete(Objects.requireNonNull(tree.left), removed), tree.right)
                : tree.withChildren(tree.left, delete(Objects.requireNonNull(tree.right), removed));
    }

    private static @Nullable Group join(@Nullable Group left, @Nullable Group right) {
        if (left == null || right == null) {
            return left == null ? right : left;
        }
        return left.priority > right.priority
                ? left.withChildren(left.left, join(left.right, right))
                : right.withChildren(join(left, right.left), right.right);
    }

    void forEachMatch(Bytes key, Consumer<Group> action) {
        forEachMatch(root, key, action);
    }

    private static void forEachMatch(@Nullable Group tree, Bytes key, Consumer<Group> action) {
        if (tree == null || !KeySpan.isBefore(key, tree.endMax)) {
            return;
        }
        forEachMatch(tree.left, key, action);
        if (tree.first.compareTo(key) <= 0) {
            if (KeySpan.isBefore(key, tree.end)) {
                action.accept(tree);
            }
            forEachMatch(tree.right, key, action);
        }
    }
}
