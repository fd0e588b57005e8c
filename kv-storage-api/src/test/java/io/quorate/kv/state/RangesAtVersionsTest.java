package io.quorate.kv.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.StateSnapshot;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvEntry;
import io.quorate.kv.KvOperation;
import io.quorate.kv.PositionedCommand;
import io.quorate.kv.RangeQuery;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Reads of ranges at old versions, whose readers share what they know about written keys. */
class RangesAtVersionsTest {

    private static final int KEYS = 900;

    private final Random random = new Random(1);
    private final VersionedStore store = new VersionedStore(MemoryStores.packing(MemoryStores.open()));
    private final TreeMap<Bytes, Bytes> present = new TreeMap<>();
    private final TreeMap<Long, TreeMap<Bytes, Bytes>> past = new TreeMap<>();

    /** Writes some keys, and remembers the state. */
    private void write(int count) {
        List<PositionedCommand> commands = new ArrayList<>();
        long position = store.appliedPosition();
        for (int i = 0; i < count; i++) {
            Bytes key = Bytes.utf8("k" + (1_000 + random.nextInt(KEYS)));
            Bytes value = Bytes.utf8("v" + random.nextInt(3));
            boolean put = random.nextInt(3) > 0;
            KvOperation operation =
                    put ? new KvOperation.Put("default", key, value) : new KvOperation.Delete("default", key);
            if (put) {
                present.put(key, value);
            } else {
                present.remove(key);
            }
            KvCommand command = new KvCommand(new KvCommand.Write(operation), Optional.empty(), 0);
            commands.add(new PositionedCommand(++position, command));
        }
        store.apply(commands);
        past.put(position, new TreeMap<>(present));
    }

    private List<KvEntry> read(long version, boolean reverse) {
        return store.range(new RangeQuery("default", Bytes.EMPTY, Optional.empty(), KEYS, reverse, false), version)
                .entries();
    }

    private void compareAll() {
        List<Long> versions = new ArrayList<>(past.keySet());
        for (int i = 0; i < 40; i++) {
            long version = versions.get(random.nextInt(versions.size()));
            boolean reverse = random.nextBoolean();
            TreeMap<Bytes, Bytes> then = past.get(version);
            List<KvEntry> expected = new ArrayList<>();
            (reverse ? then.descendingMap() : then).forEach((key, value) -> expected.add(new KvEntry(key, value)));
            assertThat(read(version, reverse)).as("version %s", version).isEqualTo(expected);
        }
    }

    @Test
    void readersSeeEachVersionAsItWas() {
        for (int i = 0; i < 20; i++) {
            write(random.nextInt(1_500));
            compareAll();
        }
    }

    @Test
    void readersForgetWhatTheyKnewAboutAnotherState() throws IOException {
        write(600);
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        try (StateSnapshot snapshot = store.snapshot()) {
            snapshot.writeTo(written);
        }
        long position = store.appliedPosition();
        TreeMap<Bytes, Bytes> then = new TreeMap<>(present);
        write(600);
        compareAll();

        store.restore(position, new ByteArrayInputStream(written.toByteArray()));
        present.clear();
        present.putAll(then);
        past.keySet().removeIf(version -> version > position);
        write(600);

        compareAll();
    }
}
