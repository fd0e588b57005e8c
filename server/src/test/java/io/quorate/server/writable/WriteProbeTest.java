package io.quorate.server.writable;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.kv.protocol.WriteObstacle;
import io.quorate.server.thread.ManualScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WriteProbeTest {

    private static final WriteObstacle SILENCE = new WriteObstacle(WriteObstacle.Kind.FORWARDING, "no answer", "look");

    private final ManualScheduler scheduler = new ManualScheduler(0);
    private final List<Optional<WriteObstacle>> verdicts = new ArrayList<>();
    private Optional<NodeId> leader = Optional.of(NodeId.of(1));
    private CompletableFuture<Optional<Finding>> result = passing();
    private int dryRuns;
    private final WriteProbe probe = new WriteProbe(
            () -> {
                dryRuns++;
                return result;
            },
            () -> leader,
            scheduler,
            () -> verdicts.add(this.probe.known()));

    @BeforeEach
    void poll() {
        scheduler.every(500, probe::poll);
    }

    private static CompletableFuture<Optional<Finding>> passing() {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    private static CompletableFuture<Optional<Finding>> failing(boolean isCertain) {
        return CompletableFuture.completedFuture(Optional.of(new Finding(SILENCE, isCertain)));
    }

    @Test
    void doesNotPassBeforeADryRunHas() {
        result = failing(false);

        scheduler.advance(1_000);
        assertThat(probe.verdict()).isNotDone();
        scheduler.advance(2_000);

        assertThat(verdicts).containsExactly(Optional.of(SILENCE));
    }

    @Test
    void certainObstacleCountsAtOnceAndEndsByItself() {
        scheduler.advance(0);
        result = failing(true);
        scheduler.advance(1_000);
        result = passing();
        scheduler.advance(1_000);

        assertThat(verdicts).containsExactly(Optional.empty(), Optional.of(SILENCE), Optional.empty());
    }

    @Test
    void shortFailuresUnderChangingLeadersDoNotAddUp() {
        scheduler.advance(0);
        result = failing(false);

        for (int next = 2; next < 6; next++) {
            scheduler.advance(1_500);
            leader = Optional.of(NodeId.of(next));
        }

        assertThat(verdicts).containsExactly(Optional.empty());
    }

    @Test
    void dryRunThatHangsAtAFormerLeaderNeitherDelaysTheNextNorCounts() {
        CompletableFuture<Optional<Finding>> hanging = new CompletableFuture<>();
        result = hanging;
        scheduler.advance(0);
        leader = Optional.of(NodeId.of(2));
        result = passing();
        scheduler.advance(500);

        hanging.complete(failing(true).join());
        scheduler.advance(0);

        assertThat(verdicts).containsExactly(Optional.empty());
    }

    @Test
    void dryRunThatFailsByItselfIsReportedAndRepeated() {
        result = CompletableFuture.failedFuture(new IllegalStateException("a bug"));
        scheduler.advance(3_000);
        assertThat(probe.known().map(WriteObstacle::problem)).get().asString().contains("a bug");

        result = passing();
        scheduler.advance(1_000);

        assertThat(probe.known()).isEmpty();
    }

    @Test
    void asksOnceASecondAndOnlyWithALeader() {
        scheduler.advance(9_900);
        leader = Optional.empty();
        scheduler.advance(10_000);

        assertThat(dryRuns).isEqualTo(10);
    }
}
