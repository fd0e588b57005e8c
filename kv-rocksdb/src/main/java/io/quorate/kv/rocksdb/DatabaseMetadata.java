package io.quorate.kv.rocksdb;

import io.quorate.api.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.ReadTier;
import org.rocksdb.RocksIterator;

/**
 * The metadata of a database, which it keeps in the system family (RocksDB's {@code default} column family).
 *
 * @param position the applied position
 * @param ids the names of the column families, with the ids of their RocksDB families
 */
record DatabaseMetadata(long position, Map<String, Long> ids) {

    private static final long FORMAT = 1;

    private static final byte[] FORMAT_KEY = utf8("format");
    private static final byte[] POSITION_KEY = utf8("position");
    private static final String FAMILY_PREFIX = "family/";

    /**
     * Reads the metadata of a database.
     *
     * @throws ForeignDatabaseException if this store did not create the database, or a newer version did
     */
    static DatabaseMetadata read(NativeDatabase db) throws IOException {
        requireKnownFormat(db);
        long position = number(db, db.get(db.system(), POSITION_KEY));
        Map<String, Long> ids = new TreeMap<>();
        try (ReadOptions reading = new ReadOptions();
                RocksIterator entries = db.iterator(db.system(), reading)) {
            for (entries.seek(utf8(FAMILY_PREFIX)); entries.isValid(); entries.next()) {
                String key = new String(entries.key(), StandardCharsets.UTF_8);
                if (!key.startsWith(FAMILY_PREFIX)) {
                    break;
                }
                ids.put(key.substring(FAMILY_PREFIX.length()), number(db, entries.value()));
            }
            db.requireNoError(entries);
        }
        return new DatabaseMetadata(position, ids);
    }

    /** The applied position according to the table files alone, ignoring the memtables. */
    static long flushedPosition(NativeDatabase db) throws IOException {
        try (ReadOptions reading = new ReadOptions().setReadTier(ReadTier.PERSISTED_TIER)) {
            return number(db, db.get(db.system(), reading, POSITION_KEY));
        }
    }

    private static void requireKnownFormat(NativeDatabase db) throws IOException {
        byte[] stored = db.get(db.system(), FORMAT_KEY);
        if (stored == null) {
            throw db.isEmpty(db.system()) || db.get(db.system(), POSITION_KEY) != null
                    ? new DamagedDatabaseException(db.directory(), "has lost its catalog", null)
                    : new ForeignDatabaseException(db.directory(), "was not created by this store");
        }
        long format = number(db, stored);
        if (format != FORMAT) {
            throw new ForeignDatabaseException(db.directory(), "has format " + format);
        }
    }

    private static long number(NativeDatabase db, byte @Nullable [] value) throws IOException {
        if (value == null || value.length != Long.BYTES) {
            throw new DamagedDatabaseException(
                    db.directory(), "is damaged: its catalog has no valid number where there should be one", null);
        }
        return ByteBuffer.wrap(value).getLong();
    }

    static void putFormat(EncodedBatch batch) {
        put(batch, FORMAT_KEY, FORMAT);
    }

    static void putPosition(EncodedBatch batch, long position) {
        put(batch, POSITION_KEY, position);
    }

    static void putFamily(EncodedBatch batch, Family family) {
        put(batch, utf8(FAMILY_PREFIX + family.name()), family.id());
    }

    static void deleteFamily(EncodedBatch batch, String name) {
        batch.delete(NativeDatabase.SYSTEM, Bytes.wrap(utf8(FAMILY_PREFIX + name)));
    }

    private static void put(EncodedBatch batch, byte[] key, long number) {
        byte[] value = ByteBuffer.allocate(Long.BYTES).putLong(number).array();
        batch.put(NativeDatabase.SYSTEM, Bytes.wrap(key), Bytes.wrap(value));
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
