package io.quorate.server.disk;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.reflect.Reflection;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineEvent;
import io.quorate.api.EngineListener;
import io.quorate.api.NodeId;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.thread.ManualScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SnapshotWatchTest {

    private final ManualScheduler scheduler = new ManualScheduler(0);
    private final List<EngineListener> listeners = new ArrayList<>();
    private final List<CompletableFuture<Long>> requests = new ArrayList<>();
    private long spareBytes = 1_000;
    private long stateBytes = 500;
    private int measurements;
    private boolean isDamaged;
    private final SnapshotWatch watch =
            new SnapshotWatch(NodeId.of(1), engine(), () -> spareBytes, this::measure, () -> isDamaged, scheduler);

    private long measure() {
        measurements++;
        return stateBytes;
    }

    /** An engine that only collects listeners and requests for snapshots. */
    private ConsensusEngine engine() {
        return Reflection.newProxy(ConsensusEngine.class, (self, method, arguments) -> {
            if (method.getName().equals("addListener")) {
                listeners.add((EngineListener) arguments[0]);
                return null;
            }
            assertThat(method.getName()).isEqualTo("snapshot");
            requests.add(new CompletableFuture<>());
            return requests.get(requests.size() - 1);
        });
    }

    @BeforeEach
    void start() {
        watch.start();
        scheduler.advance(0);
    }

    private void happens(EngineEvent.Kind kind) {
        listeners.get(0).onEvent(new EngineEvent(kind, NodeId.of(1), 0, 1, 1, Optional.empty(), "the cause"));
    }

    private List<String> concerns() {
        StatusReply.Builder status = StatusReply.newBuilder();
        watch.addTo(status);
        return status.getConcernsList().stream()
                .map(concern -> concern.getKind())
                .toList();
    }

    @Test
    void lessSpareSpaceThanTheStoreTakesIsAConcernBeforeAnySnapshotFails() {
        assertThat(concerns()).isEmpty();
        spareBytes = 499;
        scheduler.advance(1_000);
        assertThat(concerns()).containsExactly("snapshot-room");
        spareBytes = 500;
        scheduler.advance(1_000);
        assertThat(concerns()).isEmpty();
    }

    @Test
    void withAmpleSpaceTheStoreIsMeasuredOnlyEveryTwoMinutes() {
        spareBytes = 100L << 30;
        scheduler.advance(245_000);
        assertThat(measurements).isEqualTo(3);
    }

    @Test
    void aStoreThatTakesTheAmpleSpaceIsAConcernAtTheNextPeriod() {
        spareBytes = 100L << 30;
        scheduler.advance(15_000);
        stateBytes = 97L << 30;
        spareBytes -= stateBytes;
        scheduler.advance(10_000);
        assertThat(concerns()).containsExactly("snapshot-room");
    }

    @Test
    void aDamagedSnapshotIsAConcernUntilTheOneThatItCausesHasReplacedIt() {
        isDamaged = true;
        scheduler.advance(3_000);
        assertThat(concerns()).containsExactly("snapshot-failure");
        assertThat(requests).hasSize(1);
        isDamaged = false;
        scheduler.advance(1_000);
        assertThat(concerns()).isEmpty();
    }

    @Test
    void aFailureIsAConcernUntilASnapshotIsTakenOrInstalled() {
        happens(EngineEvent.Kind.SNAPSHOT_LACKS_SPACE);
        assertThat(concerns()).containsExactly("snapshot-room");
        happens(EngineEvent.Kind.SNAPSHOT_TAKEN);
        assertThat(concerns()).isEmpty();
        happens(EngineEvent.Kind.SNAPSHOT_FAILED);
        assertThat(concerns()).containsExactly("snapshot-failure");
        happens(EngineEvent.Kind.SNAPSHOT_INSTALLED);
        assertThat(concerns()).isEmpty();
    }
}
