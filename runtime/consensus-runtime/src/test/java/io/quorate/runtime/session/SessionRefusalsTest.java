package io.quorate.runtime.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Positioned;
import io.quorate.api.ProposalResult;
import io.quorate.runtime.position.ReplicaPositions;
import io.quorate.support.Recipient;
import io.quorate.support.session.CallerFailure;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** The calls that a replica's sessions refuse or give up. */
class SessionRefusalsTest {

    private static final Bytes A = Bytes.utf8("a");

    private final LeaderRig rig = new LeaderRig(new Alarms(1, 0), LeaderRig.SELF);

    private static CompletableFuture<?> attempt(LeaderRig at) {
        return at.sessions.callers().attempts().send(-1, 1, 0, view -> A);
    }

    @Test
    void proposalCannotPassForACommandOfASession() {
        assertThat(rig.await(rig.sessions.propose(new SessionCommand.Blank().encode())))
                .isInstanceOfSatisfying(
                        ProposalResult.Refused.class,
                        refused -> assertThat(refused.error().message()).contains("reserved"));
        assertThat(rig.decided).isEmpty();
    }

    @Test
    void emptyKeyFailsTheRecipientOfAPosition() {
        CompletionStage<Positioned<Bytes>> call =
                Recipient.stageOf(recipient -> rig.sessions.submitWithPosition("", A, recipient));
        assertThatThrownBy(() -> rig.await(call)).hasMessageContaining("an idempotency key has 1 to");
    }

    @Test
    void logWithoutSpaceIsAWriteProblem() {
        assertThat(rig.sessions.writeProblem()).isEmpty();
        rig.lacksSpace = true;
        assertThat(rig.sessions.writeProblem().orElse("")).contains("no space");
    }

    @Test
    void callersTimeoutMustBeInRange() {
        for (long millis : new long[] {-1, 1, Long.MAX_VALUE}) {
            assertThatThrownBy(() -> rig.sessions.callers().open("user", 7, millis))
                    .hasMessageContaining("a session's timeout is from");
        }
    }

    @Test
    void closeThatIsNotDecidedFails() {
        String ticket = rig.await(rig.sessions.callers().open("user", 7, 0));
        rig.hasMajority = false;
        CompletionStage<?> close = rig.sessions.callers().close("user", ticket);
        assertThatThrownBy(() -> rig.await(close)).hasCauseInstanceOf(ConsensusException.class);
    }

    @Test
    void attemptEndsWhenItsCommandIsSentAgain() {
        rig.hasMajority = false;
        CompletableFuture<?> first = attempt(rig);
        CompletableFuture<?> second = attempt(rig);
        assertThatThrownBy(() -> first.getNow(null)).hasMessageContaining("sent here again");
        assertThat(second).isNotDone();
    }

    @Test
    void attemptAfterAFailureIsNotSent() {
        rig.sessions.callers().attempts().fail(new ConsensusError.Closed());
        assertThat(attempt(rig)).isCompletedExceptionally();
        assertThat(rig.decided).isEmpty();
    }

    @Test
    void attemptNeedsTheClockOfAnotherMember() {
        LeaderRig unheard = new LeaderRig(new Alarms(0, 0), LeaderRig.SELF, LeaderRig.PEER);
        assertThatThrownBy(() -> attempt(unheard).getNow(null)).hasMessageContaining("no other member has answered");
    }

    @Test
    void callersGetThreeQuartersOfTheBytes() {
        CallerShare share = new CallerShare("commands", 100, 100);
        CompletableFuture<String> first = new CompletableFuture<>();
        share.run(75, () -> first);
        assertThatThrownBy(() -> share.run(1, () -> first)).hasMessageContaining("the size of commands");
        first.complete("done");
        assertThat(rig.await(share.run(75, () -> first))).isEqualTo("done");
    }

    @Test
    void resultWithoutAPositionSaysThatTheCommandHasTakenEffect() {
        ReplicaPositions closed = rig.sessions.positions();
        closed.fail(new ConsensusError.Closed());
        CompletionStage<Positioned<Bytes>> call = Recipient.stageOf(recipient ->
                new Submission(null, A, 0, recipient, closed).complete(new Outcome(Outcome.Kind.APPLIED, A)));
        assertThatThrownBy(() -> rig.await(call)).hasMessageContaining("has taken effect");
    }

    @Test
    void callersResultWithoutAPositionHasAnUnknownOutcome() {
        String ticket = rig.await(rig.sessions.callers().open("user", 7, 0));
        rig.sessions.positions().fail(new ConsensusError.Closed());
        CompletionStage<?> call =
                rig.sessions.callers().submit("user", new CallerCommand(A, "", ticket, 1, 0, false), 0);
        assertThatThrownBy(() -> rig.await(call))
                .cause()
                .isInstanceOfSatisfying(
                        CallerFailure.class,
                        failure -> assertThat(failure.isOutcomeUnknown()).isTrue());
    }
}
