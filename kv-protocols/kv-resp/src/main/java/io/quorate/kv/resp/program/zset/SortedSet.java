package io.quorate.kv.resp.program.zset;

import io.quorate.api.Bytes;
import io.quorate.kv.program.Invariant;
import io.quorate.kv.resp.program.data.Budget;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.Entry;
import io.quorate.kv.resp.program.data.EventClass;
import io.quorate.kv.resp.program.data.Ranking;
import io.quorate.kv.resp.program.data.ScanPage;
import io.quorate.kv.resp.program.data.Tree;
import io.quorate.kv.resp.program.data.Type;
import io.quorate.kv.resp.program.wire.Doubles;
import io.quorate.kv.resp.program.wire.Text;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The sorted set of one key, during one command. Its {@link Tree} has two cells for each member:
 *
 * <ul>
 *   <li>{@code m hash member}, whose value is the score as a big-endian double. The hash is that of {@link Entry}, and
 *       serves as the cursor of ZSCAN.
 *   <li>{@code s score member}, with a score whose bytes sort as the numbers do. The value is empty.
 * </ul>
 *
 * <p>So the second half of the tree has the members in the order of their ranks. A score of -0 is stored as 0.
 */
public final class SortedSet {

    private static final Bytes BY_MEMBER = Bytes.utf8("m");
    private static final byte BY_SCORE = 's';
    private static final int MEMBER_OFFSET = 1 + Long.BYTES;

    /** The default limits of a listpack in Redis. */
    private static final int COMPACT_MEMBERS_MAX = 128;

    private static final int COMPACT_BYTES_MAX = 64;

    /** Roughly how many removals of a member cost as much as one addition. */
    private static final int REMOVALS_OF_ADDITION = 2;

    /** The memory limit for one batch of removed members, and the overhead of each member in it. */
    private static final long BATCH_BYTES = 32 << 20;

    private static final long BATCH_OVERHEAD_BYTES = 96;

    private final Tree tree;

    public SortedSet(Tree tree) {
        this.tree = tree;
    }

    /** Opens a key, which may be absent. Throws WRONGTYPE if it has another type. */
    public static SortedSet of(Database db, Bytes key) {
        return new SortedSet(db.tree(key, Type.ZSET));
    }

    /** Opens a key as {@link #of} does, and checks the key's size, since the command may create it. */
    public static SortedSet toFill(Database db, Bytes key) {
        return new SortedSet(db.treeToFill(key, Type.ZSET));
    }

    /**
     * Replaces a key of any type with a sorted set of these distinct members, and publishes the key-space event
     * {@code event}. If there are no members, the key is deleted.
     */
    public static void store(Database db, Bytes key, List<Scored> members, String event) {
        db.checkSizeLimits(key, 0);
        db.replace(key, Type.ZSET, treeOf(db, members));
        if (!members.isEmpty()) {
            db.announce(EventClass.ZSET, event, key);
        }
    }

    /** Builds a tree of distinct members. Its cells are added in key order, so each page is written once. */
    public static Tree treeOf(Database db, List<Scored> members) {
        SortedSet set = new SortedSet(db.newTree());
        Budget budget = db.budget();
        record Hashed(long hash, Scored scored) {}
        Ranking<Hashed> byHash =
                new Ranking<>(budget, Comparator.comparingLong(Hashed::hash), each -> 0, members.size());
        members.forEach(each -> byHash.add(new Hashed(Entry.hashOf(each.member()), each)));
        for (Hashed each : byHash.sorted()) {
            set.tree.add(memberKey(each.scored().member()), encode(each.scored().score()));
        }
        ranked(budget, members).forEach(each -> set.addScoreCell(each.member(), each.score()));
        return set.tree;
    }

    /** Sorts members by their ranks. */
    static List<Scored> ranked(Budget budget, Collection<Scored> members) {
        Ranking<Scored> ranking = Scored.ranking(budget);
        members.forEach(ranking::add);
        return ranking.sorted();
    }

    public long size() {
        return tree.size() / 2;
    }

    public boolean isEmpty() {
        return tree.isEmpty();
    }

    /**
     * Whether Redis would store this set as a listpack, which ZSCAN returns whole, and which Redis searches linearly.
     */
    boolean isCompact() {
        return fits(COMPACT_MEMBERS_MAX, COMPACT_BYTES_MAX);
    }

    /** Whether the set has at most {@code membersMax} members, and none is longer than {@code bytesMax}. */
    public boolean fits(long membersMax, long bytesMax) {
        long[] fitting = {0};
        if (size() <= membersMax) {
            visit(all(), false, each -> each.member().size() <= bytesMax && ++fitting[0] > 0);
        }
        return fitting[0] == size();
    }

    public OptionalDouble score(Bytes member) {
        Bytes stored = tree.get(memberKey(member));
        return stored == null ? OptionalDouble.empty() : OptionalDouble.of(decode(stored));
    }

    /** Adds a member, or changes its score. */
    void put(Bytes member, double score) {
        Bytes old = tree.put(memberKey(member), encode(score));
        if (old != null) {
            removeScoreCell(member, old);
        }
        addScoreCell(member, score);
    }

    private void addScoreCell(Bytes member, double score) {
        tree.add(scoreKey(score, member), Bytes.EMPTY);
    }

    /** Removes a member, and returns whether it existed. */
    boolean remove(Bytes member) {
        Bytes old = tree.remove(memberKey(member));
        if (old != null) {
            removeScoreCell(member, old);
        }
        return old != null;
    }

    private void removeScoreCell(Bytes member, Bytes score) {
        if (tree.remove(scoreKey(decode(score), member)) == null) {
            throw Invariant.violation("a member of a sorted set has no rank");
        }
    }

    /**
     * Removes the members with these ranks, and publishes the key-space event {@code event}. Removing all members takes
     * only one write.
     */
    static void remove(Database db, Bytes key, Ranks ranks, String event) {
        if (ranks.size() == 0) {
            return;
        }
        db.announce(EventClass.ZSET, event, key);
        SortedSet set = of(db, key);
        long left = set.size() - ranks.size();
        if (left == 0) {
            db.deleteAndAnnounce(key);
        } else if (ranks.size() / REMOVALS_OF_ADDITION > Math.max(left, COMPACT_MEMBERS_MAX)) {
            set.replaceByOthers(db, key, ranks);
        } else {
            set.remove(ranks);
        }
    }

    /** Rebuilds the set from the members outside the removed ranks, and keeps its deadline. */
    private void replaceByOthers(Database db, Bytes key, Ranks removed) {
        Ranking<Scored> others = Scored.ranking(db.budget());
        forEach(new Ranks(0, removed.from()), false, others::add);
        forEach(new Ranks(removed.to(), size()), false, others::add);
        long deadline = Objects.requireNonNull(db.get(key)).deadline();
        db.replace(key, Type.ZSET, treeOf(db, others.sorted()));
        db.setDeadline(Objects.requireNonNull(db.get(key)), deadline);
    }

    /**
     * Removes the members with these ranks. The cells that index them by hash are removed in sorted batches, so that a
     * batch writes each page once.
     */
    private void remove(Ranks ranks) {
        for (long left = ranks.size(); left > 0; ) {
            Set<Bytes> batch = new TreeSet<>();
            long[] bytes = {0};
            visit(new Ranks(ranks.from(), ranks.from() + left), false, each -> {
                batch.add(memberKey(each.member()));
                bytes[0] += BATCH_OVERHEAD_BYTES + each.member().size();
                return bytes[0] < BATCH_BYTES;
            });
            long first = size() + ranks.from();
            tree.removeRange(first, first + batch.size());
            batch.forEach(tree::remove);
            left -= batch.size();
        }
    }

    Scored at(long rank) {
        return scored(tree.at(size() + rank).key());
    }

    /** The number of members that sort before this score and member. */
    long rank(double score, Bytes member) {
        return tree.rank(scoreKey(score, member)) - size();
    }

    /** The number of members with a lower score, plus those with an equal score if {@code includesEqual} is set. */
    public long countBelow(double score, boolean includesEqual) {
        return tree.rank(scoreKey(sortable(score) + (includesEqual ? 1 : 0), Bytes.EMPTY)) - size();
    }

    /** Visits the members with these ranks, until the visitor returns false. */
    public void visit(Ranks ranks, boolean backward, Predicate<Scored> visitor) {
        tree.forEach(size() + ranks.from(), size() + ranks.to(), backward, (key, value) -> visitor.test(scored(key)));
    }

    public void forEach(Ranks ranks, boolean backward, Consumer<Scored> action) {
        visit(ranks, backward, each -> {
            action.accept(each);
            return true;
        });
    }

    /** Visits all members in the order of their hashes, until the visitor returns false. */
    void visitByHash(Predicate<Scored> visitor) {
        tree.forEach(
                0,
                size(),
                false,
                (key, value) -> visitor.test(new Scored(Entry.keyIn(key.slice(1, key.size())), decode(value))));
    }

    public Ranks all() {
        return new Ranks(0, size());
    }

    /** Fills a reply of ZSCAN. A compact set is returned whole, in the order of its ranks. */
    void scan(Budget budget, ScanPage page) {
        if (isCompact()) {
            forEach(all(), false, each -> page.add(each.member(), compactText(budget, each.score())));
        } else {
            page.addFrom(tree, BY_MEMBER, stored -> text(budget, decode(stored)));
        }
    }

    /**
     * Formats a score as Redis does for a listpack, which stores whole numbers as integers and so prints no exponent.
     */
    private static Bytes compactText(Budget budget, double score) {
        return Math.abs(score) <= 0x1p62 && score == Math.rint(score)
                ? Text.bytes(Long.toString((long) score))
                : text(budget, score);
    }

    private static Bytes text(Budget budget, double score) {
        Scored.chargeFormatting(budget, score);
        return Text.bytes(Doubles.format(score));
    }

    private static Bytes memberKey(Bytes member) {
        return BY_MEMBER.concat(Entry.storageKey(member));
    }

    private static Bytes scoreKey(double score, Bytes member) {
        return scoreKey(sortable(score), member);
    }

    private static Bytes scoreKey(long sortable, Bytes member) {
        byte[] key = new byte[MEMBER_OFFSET + member.size()];
        member.copyTo(ByteBuffer.wrap(key).put(BY_SCORE).putLong(sortable));
        return Bytes.wrap(key);
    }

    /** Inverts the sign bit of a positive number, and all bits of a negative one. */
    private static long sortable(double score) {
        long bits = Double.doubleToLongBits(score + 0.0);
        return bits < 0 ? ~bits : bits ^ Long.MIN_VALUE;
    }

    private static Scored scored(Bytes scoreKey) {
        long sortable = scoreKey.getLong(1);
        double score = Double.longBitsToDouble(sortable < 0 ? sortable ^ Long.MIN_VALUE : ~sortable);
        return new Scored(memberIn(scoreKey), score);
    }

    private static Bytes memberIn(Bytes scoreKey) {
        return scoreKey.slice(MEMBER_OFFSET, scoreKey.size());
    }

    private static Bytes encode(double score) {
        return Bytes.wrap(
                ByteBuffer.allocate(Double.BYTES).putDouble(score + 0.0).array());
    }

    private static double decode(Bytes stored) {
        return Double.longBitsToDouble(stored.getLong(0));
    }
}
