package io.quorate.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.EngineEvent;
import io.quorate.api.EngineEvent.Kind;
import io.quorate.api.EngineStatus;
import io.quorate.api.internal.CommandBoundary;
import io.quorate.runtime.Input;
import io.quorate.runtime.host.link.HostMessages;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the host does about a state machine that makes no progress. */
class StallWatchTest {

    private final Rig rig = Rig.started();
    private long decided;

    @BeforeEach
    void leadAndDecideEachMessage() {
        rig.core().peers = List.of(new EngineStatus.Peer(Rig.TWO, 1, 0));
        rig.script((input, effects) -> {
            if (input instanceof Input.Received) {
                effects.decide(++decided, 1, Bytes.utf8("x"));
            }
        });
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private void decide() {
        rig.arrives(Rig.TWO, HostMessages.MESSAGE, Bytes.utf8("decide"));
        rig.lanes.runAll();
    }

    private void pass(long millis) {
        rig.lanes.pass(TimeUnit.MILLISECONDS.toNanos(millis));
    }

    private void hang(long millis) {
        rig.lanes.isApplyHeld = true;
        decide();
        pass(millis);
    }

    private void recover() {
        rig.lanes.isApplyHeld = false;
        pass(100);
    }

    private List<Kind> reports() {
        return rig.events.stream()
                .map(EngineEvent::kind)
                .filter(kind -> kind == Kind.APPLY_STALLED || kind == Kind.APPLY_RESUMED)
                .toList();
    }

    private long transfers() {
        return rig.core().inputs.stream()
                .filter(Input.TransferRequested.class::isInstance)
                .count();
    }

    @Test
    void theCoreDeclinesToLeadBeforeALeaderHandsOver() {
        hang(2_400);
        assertThat(rig.core().inputs).doesNotContain(new Input.ApplyStalled<>(true));
        pass(2_400);
        assertThat(rig.core().inputs).containsOnlyOnce(new Input.ApplyStalled<>(true));
        assertThat(transfers()).isZero();
        assertThat(reports()).isEmpty();

        pass(400);
        assertThat(transfers()).isOne();
        assertThat(rig.engine.explain()).contains("its state machine makes no progress");
        pass(2_000);
        assertThat(transfers()).as("after the first has come to nothing").isEqualTo(2);

        recover();
        assertThat(rig.core().inputs).containsOnlyOnce(new Input.ApplyStalled<>(false));
        assertThat(reports()).containsExactly(Kind.APPLY_STALLED, Kind.APPLY_RESUMED);
    }

    @Test
    void aLongBatchWhoseCommandsProceedIsNoStall() {
        rig.journal.beforeCommand = () -> {
            for (int command = 0; command < 30; command++) {
                CommandBoundary.reach();
                pass(2_000);
            }
        };
        decide();
        assertThat(rig.journal.position).isOne();
        assertThat(rig.core().inputs).doesNotContain(new Input.ApplyStalled<>(true));
    }

    @Test
    void slowCommandsSoonStopMovingTheLeadershipButAHangIsStillNoticed() {
        for (int command = 0; command < 10; command++) {
            hang(15_000);
            recover();
        }
        assertThat(reports()).filteredOn(Kind.APPLY_STALLED::equals).hasSize(2);
        pass(600_000);
        hang(5_100);
        assertThat(reports()).endsWith(Kind.APPLY_STALLED);
    }

    @Test
    void aPauseOfTheProcessIsNoStall() {
        hang(0);
        rig.lanes.skip(TimeUnit.MINUTES.toNanos(1));
        pass(100);
        assertThat(rig.core().inputs).doesNotContain(new Input.ApplyStalled<>(true));
    }
}
