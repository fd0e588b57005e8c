package io.quorate.runtime.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.NodeId;
import io.quorate.runtime.session.Step;
import io.quorate.runtime.session.SubmittedCommands;
import io.quorate.runtime.support.Fields;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class DocketTest {

    private static Step at(long position) {
        return new Step(position, 0);
    }

    private static Verdict verdict(long position) {
        return new Verdict(at(position), "E", "m", 0);
    }

    private static Report report(Verdict verdict, int... members) {
        List<NodeId> ids = Arrays.stream(members).mapToObj(NodeId::of).toList();
        return new Report(verdict, members.length, ids, List.of(), false);
    }

    private static Docket rejecting(long... positions) {
        Docket docket = Docket.EMPTY;
        for (long position : positions) {
            docket = docket.withVerdict(verdict(position));
        }
        return docket;
    }

    @Test
    void aPeersSuccessOrVerdictEndsAReport() {
        Docket waiting = Docket.EMPTY.withReport(report(verdict(5), 1, 2), true);

        assertThat(waiting.merge(Docket.EMPTY.withState(4, Step.NONE)).report).isNotNull();
        Docket succeeded = waiting.merge(Docket.EMPTY.withState(5, Step.NONE));
        assertThat(succeeded.report).isNull();
        assertThat(succeeded.verdicts).isEmpty();
        Docket rejected = waiting.merge(rejecting(5));
        assertThat(rejected.report).isNull();
        assertThat(rejected.verdicts).containsExactly(verdict(5));
    }

    @Test
    void aSnapshotThatHasSkippedAStepIsNoSuccess() {
        Docket waiting = Docket.EMPTY.withReport(report(verdict(5), 1, 2), true);
        Docket bySnapshot = Docket.EMPTY.withState(9, at(5));

        assertThat(waiting.reaches(bySnapshot)).isFalse();
        assertThat(waiting.merge(bySnapshot).report).isNotNull();
    }

    @Test
    void aMemberThatHasMissedAVerdictProvesNothing() {
        Docket leftOut = Docket.EMPTY.withState(20, Step.NONE);
        Docket group = rejecting(5).withReport(report(verdict(8), 1, 2), true);

        assertThat(group.merge(leftOut).report).isNotNull();
        assertThat(leftOut.merge(group).verdicts).containsExactly(verdict(5));
        assertThat(leftOut.merge(group).frontier).isEqualTo(at(8));
    }

    @Test
    void anAnswerHasTheVerdictsThatItsAskerLacks() {
        Docket all = rejecting(2, 4, 6, 8);

        assertThat(rejecting(2, 4).merge(all.since(at(4))).verdicts).isEqualTo(all.verdicts);
        assertThat(all.since(at(4)).verdicts).containsExactly(verdict(6), verdict(8));
        assertThat(all.since(at(8)).newest()).isEqualTo(at(8));
    }

    @Test
    void onlyVerdictsWithinASnapshotAreForgotten() {
        Docket pruned = rejecting(2, 4, 6, 8).keeping(1, 5);

        assertThat(pruned.verdicts).containsExactly(verdict(6), verdict(8));
        assertThat(Docket.EMPTY.withState(3, at(2)).reaches(pruned)).isFalse();
        assertThat(Docket.EMPTY.withState(4, at(4)).merge(pruned).verdicts).isEqualTo(pruned.verdicts);
    }

    @Test
    void marksOnlyRejectedDecisions() {
        Decision good = new Decision(4, 1, Bytes.utf8("good"));
        Decision bad = new Decision(5, 1, Bytes.utf8("bad"));

        List<Decision> marked = rejecting(2, 5).mark(List.of(good, bad));

        assertThat(marked.get(0)).isEqualTo(good);
        assertThat(marked.get(1).command().toHex())
                .endsWith("0c" + "00000000" + "00000004" + "0145206d" + "0000000000000000" + "00000003626164");
        assertThat(SubmittedCommands.contentOf(marked.get(1).command())).contains(bad.command());
    }

    @Test
    void reportsMergeToOneInAnyOrder() {
        Report first = report(new Verdict(at(5), "B", "x", 0), 1, 2);
        Report second = report(new Verdict(at(5), "A", "y", 0), 2, 3, 4);
        Report third = report(new Verdict(at(5), "A", "z", 9), 1).forcedWithout(List.of(NodeId.of(4)));

        Report merged = first.merge(second).merge(third);

        assertThat(third.merge(first).merge(second)).isEqualTo(merged).isEqualTo(merged.merge(first));
        assertThat(merged.verdict()).isEqualTo(new Verdict(at(5), "A", "y", 9));
        assertThat(merged.counts(NodeId.of(3))).isTrue();
        assertThat(merged.counts(NodeId.of(4))).isFalse();
    }

    @Test
    void theStoredFormStays() {
        String stored = "01"
                + "000000000000000000000000"
                + "00000001"
                + "000000000000000200000000"
                + "000145"
                + "00016d"
                + "0000000000000000"
                + "000000000000000500000000"
                + "01"
                + "000000000000000500000000"
                + "000145"
                + "00016d"
                + "0000000000000000"
                + "0000000000000001"
                + "0000000100000003"
                + "00000000"
                + "00"
                + "01";

        assertThat(rejecting(2).withReport(report(verdict(5), 3), true).encode().toHex())
                .isEqualTo(stored);
        Docket read = Fields.read(Bytes.wrap(HexFormat.of().parseHex(stored)), Docket::readFrom);
        assertThat(read.encode().toHex()).isEqualTo(stored);
    }
}
