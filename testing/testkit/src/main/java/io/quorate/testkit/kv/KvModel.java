package io.quorate.testkit.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.KvEntry;
import io.quorate.kv.KvOperation;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.KvStore;
import io.quorate.kv.PositionedOperation;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.RangeResult;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;

/**
 * A simple reference model of a key-value store, and a generator of random operations. It compares keys as hexadecimal
 * text, so that its order does not come from the code under test.
 */
final class KvModel {

    private static final List<String> FAMILIES = List.of(KvStore.DEFAULT_COLUMN_FAMILY, "b", "c.d");
    private static final byte[] ALPHABET = {0, 1, 0x7F, (byte) 0x80, (byte) 0xFF};

    private final Random random;
    private final Map<String, TreeMap<String, KvEntry>> families = new TreeMap<>();
    private long position;

    KvModel(long seed) {
        random = new Random(seed);
        families.put(KvStore.DEFAULT_COLUMN_FAMILY, new TreeMap<>());
    }

    /** Applies a few random operations to the store and to this model, and compares the outcomes. */
    void applyTo(KvStore store) {
        List<PositionedOperation> operations = new ArrayList<>();
        List<Boolean> done = new ArrayList<>();
        int count = 1 + random.nextInt(20);
        for (int i = 0; i < count; i++) {
            position += 1 + random.nextInt(3);
            KvOperation operation = operation();
            operations.add(new PositionedOperation(position, operation));
            done.add(apply(operation));
        }
        List<KvOutcome> outcomes = store.apply(operations);
        assertThat(outcomes).hasSameSizeAs(operations);
        for (int i = 0; i < outcomes.size(); i++) {
            if (done.get(i)) {
                assertThat(outcomes.get(i))
                        .isEqualTo(new KvOutcome.Done(operations.get(i).position()));
            } else {
                assertThat(outcomes.get(i)).isInstanceOf(KvOutcome.Rejected.class);
            }
        }
        assertThat(store.appliedPosition()).isEqualTo(position);
    }

    private KvOperation operation() {
        int choice = random.nextInt(100);
        if (choice < 4) {
            return new KvOperation.CreateColumnFamily(family());
        }
        if (choice < 7) {
            return new KvOperation.DropColumnFamily(family());
        }
        return choice < 35 ? new KvOperation.Delete(family(), key()) : new KvOperation.Put(family(), key(), value());
    }

    /** Applies an operation, and returns whether it was done. */
    private boolean apply(KvOperation operation) {
        return operation.dispatch(new Applier());
    }

    private final class Applier implements KvOperation.Handler<Boolean> {
        @Override
        public Boolean onPut(KvOperation.Put put) {
            TreeMap<String, KvEntry> family = families.get(put.columnFamily());
            if (family == null || put.key().isEmpty()) {
                return false;
            }
            family.put(put.key().toHex(), new KvEntry(put.key(), put.value()));
            return true;
        }

        @Override
        public Boolean onDelete(KvOperation.Delete delete) {
            TreeMap<String, KvEntry> family = families.get(delete.columnFamily());
            if (family == null || delete.key().isEmpty()) {
                return false;
            }
            family.remove(delete.key().toHex());
            return true;
        }

        @Override
        public Boolean onCreateColumnFamily(KvOperation.CreateColumnFamily create) {
            return families.putIfAbsent(create.columnFamily(), new TreeMap<>()) == null;
        }

        @Override
        public Boolean onDropColumnFamily(KvOperation.DropColumnFamily drop) {
            return !drop.columnFamily().equals(KvStore.DEFAULT_COLUMN_FAMILY)
                    && families.remove(drop.columnFamily()) != null;
        }
    }

    void compareGet(KvStore store) {
        String family = existingFamily();
        Bytes key = key();
        assertThat(store.get(family, key))
                .isEqualTo(Optional.ofNullable(entries(family).get(key.toHex())).map(KvEntry::value));
    }

    void compareRange(KvStore store) {
        Bytes one = key();
        Bytes other = key();
        Bytes begin = one.toHex().compareTo(other.toHex()) <= 0 ? one : other;
        Optional<Bytes> end = random.nextInt(4) == 0 ? Optional.empty() : Optional.of(begin.equals(one) ? other : one);
        RangeQuery query = new RangeQuery(
                existingFamily(), begin, end, 1 + random.nextInt(30), random.nextBoolean(), random.nextBoolean());
        assertThat(store.range(query)).as("%s", query).isEqualTo(range(query));
    }

    private RangeResult range(RangeQuery query) {
        List<KvEntry> found = new ArrayList<>();
        entries(query.columnFamily()).forEach((hex, entry) -> {
            boolean inside = hex.compareTo(query.begin().toHex()) >= 0
                    && query.end().map(end -> hex.compareTo(end.toHex()) < 0).orElse(true);
            if (inside) {
                found.add(query.keysOnly() ? new KvEntry(entry.key(), Bytes.EMPTY) : entry);
            }
        });
        if (query.reverse()) {
            found.sort(
                    Comparator.comparing((KvEntry entry) -> entry.key().toHex()).reversed());
        }
        int kept = Math.min(query.limit(), found.size());
        return new RangeResult(found.subList(0, kept), kept < found.size());
    }

    void compareAll(KvStore store) {
        assertThat(store.columnFamilies()).containsExactlyElementsOf(families.keySet());
        families.forEach((name, entries) ->
                assertThat(KvStoreFixture.all(store, name)).containsExactlyElementsOf(entries.values()));
    }

    private TreeMap<String, KvEntry> entries(String family) {
        return families.getOrDefault(family, new TreeMap<>());
    }

    private String family() {
        return FAMILIES.get(random.nextInt(FAMILIES.size()));
    }

    private String existingFamily() {
        List<String> names = List.copyOf(families.keySet());
        return names.get(random.nextInt(names.size()));
    }

    /** Draws a key from a small set, so that keys repeat. It is sometimes empty. */
    private Bytes key() {
        byte[] key = new byte[random.nextInt(5)];
        for (int i = 0; i < key.length; i++) {
            key[i] = ALPHABET[random.nextInt(ALPHABET.length)];
        }
        return Bytes.wrap(key);
    }

    private Bytes value() {
        byte[] value = new byte[random.nextInt(3) == 0 ? random.nextInt(2000) : random.nextInt(9)];
        random.nextBytes(value);
        return Bytes.wrap(value);
    }
}
