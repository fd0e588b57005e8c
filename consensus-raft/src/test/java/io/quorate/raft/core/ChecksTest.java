package io.quorate.raft.core;

import static io.quorate.raft.core.TestNode.append;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotInfo;
import io.quorate.runtime.InvariantViolation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/**
 * The checks that stay on in production stop a node before a mistake can lose data. Those that no call can break from
 * outside are shown by {@code PlantedBugsTest}.
 */
class ChecksTest {

    private static void assertStops(String rule, ThrowingCallable mistake) {
        assertThatThrownBy(mistake).isInstanceOf(InvariantViolation.class).hasMessageContaining(rule);
    }

    private static Entry entry(long index, long term) {
        return Entry.of(index, term, Entry.Kind.COMMAND, Bytes.utf8("x"));
    }

    private static Entry entry(long index, long term, Configuration configuration) {
        return Entry.of(index, term, Entry.Kind.CONFIGURATION, configuration.encode());
    }

    @Nested
    class ATerm {

        @Test
        void isNotLedIfAnotherLeaderLeftEntriesOfIt() {
            TestNode node = TestNode.of(3).following(2, 1, 0, 1);
            assertStops("after an entry of term 1", () -> node.raft.lead(node.effects));
        }

        @Test
        void isNotWonBeforeTheOwnVoteIsDurable() {
            TestNode node = TestNode.of(5);
            while (node.raft.term() == 0) {
                node.tick(1);
            }
            RaftMessage yes = new RaftMessage.RequestVoteReply(1, true);
            node.receive(2, yes).receive(3, yes);
            assertStops("own vote", () -> node.receive(4, yes));
        }
    }

    @Nested
    class TheLog {

        @Test
        void isNotCutByItsLeader() {
            TestNode node = TestNode.of(3).lead();
            assertStops("a leader cuts", () -> node.raft.truncateFrom(1, node.effects));
        }

        @Test
        void isNotCutWhereItIsCommitted() {
            TestNode node = TestNode.of(3).following(2, 1, 1, 1, 1);
            assertStops("is committed", () -> node.raft.truncateFrom(1, node.effects));
        }

        @Test
        void isNotReplacedByALeaderThatLacksWhatIsCommitted() {
            TestNode node = TestNode.of(3).following(2, 1, 1, 1);
            assertStops("the leader has another one there", () -> node.receive(3, append(2, 0, 0, 0, 2)));
            TestNode other = TestNode.of(3).following(2, 1, 1, 1);
            assertStops("the leader has another one there", () -> other.receive(3, append(3, 1, 2, 0, 3)));
        }

        @Test
        void hasNoGapsAndKeepsTheOrderOfItsRecords() {
            EntryIndex index = new EntryIndex();
            index.startAt(5);
            index.add(entry(5, 1), 10);
            assertStops("record numbers grow", () -> index.add(entry(6, 1), 10));
            assertStops("begin at 5", () -> index.cutFrom(4));
            assertStops("end at 5", () -> index.cutFrom(7));
            assertStops("begin at 5", () -> index.dropBelow(4));
            assertStops("end at 5", () -> index.dropBelow(7));
        }

        @Test
        void isDurableOnlyAsFarAsItIsWritten() {
            TestNode node = TestNode.of(3);
            long newest = node.raft.journal().newestLsn();
            assertStops("is the newest", () -> node.raft.journal().onDurable(newest + 1));
        }

        @Test
        void takesNoEntryThatARestartCouldNotRead() {
            assertStops("could not be read again", () -> entry(0, 1));
            assertStops("could not be read again", () -> entry(1, 0));
        }
    }

    @Nested
    class Members {

        private Leader leader(TestNode node) {
            return (Leader) node.raft.role();
        }

        @Test
        void doNotChangeTwiceAtOnce() {
            TestNode node = TestNode.of(3).leadAndCommit();
            List<Member> next = TestNode.withLearners(3, 4);
            leader(node).appendConfiguration(next, List.of(), node.effects);
            assertStops("members change again", () -> leader(node).appendConfiguration(next, List.of(), node.effects));
        }

        @Test
        void changeTheirVotersThroughAJointConfigurationOnly() {
            TestNode node = TestNode.of(3).leadAndCommit();
            assertStops(
                    "without a joint configuration",
                    () -> leader(node).appendConfiguration(TestNode.members(4), List.of(), node.effects));
        }

        @Test
        void areRefusedIfNoLogCouldHoldThem() {
            TestNode node = TestNode.of(3).leadAndCommit();
            List<Member> members = new ArrayList<>(TestNode.members(3));
            members.add(Member.voter(NodeId.of(4), "x".repeat(70_000)));
            node.change(9, 0, members);
            assertThat(node.effects.refused.get(9L)).isInstanceOf(ConsensusError.Invalid.class);
            node.change(10, 0, TestNode.members(2_000));
            assertThat(node.effects.refused.get(10L)).isInstanceOf(ConsensusError.Invalid.class);
        }

        @Test
        void areThoseOfTheirEntry() {
            TestNode node = TestNode.of(3);
            Configuration other = new Configuration(9, TestNode.members(3), List.of());
            assertStops("is that of entry 9", () -> node.raft.add(entry(1, 1, other), node.effects));
        }

        @Test
        void areNotGuessedForAPositionThatIsTooOld() {
            Configurations known = new Configurations(new Configuration(5, TestNode.members(3), List.of()));
            assertStops("is older than 5", () -> known.at(4));
            Configuration later = new Configuration(8, TestNode.members(3), List.of());
            assertStops("is in force at 7", () -> known.startAt(7, later));
        }
    }

    @Nested
    class ASnapshot {

        private SnapshotInfo snapshot(long position, long term) {
            Configuration members = new Configuration(0, TestNode.members(3), List.of());
            return new SnapshotInfo(position, new SnapshotHeader(term, members).encode(), 1, 0);
        }

        @Test
        void endsWithTheEntryThatIsCommittedThere() {
            TestNode node = TestNode.of(3).following(2, 2, 2, 1, 1);
            assertStops("another one is committed there", () -> node.installed(2, snapshot(1, 2)));
        }

        @Test
        void isNotAheadOfTheStateMachineAtTheStart() {
            TestNode node = TestNode.of(3);
            assertStops("the state has 4", () -> node.restarted(Optional.of(snapshot(5, 1)), 4));
        }
    }
}
