package io.quorate.kv.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvOperation;
import io.quorate.kv.KvStore;
import io.quorate.kv.PositionedOperation;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ExactSizeTest {
    private final KvStore store = MemoryStores.open();
    private final ExactSize size = new ExactSize(store);
    private final Random random = new Random(1);

    private void write(int count, boolean drops) {
        List<KvOperation> operations = new ArrayList<>();
        if (drops) {
            operations.add(new KvOperation.DropColumnFamily("other"));
        }
        if (drops || !store.columnFamilies().contains("other")) {
            operations.add(new KvOperation.CreateColumnFamily("other"));
        }
        for (int i = 0; i < count; i++) {
            String family = random.nextInt(4) == 0 ? "other" : KvStore.DEFAULT_COLUMN_FAMILY;
            Bytes key = Bytes.utf8("k" + random.nextInt(300));
            operations.add(
                    random.nextInt(4) == 0
                            ? new KvOperation.Delete(family, key)
                            : new KvOperation.Put(family, key, Bytes.wrap(new byte[random.nextInt(40_000)])));
        }
        long position = store.appliedPosition() + 1;
        size.apply(operations.stream()
                .map(each -> new PositionedOperation(position, each))
                .toList());
    }

    private long scanned() {
        long[] bytes = {0};
        for (String family : store.columnFamilies()) {
            store.read(view -> {
                StateRecords.scan(view, KeyRange.all(family), false, (key, value) -> {
                    bytes[0] += key.size() + value.size();
                    return true;
                });
                return view;
            });
        }
        return bytes[0];
    }

    @Test
    void isExactAlthoughKeysChangeDuringTheCount() throws InterruptedException {
        write(1_000, false);
        int steps = 0;
        while (!size.countMore()) {
            write(300, ++steps == 2);
        }
        assertThat(steps).isGreaterThan(2);
        for (int i = 0; i < 4; i++) {
            assertThat(size.bytes()).isEqualTo(scanned());
            write(300, i == 1);
        }
    }

    @Test
    void countsAnewAfterARestore() throws IOException, InterruptedException {
        write(20, false);
        long before = scanned();
        InputStream snapshot = MemoryStores.snapshotOf(store);
        write(20, false);
        countAll();
        size.restore(1, snapshot);
        countAll();
        assertThat(size.bytes()).isEqualTo(before);
    }

    private void countAll() throws InterruptedException {
        boolean isDone = false;
        while (!isDone) {
            isDone = size.countMore();
        }
    }
}
