package io.quorate.server.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.v1.NamespaceStatus;
import io.quorate.admin.v1.ReplicaStatus;
import io.quorate.api.NodeId;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class NamespaceStartupTest {

    private final ReplicaStatus.Builder own = ReplicaStatus.newBuilder().setNode(1);
    private long minutes;
    private final NamespaceStartup startup =
            new NamespaceStartup(
                    NodeId.of(1),
                    () -> List.of(NamespaceStatus.newBuilder().addReplicas(own).build()),
                    () -> TimeUnit.MINUTES.toNanos(minutes));

    @Test
    void waitsUntilTheReplicaRunsAndHasCaughtUpButOnlyOnce() {
        assertThat(startup.problem()).isPresent();
        own.setLag(50_000);
        assertThat(startup.problem()).isPresent();
        own.setLag(3);
        assertThat(startup.problem()).isEmpty();
        own.clearLag();
        assertThat(startup.problem()).isEmpty();
    }

    @Test
    void doesNotWaitForAReplicaThatFails() {
        own.getStateBuilder().setProblem("its store is damaged");
        assertThat(startup.problem()).isEmpty();
    }

    @Test
    void doesNotWaitForEver() {
        minutes = 5;
        assertThat(startup.problem()).isEmpty();
    }
}
