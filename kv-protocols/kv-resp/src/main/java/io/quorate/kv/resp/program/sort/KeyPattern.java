package io.quorate.kv.resp.program.sort;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.Budget;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.Entry;
import io.quorate.kv.resp.program.data.StoredString;
import io.quorate.kv.resp.program.data.Type;
import io.quorate.kv.resp.program.hash.Hash;
import io.quorate.kv.resp.program.wire.Text;
import org.jspecify.annotations.Nullable;

/**
 * A pattern of SORT's options BY and GET. Replacing its first {@code *} with an element gives the key of a string, or
 * the key of a hash if {@code ->} and a field follow. The pattern {@code #} stands for the element itself.
 *
 * @param suffix what follows the star in the key; null if there is no star
 */
record KeyPattern(
        Bytes prefix, @Nullable Bytes suffix, @Nullable Bytes field) {

    static final KeyPattern ELEMENT = new KeyPattern(Text.bytes("#"), null, null);

    private static final String ARROW = "->";

    /**
     * The steps charged for each byte that a lookup reads. A program call caches the keys that it reads, so this charge
     * makes the work limit also bound the size of that cache.
     */
    private static final int HELD_BYTE_STEPS = 8;

    static KeyPattern parse(Bytes pattern) {
        String text = Text.of(pattern);
        int star = text.indexOf('*');
        if (star < 0) {
            return new KeyPattern(pattern, null, null);
        }
        int arrow = text.indexOf(ARROW, star);
        boolean hasField = arrow >= 0 && arrow + ARROW.length() < text.length();
        return new KeyPattern(
                pattern.slice(0, star),
                pattern.slice(star + 1, hasField ? arrow : pattern.size()),
                hasField ? pattern.slice(arrow + ARROW.length(), pattern.size()) : null);
    }

    boolean hasStar() {
        return suffix != null;
    }

    /** The value for an element; null if there is none, or its key has another type. */
    @Nullable
    Bytes lookUp(Database db, Bytes element) {
        db.budget().spend(Budget.KEY_STEPS);
        if (suffix == null) {
            return equals(ELEMENT) ? element : null;
        }
        Bytes key = prefix.concat(element).concat(suffix);
        Entry entry = db.get(key);
        int bytes = Budget.KEY_STEPS + (entry == null ? key.size() : entry.storedBytes());
        db.budget().spend((long) HELD_BYTE_STEPS * bytes);
        if (entry == null || !(field == null ? entry.type().isString() : entry.type() == Type.HASH)) {
            return null;
        }
        return field == null ? new StoredString(db, key, entry).whole() : new Hash(db.view(entry)).get(field);
    }
}
