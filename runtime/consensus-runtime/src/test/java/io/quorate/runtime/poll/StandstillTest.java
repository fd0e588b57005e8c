package io.quorate.runtime.poll;

import static io.quorate.api.GroupAdmin.STANDSTILL_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.NodeId;
import io.quorate.api.OperationProgress;
import io.quorate.api.Progress;
import io.quorate.runtime.host.ManualLanes;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class StandstillTest {

    private final ManualLanes lanes = new ManualLanes();
    private final Progress progress = new Progress(OperationProgress.Kind.SNAPSHOT);
    private final CompletableFuture<Long> result = new CompletableFuture<>();

    @Test
    void workMayTakeAnyTimeUntilItStandsStill() {
        new Standstill(NodeId.of(2), lanes).watch(result, progress::read);
        progress.during("saves its state", () -> {
            for (int bytes = 0; bytes < 10; bytes++) {
                Progress.add(1);
                lanes.pass(STANDSTILL_TIMEOUT.toNanos() * 3 / 4);
            }
            return assertThat(result).isNotDone();
        });

        lanes.pass(STANDSTILL_TIMEOUT.toNanos() / 2);

        assertThatThrownBy(() -> result.getNow(0L))
                .hasRootCauseMessage("node 2 has made no progress with its snapshot for 3600 s: it saves its state");
    }

    @Test
    void anEngineThatShowsNoProgressIsNotGivenUp() {
        new Standstill(NodeId.of(2), lanes).watch(result, progress::read);

        lanes.pass(2 * STANDSTILL_TIMEOUT.toNanos());

        assertThat(result).isNotDone();
    }
}
