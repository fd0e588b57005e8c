package io.quorate.runtime.digest;

import static io.quorate.api.StateComparison.Verdict.DIVERGED;
import static io.quorate.api.StateComparison.Verdict.EQUAL;
import static io.quorate.api.StateComparison.Verdict.NOT_COMPARED;
import static io.quorate.api.StateComparison.Verdict.SPLIT;
import static io.quorate.api.StateComparison.Verdict.SUSPECTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Concern;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.StateComparison;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What stops a replica, what is only reported, and what is neither. */
class VerdictsTest {
    private static final Duration MOMENT = Duration.ofMillis(100);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final Words one = new Words();
    private final Words two = new Words();
    private final Words three = new Words();
    private final DigestRig rig = new DigestRig(3, 1);

    private void apply(String... commands) {
        rig.decide(commands);
        rig.run(MOMENT);
    }

    private void divergeThird() {
        three.unknown = "new";
        rig.with(one, two, three).decide("a", "bad", "new", "b");
        rig.run(Duration.ofSeconds(2));
    }

    @Test
    void replicaThatRejectsWhatTheMajorityAcceptsStopsAndAllSayWhy() {
        divergeThird();

        assertThat(rig.stopped()).containsExactly(3);
        for (int id = 1; id <= 3; id++) {
            assertThat(rig.concernsAt(id))
                    .singleElement()
                    .satisfies(concern -> assertThat(concern.kind()).isEqualTo("diverged"))
                    .extracting(Concern::message)
                    .asString()
                    .contains("node 3", "rejected the command at position 3")
                    .endsWith("quorate cluster replace 3");
        }
    }

    @Test
    void leaderThatAloneAcceptsACommandStops() {
        two.unknown = "new";
        divergeThird();

        assertThat(rig.stopped()).containsExactly(1);
    }

    @Test
    void divergedReplicaRefusesToStartAndStaysAConcernUntilItIsReplaced() {
        divergeThird();
        rig.stop(3);
        assertThatThrownBy(() -> rig.start(3, new Words()))
                .isInstanceOfSatisfying(
                        ConsensusException.class,
                        e -> assertThat(e.error()).isInstanceOf(ConsensusError.Diverged.class));
        rig.stop(2);
        rig.start(2, new Words());
        rig.run(MINUTE);
        assertThat(rig.concernsAt(2)).extracting(Concern::kind).containsExactly("diverged");
        assertThat(rig.verdictsAt(2)).containsExactly(EQUAL, EQUAL, DIVERGED);

        rig.wipe(3);
        rig.start(3, new Words());
        rig.run(MINUTE);
        assertThat(rig.concernsAt(1)).isEmpty();
        assertThat(rig.stopped()).isEmpty();
    }

    @Test
    void removedMemberIsNoConcern() {
        divergeThird();
        rig.members = DigestRig.voters(2);

        assertThat(rig.concernsAt(1)).isEmpty();
    }

    @Test
    void snapshotThatDiffersIsOnlyASuspicion() {
        rig.with(one, two, three);
        apply("a", "b");
        rig.run(MINUTE);
        three.words.set(0, "c");
        rig.run(MINUTE);

        assertThat(rig.concernsAt(2)).extracting(Concern::kind).containsExactly("states-differ");
        assertThat(rig.verdictsAt(3)).containsExactly(EQUAL, EQUAL, SUSPECTED);
        assertThat(rig.stopped()).isEmpty();
    }

    @Test
    void rolloutOfAnotherFormatStopsNobodyAndLeavesNoConcern() {
        rig.with(one, two, three);
        apply("a", "bad");
        for (Words upgraded : List.of(three, two, one)) {
            upgraded.header = "format 2";
            apply("b", "bad");
            rig.run(MINUTE);
        }

        assertThat(rig.stopped()).isEmpty();
        assertThat(rig.concernsAt(2)).isEmpty();
    }

    @Test
    void snapshotThatMatchesOnlyInItsCountsIsNotCompared() {
        rig.with(one, two, three);
        apply("a", "bad", "b");
        Collections.reverse(three.words);

        StateComparison comparison = rig.compareAt(1);
        assertThat(comparison.members())
                .extracting(StateComparison.Result::verdict)
                .containsExactly(EQUAL, EQUAL, NOT_COMPARED);
        assertThat(comparison.members().get(2).detail()).contains("CanonicalState");
        assertThat(rig.concernsAt(1)).isEmpty();
    }

    @Test
    void matchingCountsEndASuspicionAlthoughNoTwoSnapshotsAreEqual() {
        rig.with(one, two, three);
        apply("a", "b", "c");
        Collections.rotate(two.words, 1);
        Collections.rotate(three.words, 2);
        three.header = "wrong";
        assertThat(rig.verdictsAt(1)).containsExactly(NOT_COMPARED, NOT_COMPARED, SUSPECTED);

        three.header = "";

        assertThat(rig.verdictsAt(1)).containsOnly(NOT_COMPARED);
        assertThat(rig.concernsAt(2)).isEmpty();
    }

    @Test
    void commandThatFailsOnOneNodeAfterItsEffectIsHarmless() {
        three.failsAfterwards = "a";
        rig.with(one, two, three);
        apply("a");
        rig.run(MINUTE);

        assertThat(rig.stopped()).isEmpty();
        assertThat(rig.concernsAt(1)).isEmpty();
    }

    @Test
    void rejectionsBeforeASnapshotThatAReplicaHasLoadedDoNotCount() throws IOException {
        rig.with(one, two);
        apply("a", "bad", "b");
        three.header = "another format";
        rig.start(3, three).restore(one);
        apply("bad");

        assertThat(rig.verdictsAt(1)).containsExactly(EQUAL, EQUAL, SUSPECTED);
    }

    @Test
    void rejectionsThatOneReplicaHasForgottenDoNotCount() {
        rig.with(one, two);
        for (int i = 0; i < 100; i++) {
            apply("bad");
            apply(Collections.nCopies(70, "a").toArray(String[]::new));
        }
        rig.run(MINUTE);
        three.header = "another format";
        rig.start(3, three);

        assertThat(rig.verdictsAt(3)).containsExactly(EQUAL, EQUAL, SUSPECTED);
    }

    @Test
    void canonicalFormThatDiffersIsProof() {
        Words wrong = new Words.Canonical();
        rig.with(new Words.Canonical(), wrong, new Words.Canonical());
        apply("a", "b");
        assertThat(rig.compareAt(2).isEqual()).isTrue();
        Collections.reverse(wrong.words);

        assertThat(rig.compareAt(2).differing()).containsExactly(NodeId.of(2));
        assertThat(rig.stopped()).containsExactly(2);
    }

    @Test
    void onlyEqualVersionsAndFormsAreCompared() {
        Words newer = new Words.Canonical();
        newer.version = 2;
        newer.header = "format 2";
        rig.with(new Words.Canonical(), new Words.Canonical(), newer);
        apply("a");
        assertThat(rig.verdictsAt(3)).containsExactly(EQUAL, EQUAL, NOT_COMPARED);

        rig.stop(3);
        rig.start(3, three);
        assertThat(rig.verdictsAt(3)).containsExactly(EQUAL, EQUAL, NOT_COMPARED);
        assertThat(rig.concernsAt(1)).isEmpty();
    }

    @Test
    void olderVersionThatRejectsANewCommandStops() {
        one.version = 1;
        two.version = 1;
        divergeThird();

        assertThat(rig.stopped()).containsExactly(3);
    }

    /** It may only have replayed the log with stricter results, and save another format. */
    @Test
    void firstReplicaOfANewerVersionIsOnlySuspected() {
        three.version = 1;
        divergeThird();

        assertThat(rig.verdictsAt(1)).containsExactly(EQUAL, EQUAL, SUSPECTED);
    }

    @Test
    void withoutAMajorityNobodyStops() {
        Words wrong = new Words.Canonical();
        wrong.unknown = "new";
        rig.with(new Words.Canonical(), wrong);
        apply("new");
        rig.run(MINUTE);

        assertThat(rig.verdictsAt(1)).containsExactly(SPLIT, SPLIT, NOT_COMPARED);
        assertThat(rig.concernsAt(2)).extracting(Concern::kind).containsExactly("states-differ");
        assertThat(rig.stopped()).isEmpty();
    }

    @Test
    void learnersMakeNoMajority() {
        Member learner = new Member(NodeId.of(3), "n2", "", Member.Role.LEARNER);
        List<Member> voters = DigestRig.voters(2).members();
        rig.members = Membership.initial(List.of(voters.get(0), voters.get(1), learner));
        one.unknown = "new";
        rig.with(one, two, three);
        apply("new");

        assertThat(rig.verdictsAt(1)).containsOnly(SPLIT);
    }

    @Test
    void failingSaveLeavesOnlyTheRejectionsToCompare() {
        for (Words state : List.of(one, two, three)) {
            state.onSave = () -> {
                throw new IllegalStateException("too long");
            };
        }
        three.unknown = "new";
        rig.with(one, two, three);
        apply("a");
        assertThat(rig.compareAt(1).members())
                .allMatch(result -> result.verdict() == NOT_COMPARED)
                .allMatch(result -> result.detail().contains("too long"));

        apply("new");
        rig.run(Duration.ofSeconds(2));
        assertThat(rig.concernsAt(1)).extracting(Concern::kind).containsExactly("states-differ");
        assertThat(rig.stopped()).isEmpty();
    }

    @Test
    void reportAboutAnEarlierStateStopsNobody() {
        rig.with(one, two, three);
        apply("a");
        StateComparison.Result own = rig.compareAt(1).members().get(2);
        StateComparison stale =
                new StateComparison(1, List.of(new StateComparison.Result(own.node(), DIVERGED, own.digest(), "")));
        rig.node(1).calls.call(own.node(), DigestMessages.REPORT, new DigestMessages.Report(7, stale).encode(), MINUTE);
        rig.run(MOMENT);

        assertThat(rig.stopped()).isEmpty();
    }
}
