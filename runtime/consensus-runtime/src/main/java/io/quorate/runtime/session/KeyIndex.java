package io.quorate.runtime.session;

import io.quorate.api.Bytes;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Finds {@linkplain UsedKey#pack packed keys} by name, without an object for each. It consists of many hash tables with
 * linear probing, so that resizing one holds up no command for long.
 */
final class KeyIndex {

    private static final int TABLE_BITS = 6;
    private static final int BUCKETS_MIN = 8;
    private static final long ODD_MULTIPLIER = 0x9e3779b97f4a7c15L;

    /** Clients choose the names, and must not be able to choose ones that collide. */
    private final long seed = new SplittableRandom().nextLong();

    private final @Nullable Table[] tables = new Table[1 << TABLE_BITS];

    byte @Nullable [] get(Bytes name) {
        int hash = hash(name);
        Table table = tableOf(hash);
        return table.keys[table.bucketOf(name, hash)];
    }

    /** Adds a key whose name is not in the index. */
    void add(byte[] packed) {
        int hash = hash(UsedKey.nameOf(packed));
        tableOf(hash).add(packed, hash);
    }

    /** Removes a key that is in the index. */
    void remove(Bytes name) {
        int hash = hash(name);
        Table table = tableOf(hash);
        table.remove(table.bucketOf(name, hash));
    }

    private int hash(Bytes name) {
        long hash = seed;
        for (int i = 0; i < name.size(); i++) {
            hash = (hash ^ name.get(i)) * ODD_MULTIPLIER;
            hash ^= hash >>> Integer.SIZE;
        }
        return (int) hash;
    }

    private Table tableOf(int hash) {
        int index = hash >>> (Integer.SIZE - TABLE_BITS);
        Table table = tables[index];
        if (table == null) {
            table = new Table();
            tables[index] = table;
        }
        return table;
    }

    private static final class Table {
        private byte[] @Nullable [] keys = new byte[BUCKETS_MIN][];
        private int[] hashes = new int[BUCKETS_MIN];
        private int size;

        /** The bucket of the key with this name; a free one if there is none. */
        int bucketOf(Bytes name, int hash) {
            for (int bucket = wrap(hash); ; bucket = wrap(bucket + 1)) {
                byte[] key = keys[bucket];
                if (key == null
                        || (hashes[bucket] == hash && UsedKey.nameOf(key).equals(name))) {
                    return bucket;
                }
            }
        }

        void add(byte[] key, int hash) {
            if (++size > keys.length / 4 * 3) {
                resize(2 * keys.length);
            }
            place(key, hash);
        }

        private void place(byte[] key, int hash) {
            int bucket = wrap(hash);
            while (keys[bucket] != null) {
                bucket = wrap(bucket + 1);
            }
            keys[bucket] = key;
            hashes[bucket] = hash;
        }

        /** Frees a bucket, and places the keys behind it again, since a search ends at a free one. */
        void remove(int bucket) {
            keys[bucket] = null;
            for (int next = wrap(bucket + 1); ; next = wrap(next + 1)) {
                byte[] key = keys[next];
                if (key == null) {
                    break;
                }
                keys[next] = null;
                place(key, hashes[next]);
            }
            if (--size < keys.length / 8 && keys.length > BUCKETS_MIN) {
                resize(keys.length / 2);
            }
        }

        private void resize(int buckets) {
            byte[] @Nullable [] oldKeys = keys;
            int[] oldHashes = hashes;
            keys = new byte[buckets][];
            hashes = new int[buckets];
            for (int bucket = 0; bucket < oldKeys.length; bucket++) {
                byte[] key = oldKeys[bucket];
                if (key != null) {
                    place(key, oldHashes[bucket]);
                }
            }
        }

        private int wrap(int bucket) {
            return bucket & (keys.length - 1);
        }
    }
}
