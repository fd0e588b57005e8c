package io.quorate.kv.resp.program.data;

import io.quorate.api.Bytes;
import io.quorate.kv.KvLimits;
import io.quorate.kv.program.KeyRanges;
import io.quorate.kv.program.Keyspace;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The keys of one numbered database, during one program call. */
public final class Database {

    private static final int CACHED_BYTES_OF_STEP = 16;

    private record OpenTree(Type type, Tree tree) {}

    private final Databases all;
    private final int index;
    private final int tableNumber;
    private final CachedTable table;

    private final Stamps stamps;

    /** The collections that the running command has opened. */
    private Map<Bytes, OpenTree> trees = Map.of();

    private long openBytes;

    Database(Databases all, int index, int tableNumber, long resetVersion) {
        this.all = all;
        this.index = index;
        this.tableNumber = tableNumber;
        this.table = all.table(tableNumber);
        this.stamps = new Stamps(all, index, resetVersion);
    }

    public Databases all() {
        return all;
    }

    public Budget budget() {
        return all.budget();
    }

    public int index() {
        return index;
    }

    public int tableNumber() {
        return tableNumber;
    }

    public long nowMillis() {
        return all.context().timeMillis();
    }

    /** How far {@link #nowMillis} is ahead of Unix time. */
    public long timeOffsetMillis() {
        return all.context().timeOffsetMillis();
    }

    public long size() {
        budget().spend(Budget.KEY_STEPS);
        return table.stored().size();
    }

    public long sizeWithDeadline() {
        return table.stored().sizeWithDeadline();
    }

    /** The entry of a key of any type. */
    public @Nullable Entry get(Bytes key) {
        OpenTree open = trees.get(key);
        if (open != null) {
            save(key, open);
        }
        return stored(key);
    }

    private @Nullable Entry stored(Bytes key) {
        all.guard(index, key, false);
        Entry entry = table.get(key);
        int bytesOfStep = all.has(Fix.CACHED_KEYS) ? CACHED_BYTES_OF_STEP : 4;
        budget().spend(Budget.KEY_STEPS + (entry == null ? 0L : entry.storedBytes() / bytesOfStep));
        return entry;
    }

    public boolean has(Bytes key) {
        return get(key) != null;
    }

    /** The entry of a key; throws WRONGTYPE if it has another type. */
    public @Nullable Entry get(Bytes key, Type type) {
        Entry entry = get(key);
        if (entry != null
                && entry.type() != type
                && !(type.isString() && entry.type().isString())) {
            throw RespError.wrongType();
        }
        return entry;
    }

    /** The string of a key; throws WRONGTYPE if it has another type. */
    public @Nullable Bytes value(Bytes key) {
        StoredString string = string(key);
        return string.exists() ? string.whole() : null;
    }

    /** Opens the string of a key for the running command; throws WRONGTYPE if it has another type. */
    public StoredString string(Bytes key) {
        return new StoredString(this, key, get(key, Type.STRING));
    }

    /**
     * Opens the collection of a key for the running command; it is empty if the key does not exist. Throws WRONGTYPE if
     * the key has another type. Its changes are stored when the command ends: the key is created, or keeps its
     * deadline, or is deleted if the tree is empty. Another kind of write to the key closes the tree.
     */
    public Tree tree(Bytes key, Type type) {
        OpenTree open = trees.get(key);
        if (open != null && open.type() == type) {
            return open.tree();
        }
        Entry entry = get(key, type);
        return open(key, new OpenTree(type, entry == null ? newTree() : view(entry)), entry);
    }

    /** As {@link #tree}, with an empty tree that replaces the key's string if it is filled. */
    Tree newTree(Bytes key, Type type) {
        return open(key, new OpenTree(type, newTree()), null);
    }

    private Tree open(Bytes key, OpenTree open, @Nullable Entry entry) {
        if (trees.isEmpty()) {
            trees = new LinkedHashMap<>();
            openBytes = 0;
        }
        trees.put(key, open);
        openBytes += entry == null ? 0 : entry.storedBytes();
        budget().checkMemory(3L * trees.size(), 2 * openBytes);
        return open.tree();
    }

    /** As {@link #tree}, for a command that may create the key: it checks the size of the key. */
    public Tree treeToFill(Bytes key, Type type) {
        checkSizeLimits(key, 0);
        return tree(key, type);
    }

    /** Opens the collection of an entry for reading. Unlike with {@link #tree}, the result is not cached. */
    public Tree view(Entry entry) {
        return new Tree(all.pages(), entry.value());
    }

    /** Creates an empty collection that belongs to no key yet. The running command must pass it to {@link #replace}. */
    public Tree newTree() {
        return new Tree(all.pages());
    }

    /**
     * Sets a key of any type to a collection from {@link #newTree}, without a deadline. An empty one deletes the key.
     */
    public void replace(Bytes key, Type type, Tree tree) {
        Bytes root = tree.takeChangedRoot();
        if (root == null || tree.isEmpty()) {
            deleteAndAnnounce(key);
            return;
        }
        checkSizeLimits(key, 0);
        closeTree(key);
        overwrite(stored(key), entry(key, type, root, Keyspace.NEVER));
    }

    /** Stores the changes of the open collections, at the end of a command. */
    void closeTrees() {
        Map<Bytes, OpenTree> open = trees;
        trees = Map.of();
        open.forEach(this::save);
    }

    /** Stores the changes of a collection before the command ends. */
    public void closeTree(Bytes key) {
        OpenTree open = trees.isEmpty() ? null : trees.remove(key);
        if (open != null) {
            save(key, open);
        }
    }

    private void save(Bytes key, OpenTree open) {
        Bytes root = open.tree().takeChangedRoot();
        if (root == null) {
            return;
        }
        Entry old = stored(key);
        long lost = open.type().elements(open.tree().takeLoss());
        if (old != null && (lost > 0 || open.tree().isEmpty())) {
            all.reporter().onDeletion(index, key, open.tree().isEmpty(), lost);
        }
        if (!open.tree().isEmpty()) {
            write(old, entry(key, open.type(), root, old == null ? Keyspace.NEVER : old.deadline()));
        } else if (old != null) {
            remove(old);
            announce(EventClass.GENERIC, "del", key);
        }
    }

    /**
     * Publishes a key-space event if its class is enabled. If the command has just created the key's collection, the
     * event {@code new} is published first.
     */
    public void announce(EventClass kind, String event, Bytes key) {
        if (!all.isTyped()) {
            return;
        }
        OpenTree open = all.events().includes(EventClass.NEW) ? trees.get(key) : null;
        if (open != null && !open.tree().isEmpty()) {
            save(key, open);
        }
        all.events().publish(index, kind, event, key);
    }

    /**
     * Wakes the clients that block on a key. Commands need not call it for a collection that they create, rename or
     * copy.
     */
    public void signalReady(Bytes key) {
        all.signals().emit(new Event.Ready(index, key));
    }

    /** Sets a key of any type to a string with a deadline. A deadline that has already passed deletes the key. */
    public void put(Bytes key, Bytes value, long deadline) {
        store(key, value, deadline);
        if (deadline != Keyspace.NEVER) {
            stamps.markRemoval(key);
        }
    }

    /** Sets a string, and keeps its deadline. */
    public void update(Bytes key, Bytes value) {
        Entry old = get(key);
        store(key, value, old == null ? Keyspace.NEVER : old.deadline());
    }

    private void store(Bytes key, Bytes value, long deadline) {
        checkSizeLimits(key, value.size());
        closeTree(key);
        overwrite(all.isTyped() ? stored(key) : null, stringEntry(key, value, deadline));
    }

    private Entry stringEntry(Bytes key, Bytes value, long deadline) {
        if (value.size() <= Extents.LARGE_BYTES || deadline <= nowMillis() || !all.has(Fix.LONG_STRINGS)) {
            return entry(key, Type.STRING, value, deadline);
        }
        Tree tree = newTree();
        new Extents(tree).write(0, value);
        return entry(key, Type.LONG_STRING, Objects.requireNonNull(tree.takeChangedRoot()), deadline);
    }

    /** Changes the deadline of an existing key. A deadline that has already passed deletes the key. */
    public void setDeadline(Entry entry, long deadline) {
        if (entry.type() == Type.STRING) {
            put(entry.key(), entry.value(), deadline);
            return;
        }
        closeTree(entry.key());
        overwrite(entry, entry(entry.key(), entry.type(), entry.value(), deadline));
        Loans.onDeadline(this, entry.key(), deadline);
        stamps.markRemoval(entry.key());
    }

    /** Publishes the event for a changed deadline. The deadline may be in the past, or may have been removed. */
    public void announceDeadline(Bytes key, long deadline) {
        String ofFuture = deadline == Keyspace.NEVER ? "persist" : "expire";
        announce(EventClass.GENERIC, deadline <= nowMillis() ? "del" : ofFuture, key);
    }

    /** Makes an existing key count as changed for WATCH. */
    public void touch(Bytes key) {
        Entry old = Objects.requireNonNull(get(key));
        write(old, entry(key, old.type(), old.value(), old.deadline()));
    }

    /**
     * Moves an existing collection to a new key, possibly in another database. Any value of the new key is replaced.
     */
    public void moveTree(Entry entry, Database target, Bytes newKey) {
        target.checkSizeLimits(newKey, 0);
        closeTree(entry.key());
        remove(entry);
        target.delete(newKey);
        target.write(null, entry(newKey, entry.type(), entry.value(), entry.deadline()));
        target.stamps.markRemoval(newKey);
    }

    /** Copies an existing collection with its deadline to a new key. Any value of the new key is replaced. */
    public void copyTree(Entry entry, Database target, Bytes newKey) {
        target.checkSizeLimits(newKey, 0);
        target.delete(newKey);
        TreeBuilder copy = new TreeBuilder(target.tree(newKey, entry.type()));
        view(entry).forEach(copy::add);
        copy.flush();
        target.setDeadline(Objects.requireNonNull(target.get(newKey)), entry.deadline());
    }

    private Entry entry(Bytes key, Type type, Bytes value, long deadline) {
        return new Entry(key, type, value, all.context().version(), deadline);
    }

    /** As {@link #write}, and also discards the pages of the collection that is overwritten. */
    private void overwrite(@Nullable Entry old, Entry entry) {
        write(old, entry);
        if (old != null) {
            all.reporter().onReplacement(this, old, hasPassed(entry) ? null : entry);
        }
        if (old != null && (old.treeId() != entry.treeId() || hasPassed(entry))) {
            discardPages(old);
        }
    }

    private void write(@Nullable Entry old, Entry entry) {
        all.guard(index, entry.key(), true);
        if (all.has(Fix.CACHED_KEYS) && table.isDirty(entry.key())) {
            budget().spend(Budget.KEY_STEPS + (long) entry.value().size() / CACHED_BYTES_OF_STEP);
        } else {
            budget().changed(entry.value().size());
        }
        if (hasPassed(entry)) {
            table.delete(entry.key());
            release(old);
            if (entry.type() == Type.STREAM) {
                signalReady(entry.key());
            }
            return;
        }
        table.put(entry);
        if (old == null || old.treeId() != entry.treeId() || old.deadline() != entry.deadline()) {
            release(old);
            retain(entry);
        }
        if (old == null) {
            announce(EventClass.NEW, "new", entry.key());
        }
        Type oldType = old == null ? null : old.type();
        if (oldType != entry.type() && (isAwaited(entry.type()) || oldType == Type.STREAM)) {
            signalReady(entry.key());
        }
    }

    private boolean hasPassed(Entry entry) {
        return entry.deadline() <= nowMillis();
    }

    /** Whether blocking commands can wait for a key of this type. */
    private static boolean isAwaited(Type type) {
        return type == Type.LIST || type == Type.ZSET || type == Type.STREAM;
    }

    /** Removes a key, and returns whether it existed. */
    public boolean delete(Bytes key) {
        closeTree(key);
        Entry old = stored(key);
        if (old != null) {
            remove(old);
            discardPages(old);
            all.reporter().onReplacement(this, old, null);
        }
        return old != null;
    }

    /** As {@link #delete}, with the event {@code del}. */
    public boolean deleteAndAnnounce(Bytes key) {
        boolean existed = delete(key);
        if (existed) {
            announce(EventClass.GENERIC, "del", key);
        }
        return existed;
    }

    /** Removes a key's entry, but not the stored pages of its collection. */
    private void remove(Entry old) {
        all.guard(index, old.key(), true);
        budget().changed(0);
        table.delete(old.key());
        stamps.markRemoval(old.key());
        release(old);
        if (old.type() == Type.STREAM) {
            signalReady(old.key());
        }
    }

    private void retain(Entry entry) {
        if (entry.treeId() != Tree.NO_ID) {
            all.pageStore().retain(tableNumber, entry.treeId(), entry.deadline());
        }
    }

    private void release(@Nullable Entry entry) {
        if (entry != null && entry.treeId() != Tree.NO_ID) {
            all.pageStore().release(tableNumber, entry.treeId(), entry.deadline());
        }
    }

    private void discardPages(Entry entry) {
        if (entry.treeId() != Tree.NO_ID) {
            all.pageStore().discard(entry.treeId());
        }
    }

    void clear() {
        table.clear();
        if (all.isTyped()) {
            all.pageStore().discardAll(tableNumber);
        }
    }

    /** Throws if a key or its value exceeds the size limits. */
    public void checkSizeLimits(Bytes key, long valueBytes) {
        KvLimits limits = all.context().limits();
        if (key.size() > limits.keyBytesMax()) {
            throw RespError.tooLarge("key", limits.keyBytesMax(), "kv.key_bytes_max");
        }
        budget().limits().checkString(valueBytes, limits);
    }

    /** Throws if an element of a collection exceeds the size limit of a value. */
    public void checkElementSize(Bytes element) {
        budget().limits().checkElement(element.size(), all.context().limits());
    }

    /** Visits the readable keys in hash order, from a hash on, until the visitor returns false. */
    public void scan(long firstHash, Predicate<Entry> visitor) {
        scan(firstHash, Long.MAX_VALUE, visitor);
    }

    /** As the other, but ends before {@code endHash}. */
    public void scan(long firstHash, long endHash, Predicate<Entry> visitor) {
        KeyRanges readable = all.readable();
        budget().beginScan();
        table.stored().scan(Entry.storageKey(firstHash, Bytes.EMPTY), item -> {
            budget().scanned(item);
            Entry entry = Entry.decode(item);
            return (endHash > Entry.HASH_MAX || Entry.hashOf(entry.key()) < endHash)
                    && (!readable.contains(entry.key()) || visitor.test(entry));
        });
    }

    /**
     * The stamp that WATCH compares. It changes whenever the key is written or removed, or its database is flushed or
     * swapped.
     */
    public Bytes stamp(Bytes key) {
        return stamps.of(key, get(key));
    }
}
