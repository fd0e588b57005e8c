package io.quorate.kv.resp.program.data;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.wire.Glob;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One reply of SCAN, HSCAN, SSCAN or ZSCAN. Keys and members are visited in the order of {@link Entry#hashOf}, and a
 * cursor is the next hash, so it works at every node.
 */
public final class ScanPage {

    private static final int COUNT_DEFAULT = 10;
    private static final int FULL_BYTES = 1 << 20;
    private static final Bytes ANY = Text.bytes("*");

    private final Budget budget;
    private final long cursor;
    private final Reply elements;
    private Glob glob;
    private int size;
    private long visitsLeft = COUNT_DEFAULT;
    private long lastHash = -1;
    private long nextCursor;
    private @Nullable String type;

    private ScanPage(Budget budget, long cursor, Bytes pattern, Reply target) {
        this.budget = budget;
        this.elements = target.another();
        this.cursor = cursor;
        this.glob = new Glob(pattern, budget::spend);
    }

    /** A page for KEYS, which has no cursor. */
    public static ScanPage matching(Budget budget, Bytes pattern, Reply target) {
        return new ScanPage(budget, 0, pattern, target);
    }

    /** Parses the cursor and the options of SCAN. */
    public static ScanPage ofKeys(Database db, Request request, Reply target) {
        ScanPage page = new ScanPage(db.budget(), cursor(db, request.text(1)), ANY, target);
        page.parseOptions(request, 2, true);
        return page;
    }

    /**
     * Creates HSCAN, SSCAN or ZSCAN: {@code name key cursor [MATCH pattern] [COUNT count]}.
     *
     * @param fill fills the page from a non-empty collection. It calls {@link #addFrom}, or calls {@link #add} for each
     *     member to return a small collection whole
     */
    public static DataCommand command(String name, Type type, BiConsumer<Tree, ScanPage> fill) {
        return DataCommand.search(name, -3, (db, request, reply) -> {
            ScanPage page = new ScanPage(db.budget(), cursor(db, request.text(2)), ANY, reply);
            Tree tree = db.tree(request.get(1), type);
            if (!tree.isEmpty()) {
                page.parseOptions(request, 3, false);
                fill.accept(tree, page);
            }
            page.write(reply);
        });
    }

    private static long cursor(Database db, String text) {
        try {
            if (db.all().isTyped() && text.isEmpty()) {
                return 0;
            }
            return db.all().isTyped() && text.startsWith("-") && !text.startsWith("-+")
                    ? -Long.parseUnsignedLong(text.substring(1))
                    : Long.parseUnsignedLong(text);
        } catch (NumberFormatException e) {
            throw new RespError("ERR invalid cursor");
        }
    }

    private void parseOptions(Request request, int first, boolean allowsType) {
        for (int i = first; i < request.size(); i += 2) {
            String option = request.word(i);
            if (option.equals("match")) {
                glob = new Glob(request.get(i + 1), budget::spend);
            } else if (option.equals("count")) {
                visitsLeft = request.integer(i + 1);
            } else if (option.equals("type") && allowsType) {
                type = request.word(i + 1);
            } else {
                throw RespError.syntax();
            }
            if (visitsLeft < 1) {
                throw RespError.syntax();
            }
        }
    }

    /** The hash at which the page begins. */
    public long cursor() {
        return cursor;
    }

    /** Makes the next page begin at a hash, unless this one is full before it. */
    public void endAt(long hash) {
        nextCursor = hash > Entry.HASH_MAX ? 0 : hash;
    }

    /** Whether the cursor is above all hashes. */
    public boolean isPastEnd() {
        return Long.compareUnsigned(cursor, Entry.HASH_MAX) > 0;
    }

    /** Whether keys of this type pass the TYPE option. */
    public boolean wants(Type keyType) {
        return type == null || type.equals(keyType.word());
    }

    /**
     * Adds the next members of a tree, in which the key of a member is {@code prefix} followed by
     * {@link Entry#storageKey(Bytes)}.
     *
     * @param shown converts a member's stored value to the element that follows the member in the reply; it returns
     *     null if no element follows
     */
    public void addFrom(Tree tree, Bytes prefix, Function<Bytes, @Nullable Bytes> shown) {
        if (isPastEnd()) {
            return;
        }
        long first = tree.rank(prefix.concat(Entry.storageKey(cursor, Bytes.EMPTY)));
        tree.forEach(first, tree.size(), false, (key, value) -> {
            if (!key.startsWith(prefix)) {
                return false;
            }
            Bytes member = Entry.keyIn(key.slice(prefix.size(), key.size()));
            return visit(member) && add(member, shown.apply(value));
        });
    }

    /**
     * Counts a key or member as visited, or returns false if the page is full. A page never ends between two names with
     * the same hash, since a cursor cannot point between them.
     */
    public boolean visit(Bytes name) {
        long hash = Entry.hashOf(name);
        boolean isFull = visitsLeft-- <= 0 || elements.size() >= FULL_BYTES || !budget.allowsAnotherUnit();
        if (isFull && lastHash >= 0 && hash != lastHash) {
            nextCursor = hash;
            return false;
        }
        lastHash = hash;
        return true;
    }

    /**
     * Adds a key or member if it matches the pattern, and then its value unless that is null.
     *
     * @return true, so that a visitor continues
     */
    public boolean add(Bytes name, @Nullable Bytes value) {
        if (glob.matches(name)) {
            size += value == null ? 1 : 2;
            elements.bulk(name);
            if (value != null) {
                elements.bulk(value);
            }
            budget.checkReplySize(elements.size());
        }
        return true;
    }

    /** Writes the next cursor and the elements. */
    public void write(Reply reply) {
        writeElements(reply.array(2).bulk(Long.toString(nextCursor)));
    }

    public void writeElements(Reply reply) {
        reply.array(size).append(elements);
    }
}
