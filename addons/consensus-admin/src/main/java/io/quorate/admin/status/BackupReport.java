package io.quorate.admin.status;

import com.google.common.hash.Hashing;
import io.quorate.api.BackupStatus;
import io.quorate.kv.v1.BackupProgress;
import io.quorate.kv.v1.ConcernStatus;
import io.quorate.kv.v1.StatusReply;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.regex.Pattern;

/**
 * Reports a replica's scheduled backups in its status. Their folder or URL is left out: more callers may read a status
 * than a config.
 */
public final class BackupReport {
    static final String CONCERN = "backup";

    private static final int SETTINGS_ID_DIGITS = 8;
    private static final Pattern ENDPOINT = Pattern.compile("https?://[^\\s,;)]+");

    private BackupReport() {}

    /** Adds the backups' progress. Call it after their concerns were added. */
    public static void addTo(StatusReply.Builder status, BackupStatus backup, Instant now) {
        String location = backup.location().replaceFirst("/+$", "");
        BackupProgress.Builder progress = status.getBackupBuilder()
                .setSettingsId(idOf(location + " " + backup.keep() + " " + backup.recipients()))
                .setPosition(backup.position())
                .setAgeMillis(backup.age().toMillis())
                .setSpoolBytes(backup.spoolBytes())
                .setProblem(without(location, backup.problem().orElse("")));
        backup.snapshotTime()
                .map(time -> Math.max(0, Duration.between(time, now).toMillis()))
                .ifPresent(progress::setSnapshotAgeMillis);
        backup.oldKeyUntil()
                .map(time -> Math.max(0, Duration.between(now, time).toMillis()))
                .ifPresent(progress::setOldKeyMillis);
        for (ConcernStatus.Builder concern : status.getConcernsBuilderList()) {
            if (concern.getKind().equals(CONCERN)) {
                concern.setProblem(without(location, concern.getProblem()))
                        .setRemedy(without(location, concern.getRemedy()));
            }
        }
    }

    private static String idOf(String settings) {
        return Hashing.sha256()
                .hashString(settings, StandardCharsets.UTF_8)
                .toString()
                .substring(0, SETTINGS_ID_DIGITS);
    }

    /** A folder without a slash stays, since its name may be any word of the text. */
    private static String without(String location, String text) {
        String rest =
                location.contains("/") ? text.replace(location, location.contains("://") ? "<url>" : "<folder>") : text;
        return ENDPOINT.matcher(rest).replaceAll("<endpoint>");
    }
}
