package io.quorate.server.writable;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.v1.WriteRequest;
import io.quorate.server.kv.FakeEngine;
import io.quorate.server.kv.SuspendedStore;
import io.quorate.server.peer.TestPeers;
import io.quorate.server.program.StateResumption;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DryRunsTest {

    private static final long NOW = 1_800_000_000_000L;

    @Test
    void failWhileARestoredStateIsSuspendedAndNameTheWayOut(@TempDir Path directory) throws IOException {
        TestPeers peers = new TestPeers(directory);
        TestPeers.Peer first = peers.start(1, NOW);
        LeaderOfThree engine = new LeaderOfThree();
        StateResumption resumption = new StateResumption(
                first.config(), engine, SuspendedStore.create(), null, first.directory(), first.scheduler());
        DryRuns dryRuns = new DryRuns(first.config(), engine, null, null, resumption, null, null, first.directory());
        assertThatThrownBy(() -> run(dryRuns)).hasMessageContaining("has not chosen its versions");

        peers.start(2, NOW + 3_600_000);
        peers.advance(500);

        assertThatThrownBy(() -> run(dryRuns)).hasMessageContaining("or start a third node");
    }

    private static void run(DryRuns dryRuns) {
        dryRuns.service()
                .call(KvMethod.WRITE, WriteRequest.getDefaultInstance())
                .toCompletableFuture()
                .join();
    }

    private static final class LeaderOfThree extends FakeEngine {
        @Override
        public EngineStatus status() {
            List<Member> members = Stream.of(1, 2, 3)
                    .map(id -> Member.voter(NodeId.of(id), "n" + id))
                    .toList();
            return new EngineStatus(
                    NodeId.of(1),
                    name(),
                    EngineStatus.Health.RUNNING,
                    "leader",
                    true,
                    Optional.of(NodeId.of(1)),
                    1,
                    0,
                    0,
                    0,
                    Membership.initial(members),
                    List.of(),
                    Optional.empty());
        }
    }
}
