package io.quorate.mock.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusException;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.mock.core.MockMessage.Append;
import io.quorate.mock.core.MockMessage.AppendReply;
import io.quorate.mock.core.MockMessage.Entry;
import io.quorate.runtime.CoreFactory.CoreContext;
import io.quorate.runtime.InvariantViolation;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The rules of a follower. */
class MockCoreTest {

    private static final NodeId LEADER = NodeId.of(1);
    private static final NodeId SELF = NodeId.of(2);
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final RecordedEffects host = new RecordedEffects();
    private final MockCore core = new MockCore(
            new CoreContext(
                    SELF, new Membership(0, List.of(Member.voter(LEADER, "a"), Member.voter(SELF, "b"))), 1, SECOND),
            new MockConfig(false, SECOND, SECOND, SECOND, 100));

    private void receiveCommittedEntry(long epoch, long round) {
        List<Entry> entries = List.of(new Entry(epoch, false, Bytes.utf8("c")));
        core.onReceived(LEADER, new Append(epoch, 0, 0, 1, round, entries), host.effects);
        core.batchEnded(host.effects);
    }

    @Test
    void committedEntryIsAppliedOnlyOnceItIsDurableHere() {
        receiveCommittedEntry(1, 1);
        assertThat(core.status().decided()).isZero();

        core.onDurable(host.records.size(), host.effects);
        core.batchEnded(host.effects);

        assertThat(core.status().decided()).isEqualTo(1);
    }

    /** Rounds restart in each epoch, so an old round could confirm the reads of a new leader. */
    @Test
    void replyToAnOlderEpochConfirmsNoRound() {
        receiveCommittedEntry(2, 1);

        receiveCommittedEntry(1, 99);

        assertThat(host.sent).endsWith(new AppendReply(2, false, 2, 0));
    }

    @Test
    void committedEntryIsNeverReplaced() {
        receiveCommittedEntry(1, 1);

        assertThatThrownBy(() -> receiveCommittedEntry(2, 1)).isInstanceOf(InvariantViolation.class);
    }

    @Test
    void stateMachineAheadOfTheLogIsRefused() {
        assertThatThrownBy(() -> core.start(1, host.effects)).isInstanceOf(ConsensusException.class);
    }
}
