package io.quorate.raft.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotInfo;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RaftLogFormatTest {

    private static final Bytes VOTE = Records.hardState(new HardState(3, Optional.of(NodeId.of(2)), 1));

    private final RaftLogFormat format = new RaftLogFormat();

    @Test
    void aRepairKeepsTheVoteAndRevivesNoReplacedEntry() {
        assertThat(format.compact(List.of(entry(1, 1), entry(2, 1), entry(3, 1), VOTE, entry(2, 3)), snapshot(1, 1)))
                .containsExactly(VOTE, Records.beginning(1, 1), entry(2, 3));
    }

    @Test
    void aRepairDropsEntriesThatDoNotFollowTheSnapshot() {
        assertThat(format.compact(List.of(VOTE, entry(1, 1), entry(2, 1)), snapshot(1, 2)))
                .containsExactly(VOTE, Records.beginning(1, 2));
    }

    @Test
    void aSnapshotThatEndsBeforeTheLogIsRefused() {
        assertThatThrownBy(() -> format.compact(List.of(VOTE, Records.beginning(2, 1)), snapshot(1, 1)))
                .hasMessageContaining("begins after 2");
    }

    @Test
    void theSnapshotAndTheOutlinesNameTheMembers() {
        Configuration grown = new Configuration(3, Member.voters("a:1", "b:1"), List.of());
        Bytes change = format.outline(Records.entry(3, 1, Entry.Kind.CONFIGURATION, grown.encode()));

        assertThat(format.memberships(List.of(VOTE, entry(2, 1), change), snapshot(1, 1)))
                .containsExactly(new Membership(0, Member.voters("a:1")), grown.membership());
    }

    @Test
    void entriesBehindASnapshotCountOnlyIfTheyLeadToIt() {
        List<Bytes> log = List.of(entry(1, 1), entry(2, 1), entry(3, 1), VOTE, entry(2, 3));

        assertThat(format.entries(log, snapshot(2, 3)).epochs()).isEqualTo(Map.of(1L, 1L, 2L, 3L));
        assertThat(format.entries(log, snapshot(2, 4)).epochs()).isEmpty();
        assertThat(format.entries(log, snapshot(5, 3)).epochs()).isEmpty();
        assertThat(format.entries(List.of(Records.beginning(2, 1), entry(3, 1)), snapshot(2, 1))
                        .epochs())
                .containsOnlyKeys(3L);
    }

    private static Bytes entry(long index, long term) {
        return Records.entry(index, term, Entry.Kind.COMMAND, Bytes.EMPTY);
    }

    private static Optional<SnapshotInfo> snapshot(long index, long term) {
        Configuration members = new Configuration(0, Member.voters("a:1"), List.of());
        return Optional.of(new SnapshotInfo(index, new SnapshotHeader(term, members).encode(), 0, 0));
    }
}
