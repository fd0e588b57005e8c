package io.quorate.runtime.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.PeerLink;
import io.quorate.api.ProposalResult;
import io.quorate.support.Recipient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** What a leader with a versioned state machine does with proposals. */
class VersioningTest {

    private static final Bytes OLD = Bytes.utf8("old");
    private static final Bytes NEW = Bytes.utf8("new");

    private final Alarms state = new Alarms(1, 0) {
        @Override
        public int requiredVersionOf(Bytes command) {
            return command.equals(NEW) ? 1 : 0;
        }

        @Override
        public boolean requiresTimers(Bytes command) {
            return !command.equals(OLD) && super.requiresTimers(command);
        }
    };

    private LeaderRig alone() {
        return new LeaderRig(state, LeaderRig.SELF);
    }

    private LeaderRig withPeer() {
        return new LeaderRig(state, LeaderRig.SELF, LeaderRig.PEER);
    }

    private static ConsensusError refusalOf(LeaderRig rig, Bytes command) {
        ProposalResult result = rig.await(rig.sessions.propose(command));
        assertThat(result).isInstanceOf(ProposalResult.Refused.class);
        return ((ProposalResult.Refused) result).error();
    }

    @Test
    void proposalNamesItsVersionInTheLog() {
        LeaderRig rig = alone();
        assertThat(rig.await(rig.sessions.propose(NEW))).isInstanceOf(ProposalResult.Decided.class);
        assertThat(ContextCommand.decode(rig.decided.get(rig.decided.size() - 1)))
                .isInstanceOfSatisfying(
                        ContextCommand.Stamped.class,
                        stamped -> assertThat(stamped.command()).isEqualTo(ContextCommand.Requiring.wrap(1, NEW)));
    }

    @Test
    void proposalIsRefusedIfAMemberLacksItsVersion() {
        LeaderRig rig = withPeer();
        rig.hearUnversionedPeer();
        assertThat(refusalOf(rig, NEW)).isEqualTo(new ConsensusError.VersionLacking(1, List.of(LeaderRig.PEER)));
        assertThat(state.executed).isZero();
    }

    @Test
    void proposalThatMaySetATimerIsRefusedWhileTheGroupHasNoTimers() {
        LeaderRig rig = withPeer();
        rig.hearUnversionedPeer();
        assertThat(refusalOf(rig, Bytes.utf8("alarm 5")))
                .isEqualTo(new ConsensusError.VersionLacking(1, List.of(LeaderRig.PEER)));
        assertThat(state.executed).isZero();
    }

    @Test
    void callersCommandThatMaySetATimerIsRefusedWhileTheGroupHasNoTimers() {
        LeaderRig rig = withPeer();
        rig.hearUnversionedPeer();
        rig.lanes.pass(Duration.ofMillis(100).toNanos());
        CallerCommand call = new CallerCommand(Bytes.utf8("alarm 5"), "", "", 0, 0, false);
        assertThatThrownBy(() -> rig.await(rig.sessions.callers().submit("user", call, 0)))
                .hasMessageContaining(new ConsensusError.VersionLacking(1, List.of(LeaderRig.PEER)).message());
        assertThat(state.executed).isZero();
    }

    @Test
    void proposalMustLeaveRoomForItsStamp() {
        assertThat(refusalOf(alone(), Bytes.utf8("x".repeat(LeaderRig.COMMAND_BYTES_MAX))))
                .isInstanceOf(ConsensusError.TooLarge.class);
    }

    @Test
    void proposalsEndIfTheVersionsCannotBeRecorded() {
        LeaderRig rig = alone();
        rig.hasMajority = false;
        assertThat(refusalOf(rig, OLD).message()).contains("waits for a majority to record");
        assertThat(refusalOf(rig, NEW)).isInstanceOf(ConsensusError.Timeout.class);
    }

    @Test
    void newGroupGetsNoStampsThatAMemberCannotRead() {
        LeaderRig rig = withPeer();
        rig.hearUnversionedPeer();
        rig.await(rig.sessions.propose(OLD));
        assertThat(rig.decided).containsExactly(OLD);
    }

    @Test
    void newGroupWaitsForTheVersionOfAConnectedMember() {
        LeaderRig rig = withPeer();
        rig.links = List.of(
                new PeerLink(LeaderRig.PEER, "n2", true, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 0, Optional.empty(), -1));
        assertThat(refusalOf(rig, OLD).message()).contains("the version of node 2");
    }

    @Test
    void proposalGetsTheErrorOfAFailedEngine() {
        LeaderRig rig = alone();
        ConsensusError error = new ConsensusError.ApplyFailed(7, "on purpose");
        rig.failure = Optional.of(error);
        assertThat(refusalOf(rig, OLD)).isEqualTo(error);
    }

    @Test
    void dueTimerFiresOnceTheLeaderTrustsItsClock() {
        LeaderRig rig = withPeer();
        rig.decide(new ContextCommand.Announce(1_000, new TreeMap<>(Map.of(LeaderRig.SELF, 1, LeaderRig.PEER, 1)))
                .encode());
        rig.decide(new ContextCommand.Stamped(new ContextCommand.Stamp(1_000, 1_000), Bytes.utf8("a 1")).encode());
        rig.lanes.pass(Duration.ofSeconds(1).toNanos());
        assertThat(state.fired).isEmpty();
        rig.lanes.pass(Duration.ofSeconds(5).toNanos());
        assertThat(state.fired).hasSize(1);
    }

    @Test
    void versionedStateInMemoryMustStartEmpty() {
        state.position = 5;
        assertThatThrownBy(this::alone).hasMessageContaining("must start empty");
    }

    @Test
    void oldestReaderIsBetweenZeroAndTheVersion() {
        assertThatThrownBy(() -> StateVersion.of(new Alarms(1, 2))).hasMessageContaining("oldestSnapshotReader() is 2");
        assertThatThrownBy(() -> StateVersion.of(new Alarms(1, -1)))
                .hasMessageContaining("oldestSnapshotReader() is -1");
    }

    @Test
    void snapshotVersionIsKnownOnlyDuringARestore() {
        ReplicaSessions.withSessions(state);
        assertThatThrownBy(state.context::snapshotVersion).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void callersCommandAwaitsItsVersionWithoutHoldingUpOthers() {
        LeaderRig rig = withPeer();
        rig.hearUnversionedPeer();
        rig.lanes.pass(Duration.ofMillis(100).toNanos());
        CompletionStage<?> call = rig.sessions.callers().submit("user", new CallerCommand(NEW, "", "", 0, 0, false), 1);
        CompletionStage<Bytes> own = Recipient.stageOf(recipient -> rig.sessions.submit(null, OLD, recipient));
        rig.await(own);
        assertThat(call.toCompletableFuture()).isNotDone();
        assertThatThrownBy(() -> rig.await(call))
                .hasMessageContaining(new ConsensusError.VersionLacking(1, List.of(LeaderRig.PEER)).message());
        assertThat(state.executed).isEqualTo(1);
    }
}
