package io.quorate.raft.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Random;
import org.junit.jupiter.api.Test;

class EntryIndexTest {

    private final EntryIndex table = new EntryIndex();
    private final Deque<Entry> expected = new ArrayDeque<>();
    private long lsn;

    private void add() {
        Entry entry = Entry.of(table.last() + 1, 1 + lsn / 100, Entry.Kind.COMMAND, Bytes.utf8("c" + lsn));
        table.add(entry, ++lsn);
        expected.addLast(entry);
    }

    private void assertHoldsWhatIsExpected() {
        assertThat(table.last() - table.first() + 1).isEqualTo(expected.size());
        long index = table.first();
        for (Entry entry : expected) {
            assertThat(table.entry(index)).isSameAs(entry);
            assertThat(table.term(index)).isEqualTo(entry.term());
            assertThat(table.size(index)).isEqualTo(entry.size());
            assertThat(index == table.first() || table.lsn(index) > table.lsn(index - 1))
                    .isTrue();
            index++;
        }
    }

    /** Grows and shrinks many times, so that the rows go round the ring. */
    @Test
    void holdsWhatWasAddedAndNeitherCutNorDropped() {
        Random random = new Random(1);
        table.startAt(7);
        for (int round = 0; round < 300; round++) {
            for (int i = random.nextInt(round % 50 == 0 ? 10_000 : 100); i >= 0; i--) {
                add();
            }
            for (int i = random.nextInt(expected.size()) / 3; i > 0; i--) {
                expected.removeLast();
            }
            table.cutFrom(table.first() + expected.size());
            int dropped = random.nextInt(expected.size() + 1);
            for (int i = 0; i < dropped; i++) {
                expected.removeFirst();
            }
            table.dropBelow(table.first() + dropped);
            assertHoldsWhatIsExpected();
        }
    }

    @Test
    void anIndexOutsideTheTableDoesNotWrapAround() {
        table.startAt(7);
        add();

        assertThatThrownBy(() -> table.term(6)).isInstanceOf(IndexOutOfBoundsException.class);
        assertThatThrownBy(() -> table.term(8)).isInstanceOf(IndexOutOfBoundsException.class);
    }
}
