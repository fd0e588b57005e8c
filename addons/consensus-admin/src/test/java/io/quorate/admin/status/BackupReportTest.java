package io.quorate.admin.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.json.StatusJson;
import io.quorate.api.BackupStatus;
import io.quorate.api.Concern;
import io.quorate.kv.v1.StatusReply;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackupReportTest {
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

    private static StatusReply status(String location, Optional<Instant> snapshot, String problem) {
        StatusReply.Builder status = StatusReply.newBuilder();
        StatusNotes.concern(status, new Concern("backup", problem, "check " + location, ""));
        BackupReport.addTo(
                status,
                new BackupStatus(
                        location,
                        Duration.ofDays(7),
                        List.of("age1"),
                        7,
                        Duration.ofSeconds(2),
                        snapshot,
                        90,
                        Optional.of(problem)),
                NOW);
        return status.build();
    }

    @ParameterizedTest
    @ValueSource(strings = {"s3://private/place", "/mnt/private"})
    void theLocationIsNotShown(String location) {
        StatusReply status = status(
                location + "/", Optional.empty(), "cannot list " + location + "/log: https://private:9000 denies");

        assertThat(status.toString()).doesNotContain("private");
        assertThat(status.getBackup().getProblem()).matches("cannot list <(url|folder)>/log: <endpoint> denies");
        assertThat(status.getBackup().getSettingsId())
                .isEqualTo(status(location, Optional.empty(), "").getBackup().getSettingsId())
                .isNotEqualTo(
                        status(location + "2", Optional.empty(), "").getBackup().getSettingsId());
    }

    @Test
    void jsonHasTheAgesAndNullForWhatIsUnknown() {
        assertThat(json(status("backups", Optional.of(NOW.minusSeconds(60)), "backups fail")))
                .contains(
                        "\"position\":7,\"ageMillis\":2000,\"snapshotAgeMillis\":60000,\"spoolBytes\":90,\"problem\":\"backups fail\"");
        assertThat(json(status("b", Optional.of(NOW.plusSeconds(1)), ""))).contains("\"snapshotAgeMillis\":0,");
        assertThat(json(status("b", Optional.empty(), ""))).contains("\"snapshotAgeMillis\":null");
        assertThat(json(StatusReply.getDefaultInstance())).contains("\"backup\":null");
    }

    private static String json(StatusReply status) {
        return StatusJson.of("", status).toString();
    }
}
