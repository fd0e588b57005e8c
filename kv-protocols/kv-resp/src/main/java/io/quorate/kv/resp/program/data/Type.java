package io.quorate.kv.resp.program.data;

import java.util.List;
import java.util.Locale;

/** The type of a key's value. */
public enum Type {
    STRING(1),
    LIST(2),
    SET(3),
    ZSET(4),
    HASH(5),
    STREAM(6),

    /** A string that is stored as {@link Extents}. Clients cannot tell it from another string. */
    LONG_STRING(7);

    private static final List<Type> ALL = List.of(values());

    private final byte code;

    Type(int code) {
        this.code = (byte) code;
    }

    /** The byte that stands for this type in the store. */
    byte code() {
        return code;
    }

    static Type ofCode(byte code) {
        return ALL.get(code - 1);
    }

    /** The type's name in TYPE and SCAN. */
    public String word() {
        return (isString() ? STRING : this).name().toLowerCase(Locale.ROOT);
    }

    /** How many elements this many cells of its tree hold. */
    long elements(long cells) {
        return isString() ? 0 : this == ZSET ? cells / 2 : cells;
    }

    public boolean isString() {
        return this == STRING || this == LONG_STRING;
    }
}
