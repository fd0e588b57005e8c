package io.quorate.kv.resp.program.dump;

import io.quorate.kv.resp.program.data.Type;
import java.util.Optional;
import java.util.stream.Stream;

/** The RDB value encodings that RESTORE can read, each with its type byte. */
enum RdbType {
    STRING(0, Type.STRING),
    LIST(1, Type.LIST),
    SET(2, Type.SET),
    ZSET_WITH_TEXT_SCORES(3, Type.ZSET),
    HASH(4, Type.HASH),
    ZSET(5, Type.ZSET),
    LIST_ZIPLIST(10, Type.LIST),
    SET_OF_INTEGERS(11, Type.SET),
    ZSET_ZIPLIST(12, Type.ZSET),
    HASH_ZIPLIST(13, Type.HASH),
    LIST_OF_ZIPLISTS(14, Type.LIST),
    STREAM_WITHOUT_COUNTERS(15, Type.STREAM),
    HASH_LISTPACK(16, Type.HASH),
    ZSET_LISTPACK(17, Type.ZSET),
    LIST_OF_LISTPACKS(18, Type.LIST),
    STREAM(19, Type.STREAM),
    SET_LISTPACK(20, Type.SET),
    STREAM_WITH_ACTIVE_TIMES(21, Type.STREAM),
    STREAM_WITH_PRODUCERS(26, Type.STREAM),
    STREAM_WITH_RELEASED_ITEMS(27, Type.STREAM);

    private final int code;
    private final Type type;

    RdbType(int code, Type type) {
        this.code = code;
        this.type = type;
    }

    static Optional<RdbType> ofCode(int code) {
        return Stream.of(values()).filter(each -> each.code == code).findFirst();
    }

    /** Whether this stream encoding has all the fields of the other, that is, whether it is the same or newer. */
    boolean includes(RdbType other) {
        return code >= other.code;
    }

    int code() {
        return code;
    }

    Type type() {
        return type;
    }
}
