package io.quorate.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineStatus;
import io.quorate.api.NodeId;
import io.quorate.testkit.engine.EngineCluster;
import io.quorate.testkit.engine.InMemoryWorld;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TransferStatusTest {

    @TempDir
    Path directory;

    /** The callback runs on the replica's loop, before anything else can refresh the status. */
    @Test
    void theStatusNamesTheNewLeaderWhenATransferCompletes() {
        InMemoryWorld world = new InMemoryWorld(new RaftEngineProvider(), RaftMemoryConformanceTest.QUICK, "memory");
        try (EngineCluster cluster = new EngineCluster(world, directory, 3).startAll()) {
            cluster.await("a transfer to complete", () -> transfers(cluster));
        }
    }

    /** False if the transfer fails, as it may when the machine pauses. */
    private static boolean transfers(EngineCluster cluster) {
        NodeId leader = cluster.awaitLeader();
        NodeId target = NodeId.of(leader.value() % 3 + 1);
        ConsensusEngine engine = cluster.node(leader).engine();
        Optional<EngineStatus> status = engine.transferLeadership(target)
                .thenApply(done -> Optional.of(engine.status()))
                .exceptionally(failure -> Optional.empty())
                .toCompletableFuture()
                .join();
        status.ifPresent(then -> assertThat(then.leader()).contains(target));
        return status.isPresent();
    }
}
