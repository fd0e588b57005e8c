package io.quorate.raft.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotInfo;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A node does not start from records that are intact but contradict each other. */
class CorruptLogTest {

    private static final Configuration MEMBERS = new Configuration(0, TestNode.members(3), List.of());

    private static Bytes state(long term, int vote, long boot) {
        Optional<NodeId> votedFor = vote == 0 ? Optional.empty() : Optional.of(NodeId.of(vote));
        return Records.hardState(new HardState(term, votedFor, boot));
    }

    private static Bytes entry(long index, long term) {
        return Records.entry(index, term, Entry.Kind.COMMAND, Bytes.utf8("x"));
    }

    private static Optional<SnapshotInfo> snapshot(Bytes header) {
        return Optional.of(new SnapshotInfo(5, header, 1, 0));
    }

    private static void assertRefused(String why, Bytes... records) {
        assertRefused(why, Optional.empty(), records);
    }

    private static void assertRefused(String why, Optional<SnapshotInfo> snapshot, Bytes... records) {
        long applied = snapshot.map(SnapshotInfo::position).orElse(0L);
        assertThatThrownBy(() -> TestNode.of(3).restartedWith(List.of(records), 1, snapshot, applied))
                .isInstanceOfSatisfying(
                        ConsensusException.class, e -> assertThat(e.error()).isInstanceOf(ConsensusError.Corrupt.class))
                .hasMessageContaining(why);
    }

    @Test
    void aTermNeverFalls() {
        assertRefused("term 1 follows term 2", state(2, 0, 1), state(1, 0, 1));
    }

    @Test
    void aVoteIsNeitherChangedNorTakenBack() {
        assertRefused("term 2 has a second vote", state(2, 2, 1), state(2, 3, 1));
        assertRefused("term 2 has a second vote", state(2, 2, 1), state(2, 0, 1));
    }

    @Test
    void theBootCountNeverFalls() {
        assertRefused("boot 1 follows boot 2", state(1, 0, 2), state(1, 0, 1));
    }

    @Test
    void neitherEntriesNorASnapshotComeWithoutTermAndVote() {
        assertRefused("term and vote are missing", entry(1, 1));
        assertRefused("term and vote are missing", snapshot(new SnapshotHeader(1, MEMBERS).encode()));
    }

    @Test
    void noEntryIsNewerThanTheTerm() {
        assertRefused("an entry of term 2, and the newest term is 1", state(1, 0, 1), entry(1, 2));
    }

    @Test
    void theLogHasNoGap() {
        assertRefused("entry 3 follows a log from 0 to 1", state(1, 0, 1), entry(1, 1), entry(3, 1));
    }

    @Test
    void noEntryLiesBeforeTheBeginningOfTheLog() {
        assertRefused("entry 5 follows a log from 5 to 5", state(1, 0, 1), Records.beginning(5, 1), entry(5, 1));
    }

    @Test
    void theLogBeginsNoLaterThanTheSnapshotEnds() {
        assertRefused(
                "the log begins after 6, and the snapshot ends at 5",
                snapshot(new SnapshotHeader(1, MEMBERS).encode()),
                state(1, 0, 1),
                Records.beginning(6, 1));
    }

    @Test
    void aConfigurationNamesItsOwnEntry() {
        assertRefused(
                "entry 1 has the configuration of entry 0",
                state(1, 0, 1),
                Records.entry(1, 1, Entry.Kind.CONFIGURATION, MEMBERS.encode()));
    }

    @Test
    void aSnapshotHasAReadableHeader() {
        assertRefused("the snapshot of position 5", snapshot(Bytes.utf8("?")), state(1, 0, 1));
    }
}
