package io.quorate.kv.etcd.program;

import io.quorate.api.Bytes;
import io.quorate.kv.program.KeyRanges;
import io.quorate.kv.program.Scan;
import java.util.Optional;

/**
 * A single key or a range of keys, as in etcd's requests.
 *
 * @param rangeEnd the exclusive end of the range; empty for the single key, or {@link #NO_END} for an open range
 */
public record KeySpan(Bytes key, Bytes rangeEnd) implements Comparable<KeySpan> {

    /** The end of a range without an upper bound: one zero byte, as in etcd. */
    public static final Bytes NO_END = Bytes.wrap(new byte[1]);

    /**
     * The span of all keys. It starts at the key of one zero byte (the same bytes as {@link #NO_END}), which is the
     * smallest key, since no key is empty.
     */
    public static final KeySpan ALL = new KeySpan(NO_END, NO_END);

    public static KeySpan of(Bytes key) {
        return new KeySpan(key, Bytes.EMPTY);
    }

    /** Compares two results of {@link #end}. */
    public static int compareEnds(Bytes one, Bytes other) {
        boolean oneIsOpen = one.equals(NO_END);
        boolean otherIsOpen = other.equals(NO_END);
        return oneIsOpen || otherIsOpen ? Boolean.compare(oneIsOpen, otherIsOpen) : one.compareTo(other);
    }

    /** Whether a key comes before a result of {@link #end}. */
    public static boolean isBefore(Bytes key, Bytes end) {
        return key.compareTo(end) < 0 || end.equals(NO_END);
    }

    public boolean isSingle() {
        return rangeEnd.isEmpty();
    }

    /** The first key after the span, or {@link #NO_END}. */
    public Bytes end() {
        return isSingle() ? key.concat(NO_END) : rangeEnd;
    }

    public boolean contains(Bytes other) {
        return isSingle() ? key.equals(other) : key.compareTo(other) <= 0 && isBefore(other, rangeEnd);
    }

    public boolean isWithin(KeyRanges keys) {
        return isSingle() ? keys.contains(key) : keys.covers(key, bound());
    }

    /** The first key after the span, if there is one. */
    public Optional<Bytes> bound() {
        return rangeEnd.equals(NO_END) ? Optional.empty() : Optional.of(end());
    }

    /** The rest of the span, starting at the given key. */
    public KeySpan from(Bytes first) {
        return new KeySpan(first, rangeEnd);
    }

    /** An order that keeps a hash map fast when a client chooses spans with equal hashes. */
    @Override
    public int compareTo(KeySpan other) {
        return key.equals(other.key) ? rangeEnd.compareTo(other.rangeEnd) : key.compareTo(other.key);
    }

    Scan scan() {
        return rangeEnd.equals(NO_END) ? Scan.from(key) : Scan.between(key, end());
    }

    void write(Encoder out) {
        out.bytes(key).bytes(rangeEnd);
    }

    static KeySpan read(Decoder in) {
        return new KeySpan(in.bytes(), in.bytes());
    }
}
