package io.quorate.mock.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusException;
import io.quorate.mock.core.MockMessage.Entry;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class MockLogTest {

    private final RecordedEffects host = new RecordedEffects();
    private final List<Entry> expected = new ArrayList<>();

    @Test
    void everyEntryIsReadableAfterEvictionTruncationAndReplay() {
        Random random = new Random(7);
        MockLog log = new MockLog();
        for (int batch = 1; batch <= 400; batch++) {
            if (random.nextInt(10) == 0) {
                log.saveEpoch(log.epoch() + 1, 0, host.effects);
                put(log, Math.max(1, expected.size() - random.nextInt(2_000)), "instead");
            }
            for (int i = random.nextInt(300); i >= 0; i--) {
                put(log, expected.size() + 1, batch + "/" + i);
            }
            log.onDurable(host.records.size());
        }
        assertThat(log.lastPosition()).isGreaterThan(20_000);
        assertThat(log.entry(1)).as("evicted").isNull();
        assertEntries(log);

        MockLog recovered = new MockLog();
        for (int lsn = 1; lsn <= host.records.size(); lsn++) {
            recovered.replay(lsn, host.records.get(lsn - 1));
        }
        assertEntries(recovered);
        assertThat(recovered.durablePosition()).isEqualTo(recovered.lastPosition());

        recovered.saveEpoch(recovered.epoch() + 1, 0, host.effects);
        put(recovered, 10, "instead");
        put(recovered, 11, "behind");
        assertEntries(recovered);
        assertThat(recovered.durablePosition()).isEqualTo(9);
        recovered.onDurable(host.records.size());
        assertThat(recovered.durablePosition()).isEqualTo(recovered.lastPosition());
    }

    /** The logs of earlier releases have these bytes. */
    @Test
    void recordsKeepTheirBytes() {
        MockLog log = new MockLog();
        log.saveEpoch(3, 2, host.effects);
        for (int position = 1; position <= 5; position++) {
            put(log, position, "hi");
        }

        assertThat(host.records)
                .map(record -> HexFormat.of().formatHex(record.toByteArray()))
                .startsWith("01000000000000000300000002")
                .endsWith("020000000000000005000000000000000300000000026869");
    }

    @Test
    void replayRejectsALogWithGaps() {
        MockLog log = new MockLog();
        put(log, 1, "first");
        put(log, 2, "second");

        assertThatThrownBy(() -> new MockLog().replay(2, host.records.get(0))).isInstanceOf(ConsensusException.class);
        assertThatThrownBy(() -> new MockLog().replay(1, host.records.get(1))).isInstanceOf(ConsensusException.class);
    }

    private void put(MockLog log, int position, String command) {
        Entry entry = new Entry(log.epoch(), false, Bytes.utf8(command));
        expected.subList(position - 1, expected.size()).clear();
        expected.add(entry);
        log.put(position, entry, host.effects);
    }

    private void assertEntries(MockLog log) {
        assertThat(log.lastPosition()).isEqualTo(expected.size());
        for (int position = 1; position <= expected.size(); position++) {
            if (log.entry(position) == null) {
                log.load(position, host.effects);
                RecordedEffects.Load load = host.loads.remove(0);
                int end = (int) Math.min(load.toLsn(), load.fromLsn() + 500);
                List<Bytes> records = host.records.subList((int) load.fromLsn() - 1, end);
                log.onLoaded(load.fromLsn(), List.copyOf(records));
            }
            Entry entry = expected.get(position - 1);
            assertThat(log.entry(position)).isEqualTo(entry);
            assertThat(log.epochAt(position)).isEqualTo(entry.epoch());
        }
    }
}
