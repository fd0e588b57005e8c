package io.quorate.kv.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Assume;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.AlphaChars;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.constraints.StringLength;
import net.jqwik.api.lifecycle.AfterProperty;
import net.jqwik.api.lifecycle.BeforeProperty;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/** The encodings that this module writes by hand: write batches, and the catalog. */
class StoredFormatsTest {

    private record Entry(Bytes key, Optional<Bytes> value) {}

    private Path directory;
    private NativeDatabase db;
    private ColumnFamilyHandle other;

    @BeforeProperty
    void open() throws IOException {
        NativeLibrary.load();
        directory = Files.createTempDirectory("quorate-formats-");
        db = NativeDatabase.create(directory, RocksTuning.FOR_CHECKPOINTS);
        other = db.createFamilies(List.of("other")).get(0);
    }

    @AfterProperty
    void close() throws IOException {
        db.close();
        StoreDirectory.deleteTree(directory);
    }

    /** The sizes are around the limits of a varint of one and of two bytes. */
    @Provide
    Arbitrary<List<Entry>> entries() {
        Arbitrary<Bytes> bytes = Combinators.combine(
                        Arbitraries.of(0, 1, 127, 128, 16_383, 16_384), Arbitraries.of("a", "b"))
                .as((size, letter) -> Bytes.utf8(letter.repeat(size)));
        return Combinators.combine(bytes, bytes.optional())
                .as(Entry::new)
                .list()
                .ofMaxSize(6);
    }

    @Property(tries = 100, seed = "1")
    void batchHasTheBytesThatRocksDbWouldWrite(@ForAll("entries") List<Entry> entries, @ForAll boolean inSystem)
            throws RocksDBException {
        ColumnFamilyHandle family = inSystem ? db.system() : other;
        EncodedBatch batch = new EncodedBatch();
        try (WriteBatch expected = new WriteBatch()) {
            for (Entry entry : entries) {
                if (entry.value().isPresent()) {
                    batch.put(family.getID(), entry.key(), entry.value().get());
                    expected.put(
                            family,
                            entry.key().toByteArray(),
                            entry.value().get().toByteArray());
                } else {
                    batch.delete(family.getID(), entry.key());
                    expected.delete(family, entry.key().toByteArray());
                }
            }
            assertThat(batch.encode()).isEqualTo(expected.data());
        }
    }

    @Property(tries = 100, seed = "1")
    void catalogSurvivesARoundTrip(
            @ForAll long position,
            @ForAll @Size(max = 5) Map<@AlphaChars @StringLength(min = 1, max = 64) String, Long> ids)
            throws IOException {
        EncodedBatch batch = new EncodedBatch();
        DatabaseMetadata.putFormat(batch);
        DatabaseMetadata.putPosition(batch, position);
        ids.forEach((name, id) -> DatabaseMetadata.putFamily(batch, new Family(name, id, db.system())));
        db.writeUnlogged(batch);

        assertThat(DatabaseMetadata.read(db)).isEqualTo(new DatabaseMetadata(position, ids));

        EncodedBatch cleanup = new EncodedBatch();
        ids.keySet().forEach(name -> DatabaseMetadata.deleteFamily(cleanup, name));
        db.writeUnlogged(cleanup);
    }

    @Property(tries = 20, seed = "1")
    void catalogWithANumberOfAnotherSizeIsDamaged(@ForAll @IntRange(max = 16) int size) throws IOException {
        Assume.that(size != Long.BYTES);
        EncodedBatch batch = new EncodedBatch();
        DatabaseMetadata.putFormat(batch);
        batch.put(NativeDatabase.SYSTEM, Bytes.utf8("position"), Bytes.wrap(new byte[size]));
        db.writeUnlogged(batch);

        assertThatThrownBy(() -> DatabaseMetadata.read(db)).isInstanceOf(DamagedDatabaseException.class);
    }
}
