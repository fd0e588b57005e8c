package io.quorate.runtime.generation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.runtime.InvariantViolation;
import io.quorate.runtime.generation.GenerationMachine.Closing;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

class GenerationMachineTest {

    private static final Bytes RESULT = Bytes.utf8("result");
    private static final List<Member> MEMBERS = List.of(Member.voter(NodeId.of(1), "one"));
    private static final Seal CLOSE = new Seal.Close("next", Map.of(), List.of(NodeId.of(1)));

    private final List<String> reported = new ArrayList<>();
    private final Recorded state = new Recorded();
    private final GenerationMachine machine = machine(state);

    private GenerationMachine machine(Recorded of) {
        return new GenerationMachine(
                of, Generation.first("first", Membership.initial(MEMBERS)), new RecordingListener(), of.lastApplied());
    }

    @Test
    void givesTheStateWhatWasDecidedBeforeTheEndAndNothingElse() {
        assertThat(apply(1, Bytes.utf8("a"), CLOSE.encode(), Bytes.utf8("b")))
                .containsExactly(RESULT, Seal.CLOSED, Seal.VOID);
        machine.skipTo(9);
        assertThat(state.commands).containsExactly("1:a");
        assertThat(state.position).isEqualTo(1);
        assertThat(machine.lastApplied()).isEqualTo(9);
        assertThat(machine.prepareSnapshot().position()).isZero();
    }

    @Test
    void stateReachesThePositionBeforeTheEndThoughNoCommandIsThere() {
        apply(5, CLOSE.encode());

        assertThat(state.position).isEqualTo(4);
    }

    @Test
    void blankSealMovesOnlyAStateThatIsOpen() {
        Bytes blank = new Seal.Blank().encode();

        apply(1, blank);
        assertThat(state.position).isEqualTo(1);

        apply(2, CLOSE.encode(), blank);
        assertThat(state.position).isEqualTo(1);
        assertThat(state.commands).isEmpty();
    }

    @Test
    void onlyTheFirstEndCounts() {
        apply(1, Bytes.utf8("a"), CLOSE.encode());
        apply(3, open(1), open(2), open(2), CLOSE.encode(), Bytes.utf8("b"));
        assertThat(reported).containsExactly("closed at 2", "opened after 4 with 1");
        assertThat(machine.isOver()).isTrue();
        assertThat(state.commands).containsExactly("1:a");
    }

    @Test
    void commandsCountAgainAfterAChangeWasCalledOff() {
        Seal reopen = new Seal.Reopen(1, "why");
        apply(1, CLOSE.encode(), Bytes.utf8("a"), reopen.encode(), Bytes.utf8("b"), open(1));
        assertThat(reported).containsExactly("closed at 1", "reopened");
        assertThat(state.commands).containsExactly("4:b");
        assertThat(machine.isOpen()).isTrue();
    }

    @Test
    void aNodeThatStartsAgainSeesTheEndAgain() {
        apply(1, Bytes.utf8("a"), CLOSE.encode(), open(2));
        GenerationMachine again = machine(state);
        assertThat(again.lastApplied()).isEqualTo(1);
        again.apply(List.of(decision(2, CLOSE.encode()), decision(3, open(2))));
        assertThat(reported).hasSize(4);
    }

    @Test
    void aSealOfANewerBuildIsNeverPassedOver() {
        Bytes unknown = Seal.MARK.concat(Bytes.wrap(new byte[] {9}));
        assertThatThrownBy(() -> apply(1, unknown)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aPositionIsNeverAppliedTwice() {
        apply(1, Bytes.utf8("a"));

        assertBreaks("position 1 is applied after position 1", () -> apply(1, Bytes.utf8("a")));
    }

    @Test
    void aLaterGenerationNeitherRewritesNorSkipsNorReplacesTheHistoryBeforeIt() {
        Generation later = new Generation(1, "next", Map.of(), Membership.initial(MEMBERS), 9, 7, 1, 1, "first");
        GenerationMachine rolledBack = new GenerationMachine(state, later, new RecordingListener(), 6);

        assertBreaks("starts after 9", () -> rolledBack.apply(List.of(decision(9, RESULT))));
        assertBreaks("lacks commands up to 7", () -> rolledBack.apply(List.of(decision(10, RESULT))));
        assertBreaks("placeholder", () -> rolledBack.restore(9, InputStream.nullInputStream()));
        assertThat(state.position).isZero();
    }

    @Test
    void aStateThatHasPassedTheSealIsNotHandedOver() {
        apply(1, Bytes.utf8("a"), CLOSE.encode());
        state.position = 2;

        assertBreaks("would miss the seal at 2", () -> apply(3, open(2)));
        assertThat(machine.isOver()).isFalse();
    }

    @Test
    void aStateThatHasLostCommandsIsNotHandedOver() {
        apply(1, Bytes.utf8("a"), CLOSE.encode());
        state.position = 0;

        assertBreaks("but had reached 1", () -> apply(3, open(2)));
    }

    @Test
    void aStateMustReportThePositionOfTheSnapshotItRestored() {
        state.restoreError = 1;

        assertBreaks("but reports position 6", () -> machine.restore(5, InputStream.nullInputStream()));
    }

    static void assertBreaks(String rule, ThrowingCallable call) {
        assertThatThrownBy(call).isInstanceOf(InvariantViolation.class).hasMessageContaining(rule);
    }

    private static Bytes open(long closedAt) {
        return new Seal.Open(closedAt, MEMBERS, 1, 1).encode();
    }

    private List<Bytes> apply(long first, Bytes... commands) {
        List<Decision> decisions = new ArrayList<>();
        for (Bytes command : commands) {
            decisions.add(decision(first + decisions.size(), command));
        }
        return machine.apply(decisions);
    }

    private static Decision decision(long position, Bytes command) {
        return new Decision(position, 1, command);
    }

    private final class RecordingListener implements GenerationMachine.Listener {
        @Override
        public void closed(Closing closing) {
            reported.add("closed at " + closing.position());
        }

        @Override
        public void reopened(Closing closing, String reason) {
            reported.add("reopened");
        }

        @Override
        public void opened(Closing closing, Generation next) {
            reported.add("opened after " + next.start() + " with " + next.lastCommand());
        }
    }

    /** Keeps its commands with their positions. */
    static final class Recorded implements StateMachine {
        private final List<String> commands = new ArrayList<>();
        private long position;
        private long restoreError;

        @Override
        public long lastApplied() {
            return position;
        }

        @Override
        public List<Bytes> apply(List<Decision> decisions) {
            List<Bytes> results = new ArrayList<>();
            for (Decision decision : decisions) {
                position = decision.position();
                commands.add(position + ":" + decision.command().toUtf8());
                results.add(RESULT);
            }
            return results;
        }

        @Override
        public void skipTo(long newPosition) {
            position = newPosition;
        }

        @Override
        public StateSnapshot prepareSnapshot() {
            throw new UnsupportedOperationException("no snapshot is to be taken");
        }

        @Override
        public void restore(long newPosition, InputStream in) {
            position = newPosition + restoreError;
        }

        @Override
        public void close() {}
    }
}
