package io.quorate.runtime.digest;

import static io.quorate.api.StateComparison.Verdict.EQUAL;
import static io.quorate.api.StateComparison.Verdict.NOT_COMPARED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.FileSnapshot;
import io.quorate.api.StateComparison;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.runtime.host.NodeBudget;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When and where states are read, and what that costs. */
class RoundsTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final Words one = new Words();
    private final DigestRig rig = new DigestRig(3, 1);

    /** Counts its commands, and allows one open snapshot at a time. */
    private static class Count implements StateMachine {
        long position;
        int commands;
        int open;
        int opened;

        @Override
        public long lastApplied() {
            return position;
        }

        @Override
        public List<Bytes> apply(List<Decision> decisions) {
            commands += decisions.size();
            if (decisions.get(0).command().isEmpty()) {
                throw new IllegalStateException("the disk is full");
            }
            position = decisions.get(decisions.size() - 1).position();
            return decisions.stream().map(Decision::command).toList();
        }

        @Override
        public StateSnapshot prepareSnapshot() {
            opened++;
            assertThat(++open).isOne();
            int captured = commands;
            return new StateSnapshot() {
                @Override
                public long position() {
                    return position;
                }

                @Override
                public void writeTo(OutputStream out) throws IOException {
                    out.write(captured);
                }

                @Override
                public void close() {
                    open--;
                }
            };
        }

        @Override
        public void restore(long position, InputStream in) {}

        @Override
        public void close() {}
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 10, 50, 200, 1_000})
    void allMembersAreComparedAtOnePositionUnderLoad(int pauseMillis) {
        for (int seed = 0; seed < 6; seed++) {
            DigestRig loaded = new DigestRig(3, seed).with(new Count(), new Count(), new Count());
            loaded.load(Duration.ofMillis(pauseMillis), Duration.ofSeconds(20), "a", "b", "c");
            loaded.run(Duration.ofSeconds(1));

            assertThat(loaded.verdictsAt(1 + seed % 3)).as("seed %d", seed).containsOnly(EQUAL);
        }
    }

    @Test
    void loadThatEndsBeforeTheChosenPositionOnlyDelaysTheResult() {
        rig.with(one, new Words(), new Words());
        rig.load(Duration.ofMillis(1), Duration.ofMillis(60), "a");

        assertThat(rig.verdictsAt(1)).containsOnly(EQUAL);
    }

    @Test
    void memberThatHangsIsNamedAndTheOthersAreCompared() {
        rig.with(one, new Words(), new Words());
        rig.node(3).isHung = true;
        rig.load(Duration.ofMillis(10), Duration.ofSeconds(20), "a");
        rig.run(Duration.ofSeconds(1));

        StateComparison comparison = rig.compareAt(3);
        assertThat(comparison.members())
                .extracting(StateComparison.Result::verdict)
                .containsExactly(EQUAL, EQUAL, NOT_COMPARED);
        assertThat(comparison.members().get(2).detail()).contains("only reached position 0");
    }

    @Test
    void idleStateIsNotReadWithoutTheLaneOfItsEngine() {
        rig.with(new Words(), new Words(), one);
        rig.node(3).offersLane = false;

        assertThat(rig.verdictsAt(1)).containsExactly(EQUAL, EQUAL, NOT_COMPARED);
        assertThat(one.saves).isZero();
    }

    @Test
    void stateThatAFailedBatchHasLeftIsNotRead() {
        rig.with(new Count(), new Count(), new Count());
        StateMachine third = rig.node(3).digests.stateMachine();
        assertThatThrownBy(() -> third.apply(List.of(new Decision(1, 1, Bytes.EMPTY))));

        assertThat(rig.verdictsAt(1)).containsExactly(EQUAL, EQUAL, NOT_COMPARED);
    }

    @Test
    void snapshotOfADigestIsNeverOpenTogetherWithOneOfTheEngine() {
        Count state = new Count();
        rig.with(state, new Count(), new Count());
        CompletableFuture<StateComparison> result =
                rig.node(2).digests.compare().toCompletableFuture();
        while (state.open == 0) {
            rig.step();
        }
        StateSnapshot ofEngine = rig.node(1).digests.stateMachine().prepareSnapshot();
        rig.run(Duration.ofSeconds(1));
        assertThat(state.opened).isEqualTo(2);
        ofEngine.close();
        rig.run(Duration.ofSeconds(1));

        assertThat(result).isCompletedWithValueMatching(StateComparison::isEqual);
        assertThat(state.open).isZero();
    }

    /** Lets node 3 show progress with a snapshot of its engine. */
    private void writeSnapshotFor(int seconds) {
        for (int left = seconds; left > 0; left--) {
            rig.node(3).snapshot.begin("writes its snapshot");
            rig.run(Duration.ofSeconds(1));
        }
    }

    private CompletableFuture<StateComparison> compare(int node) {
        return rig.node(node).digests.compare().toCompletableFuture();
    }

    @Test
    void memberIsAwaitedWhileItAdvancesAndNamedOnceItStandsStill() {
        rig.interval = Duration.ZERO;
        rig.with(new Count(), new Count(), new Count());
        StateSnapshot ofEngine = rig.node(3).digests.stateMachine().prepareSnapshot();
        CompletableFuture<StateComparison> result = compare(1);

        writeSnapshotFor(700);
        assertThat(result).isNotDone();
        assertThat(rig.node(1).digests.progress().orElseThrow().step())
                .isEqualTo("waits for node 3, which writes its snapshot");

        rig.run(Duration.ofSeconds(10));
        assertThat(result)
                .isCompletedWithValueMatching(found ->
                        found.members().get(2).detail().equals("it makes no progress while it writes its snapshot"));
        assertThat(rig.node(1).digests.progress()).isEmpty();
        ofEngine.close();
    }

    @ParameterizedTest
    @CsvSource({"5, EQUAL", "40, NOT_COMPARED"})
    void memberAtWorkMayBeSilentForAWhile(int seconds, StateComparison.Verdict verdict) {
        rig.interval = Duration.ZERO;
        rig.with(new Count(), new Count(), new Count());
        List<StateSnapshot> ofEngines = Stream.of(1, 2, 3)
                .map(node -> rig.node(node).digests.stateMachine().prepareSnapshot())
                .toList();
        CompletableFuture<StateComparison> result = compare(1);
        rig.run(Duration.ofSeconds(1));

        EnvelopeListener hearing = rig.node(3).listener;
        rig.node(3).listener = (channel, envelope) -> {};
        rig.run(Duration.ofSeconds(seconds));
        rig.node(3).listener = hearing;
        ofEngines.forEach(StateSnapshot::close);
        rig.run(MINUTE);

        assertThat(result)
                .isCompletedWithValueMatching(found -> found.members().get(2).verdict() == verdict);
    }

    @Test
    void busyGroupIsComparedOnceASlowSnapshotIsOver() {
        rig.interval = Duration.ZERO;
        rig.with(new Count(), new Count(), new Count());
        StateSnapshot ofEngine = rig.node(3).digests.stateMachine().prepareSnapshot();
        rig.load(Duration.ofMillis(50), Duration.ofSeconds(100), "a");
        CompletableFuture<StateComparison> result = compare(1);

        writeSnapshotFor(60);
        ofEngine.close();
        rig.run(Duration.ofSeconds(10));

        assertThat(result).isCompletedWithValueMatching(StateComparison::isEqual);
    }

    @ParameterizedTest
    @CsvSource({"false, 0, 1", "true, 1, 2"})
    void repeatedRequestsJoinAComparisonUnlessAMemberHasGoneFurther(boolean isFurther, long position, int reads) {
        Count state = new Count();
        rig.interval = Duration.ZERO;
        rig.with(new Count(), state, new Count());
        StateSnapshot ofEngine = rig.node(3).digests.stateMachine().prepareSnapshot();
        CompletableFuture<StateComparison> first = compare(1);
        rig.run(Duration.ofSeconds(1));
        if (isFurther) {
            // Only node 2 has applied the command when the requests come.
            rig.node(1).isHung = true;
            rig.node(3).isHung = true;
            rig.decide("a");
            rig.run(Duration.ofMillis(100));
        }

        List<CompletableFuture<StateComparison>> repeated = List.of(compare(1), compare(1));
        rig.run(Duration.ofMillis(100));
        ofEngine.close();
        rig.run(MINUTE);

        assertThat(first).isCompletedWithValueMatching(StateComparison::isEqual);
        assertThat(repeated).allMatch(each -> each.isDone() && each.join().position() == position);
        assertThat(state.opened).isEqualTo(reads);
    }

    @Test
    void closingReleasesTheSnapshotAndFailsTheComparison() {
        Count state = new Count();
        rig.with(state, new Count(), new Count());
        CompletableFuture<StateComparison> result =
                rig.node(1).digests.compare().toCompletableFuture();
        while (state.open == 0) {
            rig.step();
        }
        rig.stop(1);

        assertThat(state.open).isZero();
        assertThat(result).isCompletedExceptionally();
    }

    @Test
    void snapshotsOfFilesAreTriedOnceAndNotCompared(@TempDir Path folder) {
        Count files = new Count() {
            @Override
            public StateSnapshot prepareSnapshot() {
                return FileSnapshot.of(0, folder.resolve("at-" + opened++), name -> true);
            }
        };
        rig.with(files, new Count(), new Count());
        rig.run(MINUTE);

        assertThat(rig.compareAt(1).members().get(0).detail()).contains("CanonicalState");
        assertThat(files.opened).isOne();
    }

    @Test
    void slowSavesTakeABoundedShareOfTheTimeEvenIfRejectionsKeepDiffering() {
        one.onSave = () -> rig.spend(Duration.ofMillis(500));
        Words odd = new Words();
        odd.failsAfterwards = "a";
        rig.with(one, new Words(), odd);
        rig.load(Duration.ofMillis(500), Duration.ofSeconds(1_000), "a", "bad");
        rig.run(Duration.ofSeconds(1_000));

        assertThat(one.saves).as("3 % of the time are 60 saves").isBetween(10, 60);
    }

    @Test
    void largeStateIsReadRarely() {
        one.header = "x".repeat(60_000);
        one.words.addAll(Collections.nCopies(100, one.header));
        rig.with(one, new Words(), new Words());
        rig.load(Duration.ofSeconds(1), Duration.ofSeconds(100), "a");
        rig.run(Duration.ofSeconds(100));

        assertThat(one.saves).isBetween(2, 3);
    }

    @ParameterizedTest
    @CsvSource({"0, 70", "2000000000, 265"})
    void durableStateWaitsAfterAStartAsALargeOneDoes(long snapshotBytes, int minutes) {
        List<Count> states = List.of(new Count(), new Count(), new Count());
        states.forEach(state -> state.position = 1);
        rig.snapshotBytes = snapshotBytes;
        rig.decide("a");
        rig.with(states.toArray(Count[]::new));

        rig.run(Duration.ofMinutes(minutes));
        assertThat(states).allMatch(state -> state.opened == 0);
        rig.run(Duration.ofMinutes(3));
        assertThat(states).allMatch(state -> state.opened > 0);
    }

    @Test
    void intervalMakesComparisonsRare() {
        rig.interval = MINUTE;
        rig.with(one, new Words(), new Words());
        rig.load(Duration.ofSeconds(1), Duration.ofSeconds(150), "a");
        rig.run(Duration.ofSeconds(150));

        assertThat(one.saves).isEqualTo(2);
    }

    @Test
    void withoutAnIntervalStatesAreOnlyComparedOnRequest() {
        rig.interval = Duration.ZERO;
        rig.with(one, new Words(), new Words()).decide("a", "bad");
        rig.run(Duration.ofHours(1));
        assertThat(rig.messages).isZero();

        assertThat(rig.verdictsAt(2)).containsOnly(EQUAL);
    }

    @Test
    void groupThatMaySleepHasNoTimerOnceItsLastChangeIsCompared() {
        rig.sharedBudget = Optional.of(new NodeBudget(0));
        rig.with(one, new Words(), new Words());
        rig.run(MINUTE);
        assertThat(rig.messages).isZero();

        rig.decide("a", "bad");
        rig.run(MINUTE);
        assertThat(one.saves).isOne();
        assertThat(rig.hasTasks()).isFalse();
    }

    @Test
    void groupThatMaySleepStartsWithoutATimer() {
        rig.sharedBudget = Optional.of(new NodeBudget(0));
        rig.with(one, new Words(), new Words());
        rig.run(Duration.ofMillis(1));

        assertThat(rig.hasTasks()).isFalse();
    }

    @Test
    void groupsOfANodeTakeTurns() {
        NodeBudget budget = new NodeBudget(0);
        rig.sharedBudget = Optional.of(budget);
        budget.reserveDigestTurn(MINUTE.toNanos(), 0);
        rig.with(one, new Words(), new Words()).decide("a");

        rig.run(MINUTE.minusSeconds(1));
        assertThat(one.saves).isZero();
        rig.run(Duration.ofSeconds(2));
        assertThat(one.saves).isOne();
    }
}
