package io.quorate.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.backup.archive.ArchiveId;
import io.quorate.backup.archive.Heartbeat;
import io.quorate.backup.restore.Coverage;
import io.quorate.backup.restore.Verifier;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The log of the archive ends at position 7, ten seconds after 1970. */
class FreshnessTest {
    private static final Coverage COVERAGE = new Coverage(List.of(new Coverage.Range(1, 0, 7, 10_000)), 7);

    private static Optional<Heartbeat> heartbeat(long position, long second) {
        return Optional.of(new Heartbeat(new ArchiveId("shop", "a"), position, 7, second * 1_000, "raft"));
    }

    private static String stalenessAt(long second, Optional<Heartbeat> heartbeat) {
        return Freshness.of(COVERAGE, heartbeat)
                .staleness(Instant.ofEpochSecond(second), Duration.ofMinutes(1))
                .orElse("");
    }

    @Test
    void anIdleGroupIsFreshWhileItsHeartbeatsArrive() {
        assertThat(stalenessAt(1_060, heartbeat(7, 1_000))).isEmpty();
        assertThat(stalenessAt(1_061, heartbeat(7, 1_000))).contains("61 s ago", "no later sign");
    }

    @Test
    void heartbeatsDoNotMakeUpForWritesThatStayAway() {
        assertThat(stalenessAt(70, heartbeat(9, 70))).isEmpty();
        assertThat(stalenessAt(71, heartbeat(9, 70))).contains("later writes are not in the store");
    }

    @Test
    void withoutAHeartbeatTheLastWriteCounts() {
        assertThat(stalenessAt(70, Optional.empty())).isEmpty();
        assertThat(stalenessAt(71, Optional.empty())).contains("no later sign");
    }

    @Test
    void anIntactArchiveIsNotGoodIfItIsStale() {
        Verifier.Report intact = new Verifier.Report(1, 0, 0, 7, Optional.empty(), List.of(), List.of());
        ArchiveId id = new ArchiveId("shop", "a");

        assertThat(new Verification.Result(id, intact, List.of(), Optional.empty()).isGood())
                .isTrue();
        assertThat(new Verification.Result(id, intact, List.of(), Optional.of("old")).isGood())
                .isFalse();
    }
}
