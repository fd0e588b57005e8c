package io.quorate.kv.resp.migrate;

import io.quorate.api.Bytes;
import io.quorate.kv.migration.MigrationResult;
import io.quorate.kv.migration.MigrationTarget;
import io.quorate.kv.program.CallLimits;
import io.quorate.kv.resp.program.data.Databases;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Counts the outcome of each key, shows the progress, and reports the keys that are skipped. */
final class Tally {

    /** The most skipped keys that the result lists. The warnings name all of them. */
    private static final int LISTED_MAX = 1_000;

    /** The most warnings about extra keys, since all keys of an earlier source may be such. */
    private static final int WARNED_MAX = 100;

    private static final int NAME_BYTES_MAX = 200;

    /** Why a key is left out. The names are codes in {@code --json}. */
    enum Reason {
        EXISTS,
        UNSUPPORTED_TYPE,
        UNSUPPORTED_DATABASE,
        REFUSED_BY_SOURCE,
        REFUSED_BY_CLUSTER
    }

    private final MigrationTarget target;
    private final List<Map<String, Object>> listed = new ArrayList<>();
    private final List<Map<String, Object>> listedExtra = new ArrayList<>();
    private long expected;
    private long copied;
    private long vanished;
    private long skipped;
    private long oversized;
    private long extra;
    private long deleted;
    private boolean wasSourceWritten;

    Tally(MigrationTarget target) {
        this.target = target;
    }

    void expect(long keys) {
        expected += keys;
    }

    void copied() {
        copied++;
        showProgress();
    }

    /** Counts a key that has expired or was deleted before its copy was made. */
    void vanished() {
        vanished++;
        showProgress();
    }

    void exists(DumpedKey key) {
        skipped(
                key.database(),
                key.name(),
                Reason.EXISTS,
                "it exists in the cluster; " + RespMigrationProvider.REPLACE + " overwrites it");
    }

    void skipped(int database, Bytes key, Reason reason, String why) {
        String name = printable(key);
        target.warn("key \"" + name + "\" of database " + database + " is left out: " + why);
        list(database, Optional.of(name), reason, why);
        skipped++;
        showProgress();
    }

    void skippedDatabase(int database, long keys) {
        String why = "the cluster has only the databases 0 to " + (Databases.COUNT - 1);
        target.warn("database " + database + " with " + keys(keys) + " is left out: " + why);
        list(database, Optional.empty(), Reason.UNSUPPORTED_DATABASE, why);
        skipped += keys;
    }

    private void list(int database, Optional<String> key, Reason reason, String why) {
        if (listed.size() < LISTED_MAX) {
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("database", database);
            key.ifPresent(name -> fields.put("key", name));
            fields.put("code", reason.name());
            fields.put("message", why);
            listed.add(fields);
        }
    }

    /** Counts a key that the cluster has or had, and the source lacks. */
    void extra(int database, Bytes key, boolean isDeleted) {
        String name = printable(key);
        if (!isDeleted && extra < WARNED_MAX) {
            target.warn("key \"" + name + "\" of database " + database + " is in the cluster, but the source lacks it");
        }
        if (listedExtra.size() < LISTED_MAX) {
            listedExtra.add(new TreeMap<>(Map.of("database", database, "key", name)));
        }
        extra++;
        deleted += isDeleted ? 1 : 0;
    }

    void oversized(DumpedKey key, int bytes) {
        oversized++;
        target.warn(
                "key \"%s\" of database %d is copied, but its %d bytes can be written and read only in parts; for SET and GET, give every node more memory or a higher %s"
                        .formatted(printable(key.name()), key.database(), bytes, CallLimits.BYTES_SETTING));
    }

    void sourceWasWritten() {
        wasSourceWritten = true;
        target.warn(
                "the source is still being written, or has saved to disk meanwhile, which hides its writes, so the copy may lack writes: stop its writers, and repeat the command with "
                        + RespMigrationProvider.REPLACE
                        + " and "
                        + RespMigrationProvider.DELETE_EXTRA);
    }

    private void showProgress() {
        long done = copied + vanished + skipped;
        target.showProgress(done, Math.max(done, expected));
    }

    /** A key for display: truncated if long, and escaped as in a quoted string of redis-cli. */
    private static String printable(Bytes key) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < Math.min(key.size(), NAME_BYTES_MAX); i++) {
            char c = (char) Byte.toUnsignedInt(key.get(i));
            if (c < ' ' || c > '~') {
                text.append("\\x").append(key.slice(i, i + 1).toHex());
            } else {
                text.append(c == '"' || c == '\\' ? "\\" : "").append(c);
            }
        }
        return text + (key.size() > NAME_BYTES_MAX ? "..." : "");
    }

    static String keys(long count) {
        return count + (count == 1 ? " key" : " keys");
    }

    String summary() {
        return "copied "
                + keys(copied)
                + (skipped == 0 ? "" : ", and left out " + skipped)
                + (vanished == 0 ? "" : "; " + keys(vanished) + " expired or got deleted meanwhile")
                + (deleted == 0 ? "" : "; deleted " + keys(deleted) + " that the source lacks")
                + (extra == deleted
                        ? ""
                        : "; the cluster keeps "
                                + keys(extra - deleted)
                                + " that the source lacks, which "
                                + RespMigrationProvider.DELETE_EXTRA
                                + " would delete");
    }

    MigrationResult result() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("keys", copied);
        fields.put("vanishedKeys", vanished);
        fields.put("skippedKeys", skipped);
        fields.put("skipped", listed);
        fields.put("oversizedKeys", oversized);
        fields.put("extraKeys", extra);
        fields.put("deletedKeys", deleted);
        fields.put("extra", listedExtra);
        fields.put("sourceWritten", wasSourceWritten);
        return new MigrationResult(
                summary() + "\nwrites to the source since the copy began may be missing",
                fields,
                skipped == 0 && !wasSourceWritten);
    }
}
