package io.quorate.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.EngineEvent;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.runtime.Input;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RoundTripTest {

    private static Rig withTimeout(int millis) {
        Rig rig = new Rig();
        rig.prepare = core -> core.electionTicks = (int) (millis / Rig.TICK.toMillis());
        rig.engine.start();
        rig.isKnown();
        return rig;
    }

    private static void pass(Rig rig, int seconds, long roundTripMillis) {
        pass(rig, seconds, roundTripMillis, 0);
    }

    private static void pass(Rig rig, int seconds, long roundTripMillis, long sent) {
        long nanos = TimeUnit.MILLISECONDS.toNanos(roundTripMillis);
        rig.links =
                List.of(new PeerLink(Rig.TWO, "", true, sent, 0, 0, 0, 0, 0, 0, 0, 0, 1, nanos, Optional.empty(), -1));
        for (int i = 0; i < 100 * seconds; i++) {
            rig.lanes.pass(Rig.TICK.toNanos());
        }
    }

    private static List<EngineEvent> reports(Rig rig) {
        return rig.events.stream()
                .filter(event -> event.kind().name().startsWith("TIMEOUT_"))
                .toList();
    }

    @Test
    void theCoreLearnsEachNewRoundTripUpToASecond() {
        try (Rig rig = withTimeout(500)) {
            pass(rig, 1, 280);
            pass(rig, 1, 9_000);
            pass(rig, 1, 0);

            assertThat(rig.core().inputs)
                    .containsExactly(
                            new Input.PeerRoundTrip<>(NodeId.of(2), 28),
                            new Input.RoundTrip<>(28),
                            new Input.PeerRoundTrip<>(NodeId.of(2), 100),
                            new Input.RoundTrip<>(100),
                            new Input.PeerRoundTrip<>(NodeId.of(2), 0),
                            new Input.RoundTrip<>(0));
        }
    }

    @Test
    void theWindowsOfAGroupFollowItsNodeAndItsTimeoutsThePings() {
        try (Rig rig = new Rig(Rig.ONE, Optional.of(new AwakeHost(new NodeBudget(Long.MAX_VALUE))))) {
            rig.engine.start();
            pass(rig, 1, 280);

            assertThat(rig.core().inputs)
                    .contains(new Input.PeerRoundTrip<>(NodeId.of(2), 14), new Input.RoundTrip<>(28));
        }
    }

    @Test
    void aLinkInUseWithoutARoundTripMayBeOfAnyLength() {
        try (Rig rig = withTimeout(500)) {
            pass(rig, 1, 0, 10);
            pass(rig, 1, 1, 20);

            assertThat(rig.core().inputs)
                    .containsExactly(
                            new Input.PeerRoundTrip<>(NodeId.of(2), 100), new Input.PeerRoundTrip<>(NodeId.of(2), 0));
        }
    }

    @Test
    void aTimeoutThatStaysTooShortIsReportedUntilItSuffices() {
        try (Rig rig = withTimeout(100)) {
            pass(rig, 3, 80);
            pass(rig, 1, 10);
            assertThat(reports(rig)).isEmpty();

            pass(rig, 20, 80);
            pass(rig, 1, 10);

            assertThat(reports(rig))
                    .extracting(EngineEvent::kind)
                    .containsExactly(EngineEvent.Kind.TIMEOUT_TOO_SHORT, EngineEvent.Kind.TIMEOUT_SUFFICIENT);
            assertThat(reports(rig).get(0).detail())
                    .isEqualTo("the election timeout of 100 ms is too short for the round trip of 80 ms to node 2");
        }
    }

    @Test
    void theDefaultTimeoutSuitsALongLink() {
        try (Rig rig = withTimeout(500)) {
            pass(rig, 20, 600);

            assertThat(reports(rig)).isEmpty();
        }
    }
}
