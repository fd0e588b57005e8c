package io.quorate.kv.etcd.program;

import io.quorate.api.Bytes;
import java.util.Comparator;

/**
 * The parameters of a range read. The keys of the span are filtered, then sorted, then limited.
 *
 * @param limit 0 for none
 */
public record Selection(
        KeySpan span, Detail detail, long limit, Target sortTarget, boolean isDescending, Bounds mod, Bounds create) {

    /** How much is returned for each key. */
    public enum Detail {
        COUNT,
        KEYS,
        VALUES
    }

    /** Revisions from {@code min} to {@code max}, inclusive; 0 for no bound. */
    public record Bounds(long min, long max) {

        public static final Bounds NONE = new Bounds(0, 0);

        boolean contains(long revision) {
            return revision >= min && (max == 0 || revision <= max);
        }
    }

    /** Selects a whole span in the order of its keys. */
    public static Selection of(KeySpan span, Detail detail) {
        return new Selection(span, detail, 0, Target.KEY, false, Bounds.NONE, Bounds.NONE);
    }

    /** The rest of the selection, starting at the given key. */
    public Selection from(Bytes key, long restLimit) {
        return new Selection(span.from(key), detail, restLimit, sortTarget, isDescending, mod, create);
    }

    /** Whether the result is in ascending key order, which is the order of a scan. */
    public boolean isInKeyOrder() {
        return sortTarget == Target.KEY && !isDescending;
    }

    /** Whether, after this many matches, further keys can change only the count and not the returned entries. */
    public boolean isSettledBy(long matches) {
        return detail == Detail.COUNT || (isInKeyOrder() && limit > 0 && matches > limit);
    }

    /** The order of the result. Equal entries are in the order of their keys. */
    public Comparator<Entry> order() {
        Comparator<Entry> ascending = sortTarget::compare;
        return (isDescending ? ascending.reversed() : ascending).thenComparing(Entry::key);
    }

    boolean matches(KeyRow row) {
        return mod.contains(row.place().revision()) && create.contains(row.createRevision());
    }

    void write(Encoder out) {
        span.write(out);
        out.choice(detail).number(limit).choice(sortTarget).flag(isDescending);
        out.number(mod.min()).number(mod.max()).number(create.min()).number(create.max());
    }

    static Selection read(Decoder in) {
        return new Selection(
                KeySpan.read(in),
                in.oneOf(Detail.values()),
                in.number(),
                in.oneOf(Target.values()),
                in.flag(),
                new Bounds(in.number(), in.number()),
                new Bounds(in.number(), in.number()));
    }
}
