package io.quorate.paxos.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecordsTest {

    private static final long BALLOT = Ballot.of(7, NodeId.of(3));
    private static final List<Item> ITEMS = List.of(
            new Item(4, BALLOT, 0, Value.command(Bytes.utf8("set"))),
            new Item(5, Ballot.of(2, NodeId.of(1)), 0, Value.NOOP),
            new Item(9, BALLOT, 7, Value.barrier(BALLOT)));

    @Test
    void readsTheRecordsThatItWrote() {
        List<Object> read = new ArrayList<>();
        Records.Reader reader = new Records.Reader() {
            @Override
            public void promised(long ballot) {
                read.add(ballot);
            }

            @Override
            public void accepted(Item item) {
                read.add(item);
            }

            @Override
            public void chosen(Item item) {
                read.add(item.slot());
            }

            @Override
            public void checkpoint(long promised, long trimmed, long decided) {
                read.add(List.of(promised, trimmed, decided));
            }
        };
        Records.read(Records.promised(BALLOT), reader);
        Records.read(Records.accepted(ITEMS), reader);
        Records.read(Records.chosen(ITEMS), reader);
        Records.read(Records.checkpoint(BALLOT, 3, 9), reader);
        assertThat(read)
                .containsExactly(BALLOT, ITEMS.get(0), ITEMS.get(1), ITEMS.get(2), 4L, 5L, 9L, List.of(BALLOT, 3L, 9L));
    }

    @Test
    void aRecordThatIsCutIsRefused() {
        Bytes whole = Records.accepted(ITEMS);
        for (int end = 0; end < whole.size(); end++) {
            Bytes part = whole.slice(0, end);
            assertThatThrownBy(() -> Records.read(part, new Acceptor(Bench.config("majority"), Duration.ofMillis(10))))
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }
}
