package io.quorate.paxos.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.Member;
import io.quorate.api.SnapshotInfo;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PaxosLogFormatTest {

    private static final Optional<SnapshotInfo> AT_ONE = Optional.of(new SnapshotInfo(1, Bytes.EMPTY, 0, 0));

    private final PaxosLogFormat format = new PaxosLogFormat();

    @Test
    void aRepairKeepsTheLastValuesAndThePromiseOfDroppedOnes() {
        assertThat(format.compact(List.of(accepted(2, 5), accepted(2, 6), accepted(1, 7)), AT_ONE))
                .containsExactly(accepted(2, 6), Records.checkpoint(7, 1, 1));
    }

    @Test
    void aSnapshotThatEndsBeforeTheLogIsRefused() {
        assertThatThrownBy(() -> format.compact(List.of(Records.checkpoint(5, 2, 2)), AT_ONE))
                .hasMessageContaining("begins after 2");
    }

    @Test
    void theSnapshotAndTheOutlinesNameTheMembers() {
        Configuration first = Configuration.of(0, 0, Member.voters("a:1"), "majority");
        Configuration grown = Configuration.of(3, 0, Member.voters("a:1", "b:1"), "majority");
        SnapshotInfo snapshot = new SnapshotInfo(1, new Configurations(first).header(1), 0, 0);
        Bytes change = format.outline(Records.accepted(List.of(new Item(3, 5, 0, grown.value()))));

        assertThat(format.memberships(List.of(Records.promised(5), accepted(2, 5), change), Optional.of(snapshot)))
                .containsExactly(first.membership(), grown.membership());
    }

    @Test
    void valuesBehindASnapshotCountOnlyIfTheNodeHasDecidedAndKeptThem() {
        assertThat(slots(accepted(1, 5), accepted(2, 5), Records.checkpoint(5, 0, 1)))
                .containsExactly(1L, 2L);
        assertThat(slots(accepted(1, 5), accepted(2, 5), Records.checkpoint(5, 1, 1)))
                .containsExactly(2L);
        assertThat(slots(accepted(1, 5), accepted(2, 5))).containsExactly(2L);
    }

    private Set<Long> slots(Bytes... log) {
        return format.entries(List.of(log), AT_ONE).epochs().keySet();
    }

    private static Bytes accepted(long slot, long ballot) {
        return Records.accepted(List.of(new Item(slot, ballot, 0, Value.command(Bytes.EMPTY))));
    }
}
