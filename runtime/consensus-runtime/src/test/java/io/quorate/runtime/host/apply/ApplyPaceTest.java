package io.quorate.runtime.host.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.runtime.Input;
import io.quorate.runtime.host.Rig;
import io.quorate.runtime.host.link.HostMessages;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A follower applies decisions in few batches, and keeps nobody waiting. */
final class ApplyPaceTest {

    private final Rig rig = new Rig();
    private long decided;

    @AfterEach
    void close() {
        rig.close();
    }

    /** Starts a core that decides each message, and releases reads at its newest decision. */
    private void start(boolean leading) {
        rig.prepare = core -> core.leading = leading;
        rig.engine.start();
        rig.isKnown();
        rig.script((input, effects) -> {
            if (input instanceof Input.Received<String> received) {
                decided++;
                effects.decide(decided, 1, Bytes.utf8(received.message()));
            } else if (input instanceof Input.ReadRequested<String> read) {
                effects.releaseRead(read.id(), decided);
            }
        });
    }

    private void decide(String command, int times) {
        for (int i = 0; i < times; i++) {
            rig.arrives(Rig.TWO, HostMessages.MESSAGE, Bytes.utf8(command));
            rig.lanes.runAll();
        }
    }

    @Test
    void decisionsInQuickSuccessionShareABatchAtTheEndOfTheGap() {
        start(false);
        decide("a", 4);
        rig.lanes.pass(ApplyPace.GAP_NANOS_MIN - 1);
        assertThat(rig.journal.batchSizes).containsExactly(1);
        rig.lanes.pass(1);
        assertThat(rig.journal.batchSizes).containsExactly(1, 3);
        decide("b", 2);
        rig.lanes.pass(ApplyPace.GAP_NANOS_MIN);
        assertThat(rig.journal.batchSizes).containsExactly(1, 3, 2);
    }

    @Test
    void aCallerWhoWaitsForAPositionEndsTheDelaysForAMoment() {
        start(false);
        decide("a", 3);

        rig.engine.hurry();
        rig.lanes.runAll();
        decide("b", 1);
        assertThat(rig.journal.batchSizes).containsExactly(1, 2, 1);

        rig.lanes.pass(ApplyPace.HURRY_NANOS);
        decide("c", 3);
        assertThat(rig.journal.batchSizes).containsExactly(1, 2, 1, 1);
    }

    @ParameterizedTest
    @CsvSource({"16, 400, 5", "16, 1200, 12", "16, 2000, 20", "16, 15000, 20", "15, 4000, 5"})
    void theGapFollowsTheTimeOfALargeBatch(int decisions, long batchMicros, long gapMillis) {
        start(false);
        decide("a", 1 + decisions);
        long commandNanos = TimeUnit.MICROSECONDS.toNanos(batchMicros) / decisions;
        rig.journal.beforeCommand = () -> rig.lanes.skip(commandNanos);
        rig.lanes.pass(ApplyPace.GAP_NANOS_MIN);
        rig.journal.beforeCommand = () -> {};
        rig.lanes.pass(2 * ApplyPace.GAP_NANOS_MAX);

        decide("b", 3);
        rig.lanes.pass(TimeUnit.MILLISECONDS.toNanos(gapMillis) - 1);
        assertThat(rig.journal.batchSizes).containsExactly(1, decisions, 1);
        rig.lanes.pass(1);
        assertThat(rig.journal.batchSizes).containsExactly(1, decisions, 1, 2);

        decide("c", 1);
        rig.lanes.pass(ApplyPace.GAP_NANOS_MIN);
        assertThat(rig.journal.batchSizes).as("after a small batch").endsWith(2, 1);
    }

    @Test
    void aDecisionAfterAPauseIsAppliedAtOnce() {
        start(false);
        decide("a", 1);
        rig.lanes.pass(ApplyPace.GAP_NANOS_MIN);
        decide("b", 1);
        assertThat(rig.journal.content).isEqualTo("a;b;");
    }

    @Test
    void aLeaderAppliesEachDecisionAtOnce() {
        start(true);
        decide("a", 3);
        assertThat(rig.journal.batchSizes).containsExactly(1, 1, 1);
    }

    @Test
    void aReadEndsTheWait() {
        start(false);
        decide("a", 3);
        CompletableFuture<ReadResult> read =
                rig.engine.read(ReadMode.LINEARIZABLE).toCompletableFuture();
        rig.lanes.runAll();
        assertThat(read).isCompletedWithValueMatching(ReadResult.Ready.class::isInstance);
        assertThat(rig.journal.position).isEqualTo(3);
    }

    @Test
    void manyDecisionsDoNotWait() {
        start(false);
        decide("a", 2 + ApplyPace.FULL_DECISIONS);
        assertThat(rig.journal.batchSizes).containsExactly(1, ApplyPace.FULL_DECISIONS);
    }

    @Test
    void largeDecisionsDoNotWait() {
        start(false);
        decide("a".repeat(Math.toIntExact(ApplyPace.FULL_BYTES / 256) * 2), 2 + 128);
        assertThat(rig.journal.batchSizes).containsExactly(1, 128);
    }
}
