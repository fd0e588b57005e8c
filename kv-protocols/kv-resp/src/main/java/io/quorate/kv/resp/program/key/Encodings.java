package io.quorate.kv.resp.program.key;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.Databases;
import io.quorate.kv.resp.program.data.Entry;
import io.quorate.kv.resp.program.data.Threshold;
import io.quorate.kv.resp.program.hash.Hash;
import io.quorate.kv.resp.program.set.MemberSet;
import io.quorate.kv.resp.program.wire.Text;
import io.quorate.kv.resp.program.zset.SortedSet;

/** Names the encoding that Redis would use for a value, given the current {@link Threshold}s. */
final class Encodings {

    private static final int EMBEDDED_BYTES_MAX = 44;

    private Encodings() {}

    static String of(Database db, Entry entry) {
        Databases all = db.all();
        return switch (entry.type()) {
            case STRING -> ofString(entry.value());
            case LONG_STRING -> "raw";
            case LIST -> "quicklist";
            case SET -> isIntset(all, new MemberSet(db.view(entry))) ? "intset" : "hashtable";
            case ZSET -> isListpack(all, new SortedSet(db.view(entry))) ? "listpack" : "skiplist";
            case HASH -> isListpack(all, new Hash(db.view(entry))) ? "listpack" : "hashtable";
            case STREAM -> "stream";
        };
    }

    private static String ofString(Bytes value) {
        if (Text.integer(value).isPresent()) {
            return "int";
        }
        return value.size() <= EMBEDDED_BYTES_MAX ? "embstr" : "raw";
    }

    private static boolean isIntset(Databases all, MemberSet set) {
        return set.size() <= Threshold.SET_MAX_INTSET_ENTRIES.get(all) && set.hasOnlyIntegers();
    }

    private static boolean isListpack(Databases all, SortedSet set) {
        return set.fits(Threshold.ZSET_MAX_LISTPACK_ENTRIES.get(all), Threshold.ZSET_MAX_LISTPACK_VALUE.get(all));
    }

    private static boolean isListpack(Databases all, Hash hash) {
        return hash.fits(Threshold.HASH_MAX_LISTPACK_ENTRIES.get(all), Threshold.HASH_MAX_LISTPACK_VALUE.get(all));
    }
}
