package io.quorate.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Decision;
import io.quorate.api.EngineStatus.Health;
import io.quorate.api.ProposalResult;
import io.quorate.runtime.Effects;
import io.quorate.runtime.Input;
import io.quorate.runtime.InvariantViolation;
import io.quorate.runtime.host.link.HostMessages;
import io.quorate.runtime.host.loop.Mailbox;
import io.quorate.runtime.host.request.SingleProposal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A core, a log or a state machine with a bug stops its replica before the bug does harm. */
class BrokenPartsTest {

    private static Arguments asks(String peerDataLoss, Consumer<Effects<String>> effect) {
        return Arguments.of(peerDataLoss, effect);
    }

    static Stream<Arguments> impossibleEffects() {
        return Stream.of(
                asks("position 3 is decided after position 1", effects -> effects.decide(3, 1, x())),
                asks("position 1 is decided after", effects -> effects.decideInternal(1, 1)),
                asks("records below 9 are released", effects -> effects.release(9)),
                asks("records 1 to 9 are to be loaded", effects -> effects.load(1, 9, 100)),
                asks("record 3 is empty", effects -> effects.append(Bytes.EMPTY)),
                asks("accepted that was not offered", Effects::acceptSnapshot));
    }

    private static Bytes x() {
        return Bytes.utf8("x");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("impossibleEffects")
    void aCoreThatAsksForTheImpossibleIsStoppedBeforeAnythingTakesPlace(
            String peerDataLoss, Consumer<Effects<String>> effect) {
        try (Rig rig = Rig.started()) {
            rig.script((input, effects) -> {
                if (input instanceof Input.Received) {
                    effects.decide(1, 1, x());
                    effects.append(x());
                    effects.append(x());
                    effects.send(Rig.TWO, "before");
                    effect.accept(effects);
                }
            });
            rig.arrives(Rig.TWO, HostMessages.MESSAGE, x());
            rig.lanes.runAll();
            assertStoppedBy(rig, peerDataLoss);
            assertThat(rig.sent).isEmpty();
            assertThat(rig.log.records).isEmpty();
            assertThat(rig.journal.content).isEmpty();
        }
    }

    private static void assertStoppedBy(Rig rig, String peerDataLoss) {
        assertThat(rig.engine.status().health()).isEqualTo(Health.FAILED);
        assertThat(rig.engine.status().failure().orElseThrow().message()).contains(peerDataLoss);
    }

    private static ScriptedCore.Script acknowledging() {
        return (input, effects) -> {
            if (input instanceof Input.Received) {
                effects.append(x());
                effects.sendWhenDurable(Rig.TWO, "ack");
            }
        };
    }

    @Test
    void nothingIsAcknowledgedForALogThatReportsMoreThanItWasGiven() {
        try (Rig rig = Rig.started()) {
            rig.script(acknowledging());
            rig.arrives(Rig.TWO, HostMessages.MESSAGE, x());
            rig.lanes.runAll();
            rig.log.sync(5);
            rig.lanes.runAll();
            assertStoppedBy(rig, "reports record 5 as durable, and 1 is the last one");
            assertThat(rig.sent).isEmpty();
        }
    }

    @Test
    void nothingIsAcknowledgedForALogThatReportsMoreThanItHasSynced() {
        try (Rig rig = Rig.started()) {
            rig.script(acknowledging());
            rig.arrives(Rig.TWO, HostMessages.MESSAGE, x());
            rig.lanes.runAll();
            rig.log.listener.durable(1);
            rig.lanes.runAll();
            assertStoppedBy(rig, "reports record 1 as durable, and has synced up to 0");
            assertThat(rig.sent).isEmpty();
        }
    }

    @Test
    void aLogThatNumbersItsRecordsOtherwiseStopsTheReplica() {
        try (Rig rig = Rig.started()) {
            rig.script(acknowledging());
            rig.log.records.add(Bytes.utf8("from nowhere"));
            rig.arrives(Rig.TWO, HostMessages.MESSAGE, x());
            rig.lanes.runAll();
            assertStoppedBy(rig, "the log gave record 1 the number 2");
            assertThat(rig.sent).isEmpty();
        }
    }

    @Test
    void aReplayThatLeavesARecordOutKeepsTheEngineFromStarting() {
        try (Rig rig = new Rig()) {
            rig.log.records.addAll(List.of(x(), x(), x()));
            rig.log.leftOut = 2;
            assertThatThrownBy(rig.engine::start)
                    .isInstanceOf(ConsensusException.class)
                    .hasMessageContaining("record 3 is replayed after record 1");
        }
    }

    private static CompletableFuture<ProposalResult> proposeTwice(Rig rig) {
        long[] position = {0};
        rig.script((input, effects) -> {
            if (input instanceof Input.Proposed<String> proposed) {
                position[0]++;
                effects.assign(proposed.id(), position[0], 1);
                effects.decide(position[0], 1, proposed.command());
            }
        });
        rig.engine.propose(x());
        rig.lanes.runAll();
        rig.journal.afterApply.run();
        CompletableFuture<ProposalResult> second = rig.engine.propose(x()).toCompletableFuture();
        rig.lanes.runAll();
        return second;
    }

    @Test
    void aStateMachineThatGoesBackIsNotBuiltUpon() {
        try (Rig rig = Rig.started()) {
            rig.journal.afterApply = () -> rig.journal.position = 0;
            assertThat(proposeTwice(rig)).isCompletedWithValueMatching(Refusals::isUnknown);
            assertThat(rig.engine.status().failure().orElseThrow()).isInstanceOf(ConsensusError.ApplyFailed.class);
            assertStoppedBy(rig, "the state machine");
        }
    }

    @Test
    void anAssignedProposalIsNeitherRefusedNorCompletedFromAnotherPosition() {
        SingleProposal proposal = new SingleProposal(1, 0, bytes -> {});
        proposal.identify(3);
        assertThatThrownBy(() -> proposal.identify(4)).hasMessageContaining("proposed again");
        proposal.assign(8, 1);
        assertThatThrownBy(() -> proposal.refuse(new ConsensusError.Closed()))
                .isInstanceOf(InvariantViolation.class)
                .hasMessage("proposal 3 is refused, and was assigned position 8");
        assertThatThrownBy(() -> proposal.assign(9, 1)).isInstanceOf(InvariantViolation.class);
        for (Decision other : List.of(new Decision(9, 1, x()), new Decision(8, 2, x()))) {
            assertThatThrownBy(() -> proposal.decided(other, x())).isInstanceOf(InvariantViolation.class);
        }
        assertThat(proposal.outcome().toCompletableFuture()).isNotDone();
    }

    @Test
    void aSecondThreadInOneMailboxIsTurnedAway() {
        List<Runnable> tasks = new ArrayList<>();
        List<Throwable> thrown = new ArrayList<>();
        ManualLanes lanes = new ManualLanes() {
            @Override
            public void loop(Runnable task) {
                tasks.add(task);
            }
        };
        Mailbox<String> mailbox = new Mailbox<>(lanes, batch -> {
            try {
                tasks.get(0).run();
            } catch (InvariantViolation e) {
                thrown.add(e);
            }
        });
        mailbox.put("item");
        mailbox.open();
        tasks.get(0).run();
        assertThat(thrown).singleElement().asString().contains("work on one mailbox");
    }
}
