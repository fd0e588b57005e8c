package io.quorate.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.raft.core.RaftMessage.AppendEntries;
import io.quorate.runtime.core.LogTail;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which entries are in memory. */
class LogMemoryTest {

    private static final int MIB = 1 << 20;
    private static final int RECENT_BYTES = 128 << 10;
    private static final int COMMANDS = 40;
    private static final String COMMAND = "c".repeat(100_000);

    private static TestNode node() {
        return TestNode.of(
                3,
                new RaftConfig(
                        new RaftConfig.Timing(TestNode.HEARTBEAT, TestNode.ELECTION_MIN, TestNode.ELECTION_MAX, 200),
                        new RaftConfig.Elections(false, false, 100, 0),
                        new RaftConfig.Flow(100 * MIB, 100, 100 * MIB, 100 * MIB, 100 * MIB),
                        new RaftConfig.Retention(8 * MIB, 1_000, 1_000)));
    }

    /** Leads; node 2 has all there is, node 3 the first entry alone. */
    private static TestNode leader() {
        TestNode node = node().leadAndCommit().accept(3);
        for (int i = 1; i <= COMMANDS; i++) {
            node.propose(i, COMMAND);
        }
        return acceptAll(node.durable(), 2);
    }

    /** The leader sends more with each reply, as it learns how fast the link is. */
    private static TestNode acceptAll(TestNode node, int peer) {
        for (int i = 0; i < COMMANDS; i++) {
            node.accept(peer);
        }
        return node;
    }

    private static boolean isInMemory(TestNode node, long index) {
        return node.raft.log().cached(index) != null;
    }

    private static void assertOnlyTheNewestAreInMemory(TestNode node) {
        RaftLog log = node.raft.log();
        long bytes = 0;
        for (long i = 1; i <= log.lastIndex(); i++) {
            bytes += isInMemory(node, i) ? log.size(i) : 0;
        }
        assertThat(isInMemory(node, log.lastIndex())).isTrue();
        assertThat(bytes).isBetween((long) RECENT_BYTES - COMMAND.length(), (long) RECENT_BYTES);
    }

    @Test
    void whatAPeerLacksStaysUntilItHasIt() {
        TestNode node = leader();
        assertThat(node.raft.commitIndex()).isEqualTo(COMMANDS + 1);
        assertThat(isInMemory(node, 2)).isTrue();
        acceptAll(node, 3);
        assertOnlyTheNewestAreInMemory(node);
    }

    @Test
    void nobodyWaitsForASilentPeerWhichIsServedFromTheLogLater() {
        TestNode node = leader();
        AppendEntries missed = node.lastAppendTo(3);
        for (int i = 0; i < TestNode.ELECTION_MIN; i++) {
            node.tick(1).accept(2);
        }
        assertOnlyTheNewestAreInMemory(node);
        assertThat(node.effects.loads).isEmpty();
        node.receive(3, TestNode.reject(missed, 1, 1));
        assertThat(node.effects.loads).isNotEmpty();
    }

    @Test
    void behindASnapshotStayNoMoreBytesThanAllowed() {
        TestNode node = node().leadAndCommit().accept(3);
        int many = 400;
        for (int i = 1; i <= many; i++) {
            node.propose(i, COMMAND).durable().accept(2).accept(3);
        }
        node.applied(many).snapshotTaken(many);

        RaftLog log = node.raft.log();
        long bytes = 0;
        for (long i = log.baseIndex() + 1; i <= many; i++) {
            bytes += log.size(i);
        }
        assertThat(bytes).isBetween(LogTail.BYTES_MAX - COMMAND.length() - 100, LogTail.BYTES_MAX);
    }

    @Test
    void whatIsNotCommittedStays() {
        TestNode node = node().leadAndCommit();
        for (int i = 1; i <= COMMANDS; i++) {
            node.propose(i, COMMAND);
        }
        node.durable().tick(TestNode.ELECTION_MIN);
        assertThat(isInMemory(node, 2)).isTrue();
    }

    @Test
    void followersKeepWhatTheyHaveNotHandedOver() {
        TestNode node = node();
        List<Entry> entries = new ArrayList<>();
        for (long i = 1; i <= COMMANDS; i++) {
            entries.add(Entry.of(i, 1, Entry.Kind.COMMAND, Bytes.utf8(COMMAND)));
        }
        node.receive(2, new AppendEntries(1, 0, 0, COMMANDS, entries, 1, 1));
        assertThat(isInMemory(node, 1)).as("not durable").isTrue();
        node.durable();
        assertThat(node.effects.decided).hasSize(COMMANDS);
        assertOnlyTheNewestAreInMemory(node);
    }
}
