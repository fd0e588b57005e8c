package io.quorate.server.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.BackupStatus;
import io.quorate.api.Concern;
import io.quorate.runtime.backup.BackupReporter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FurtherBackupsTest {
    private record Group(BackupStatus status, List<Concern> concerns, boolean isResting) implements BackupReporter {}

    private static BackupStatus status(long position, int age, int snapshot, long bytes, Optional<String> problem) {
        return new BackupStatus(
                "store",
                Duration.ofDays(7),
                List.of(),
                position,
                Duration.ofSeconds(age),
                Optional.of(Instant.ofEpochSecond(snapshot)),
                bytes,
                problem);
    }

    @Test
    void theWorstNamespaceCountsWithoutItsNameButNotTheOldSnapshotOfAnIdleOne() {
        FurtherBackups further = new FurtherBackups(List.of(
                new Group(status(8, 40, 500, 10, Optional.of("shop fails")), List.of(), false),
                new Group(status(9, 0, 1, 100, Optional.empty()), List.of(), true)));

        assertThat(further.worstWith(status(7, 0, 900, 1, Optional.empty())))
                .isEqualTo(status(
                        7,
                        40,
                        500,
                        111,
                        Optional.of("the backups of a further namespace fail; the node's log says why")));
    }
}
