package io.quorate.runtime.replica;

import static io.quorate.runtime.session.LeaderRig.fake;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.Election;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.api.Transport;
import io.quorate.runtime.application.Callbacks;
import io.quorate.runtime.group.OpenGroup;
import io.quorate.runtime.session.LeaderRig;
import io.quorate.support.OpenParts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A replica on an engine whose status a test sets. */
class RunningReplicaTest {

    private static final NodeId ONE = NodeId.of(1);

    private final StateMachine state = Election.emptyStateMachine();
    private final LeaderRig rig = new LeaderRig(state, ONE);
    private final OpenParts parts = new OpenParts();
    private Optional<NodeId> leader = Optional.of(ONE);
    private Optional<ConsensusError> failure = Optional.empty();

    private Replica replica() {
        Map<String, Object> group = Map.of(
                "engine",
                fake(ConsensusEngine.class, (method, arguments) -> engine(method)),
                "sessions",
                rig.sessions,
                "transport",
                fake(Transport.class, (method, arguments) -> true),
                "startCallbacks",
                Callbacks.IN_PLACE,
                "concerns",
                List.of());
        return new RunningReplica(
                fake(OpenGroup.class, (method, arguments) -> group.get(method)),
                state,
                new RunningReplica.Configured(null, "inmemory"),
                parts);
    }

    private Object engine(String method) {
        return switch (method) {
            case "status" -> status();
            case "handOver" -> CompletableFuture.failedFuture(new IllegalStateException("no successor"));
            default -> "waits for votes";
        };
    }

    private EngineStatus status() {
        EngineStatus.Health health = failure.isEmpty() ? EngineStatus.Health.RUNNING : EngineStatus.Health.FAILED;
        return new EngineStatus(
                ONE,
                "",
                health,
                "",
                false,
                leader,
                1,
                1,
                1,
                0,
                Membership.initial(Member.voters("a:1")),
                List.of(),
                failure);
    }

    @Test
    void allIsClosedOnceThoughOnePartFailsToClose() {
        List<String> closed = new ArrayList<>();
        parts.add(() -> closed.add("storage"));
        parts.add(() -> closed.add("transport"));
        parts.add(() -> {
            throw new IllegalStateException("the engine fails");
        });
        Replica replica = replica();

        assertThatThrownBy(replica::close).hasMessageContaining("the engine fails");
        replica.close();

        assertThat(closed).containsExactly("transport", "storage");
    }

    @Test
    void anAnswerFromALeaseThatHasEndedIsAskedForAgain() {
        List<ReadMode> asked = new ArrayList<>();
        rig.reads = mode -> {
            asked.add(mode);
            return new ReadResult.Ready(0, () -> !mode.equals(ReadMode.LEASE));
        };

        assertThat(replica().read(ReadMode.LEASE, () -> "state")).isCompletedWithValue("state");

        assertThat(asked).containsExactly(ReadMode.LEASE, ReadMode.LINEARIZABLE);
    }

    @Test
    void theStopIsAwaitedUntilTheReplicaIsClosedOrFails() {
        parts.add(() -> {});
        Replica replica = replica();
        Thread.currentThread().interrupt();
        assertThatThrownBy(replica::awaitStop).as("it waits").isInstanceOf(InterruptedException.class);

        failure = Optional.of(new ConsensusError.Corrupt("log", 7, "torn"));
        assertThatThrownBy(replica::awaitStop).hasMessageContaining("torn");

        failure = Optional.empty();
        replica.close();
        assertThatCode(replica::awaitStop).doesNotThrowAnyException();
    }

    @Test
    void theLeaderIsAwaitedAsLongAsThereCanBeOne() throws InterruptedException {
        Replica replica = replica();
        assertThat(replica.awaitLeader(Duration.ZERO)).isEqualTo(ONE);

        leader = Optional.empty();
        assertThatThrownBy(() -> replica.awaitLeader(Duration.ofMillis(1)))
                .hasMessageContaining("timed out")
                .hasStackTraceContaining("waits for votes");

        failure = Optional.of(new ConsensusError.Corrupt("log", 7, "torn"));
        assertThatThrownBy(() -> replica.awaitLeader(Duration.ofDays(1))).hasMessageContaining("torn");
    }
}
