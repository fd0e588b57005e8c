package io.quorate.store.sqlite;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs a migration as SQLite advises for a change of the schema: with foreign keys turned off, and checked at the end.
 *
 * @param real the writer's own connection
 * @param guarded that of the command, which refuses what would differ between replicas
 */
record MigrationRun(Upgrade.Migrate order, Connection real, Connection guarded) {

    /** The store does what these are for: it has one transaction, and space returns by itself. */
    private static final Set<String> SKIPPED_VERBS = Set.of("begin", "commit", "end", "vacuum");

    private static final Set<String> SKIPPED_PRAGMAS =
            Set.of("foreign_keys", "defer_foreign_keys", "foreign_key_check", "journal_mode");

    private static final System.Logger LOG = System.getLogger(SqliteStore.class.getName());

    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{[\\w.:-]+}");

    private static final String LEGACY_RENAME = "legacy_alter_table";

    /**
     * Does nothing if the migration has run, or its predecessor has not.
     *
     * @param checksKeys whether commands enforce foreign keys
     */
    void run(boolean checksKeys) throws SQLException {
        Migration file = order.file();
        SchemaHistory stored = SchemaHistory.of(real);
        SchemaHistory history = stored.assuming(order.baseline());
        if (!history.lacks(file) || !(order.previous().isEmpty() || history.contains(order.previous()))) {
            return;
        }
        history.require(file);
        long orphansMax = checksKeys ? orphansBefore() : Long.MAX_VALUE;
        long legacyRename = Sql.number(real, "PRAGMA " + LEGACY_RENAME);
        try {
            for (SqlText statement : SqlText.split(file.sql())) {
                run(statement);
            }
        } finally {
            Sql.run(real, "PRAGMA " + LEGACY_RENAME + " = " + legacyRename);
        }
        if (orphansMax < Long.MAX_VALUE) {
            requireOrphansAtMost(orphansMax);
        }
        stored.record(real, file, order.baseline());
        LOG.log(System.Logger.Level.INFO, "the migration {0} has run", file.script());
    }

    private void run(SqlText statement) throws SQLException {
        try {
            Matcher placeholder = PLACEHOLDER.matcher(statement.text());
            if (placeholder.find()) {
                throw new SQLException("the placeholder "
                        + placeholder.group()
                        + " is not replaced here; write its value, or '$' || '{' for these characters");
            }
            if (statement.pragma().equals(LEGACY_RENAME)) {
                Sql.run(real, statement.text());
            } else if (!SKIPPED_VERBS.contains(statement.token(0)) && !SKIPPED_PRAGMAS.contains(statement.pragma())) {
                Sql.run(guarded, statement.text());
            }
        } catch (SQLException e) {
            long line = order.file()
                    .sql()
                    .substring(0, statement.offset() + 1)
                    .lines()
                    .count();
            throw rejection(", line " + line + ": " + e.getMessage(), e);
        }
    }

    /** An existing database may have some, or keys that SQLite cannot check at all. */
    private long orphansBefore() throws SQLException {
        try {
            return orphans();
        } catch (SQLException e) {
            if (!GuardedConnection.isRejection(e)) {
                throw e;
            }
            return Long.MAX_VALUE;
        }
    }

    private long orphans() throws SQLException {
        return Sql.number(real, "SELECT count(*) FROM pragma_foreign_key_check");
    }

    private void requireOrphansAtMost(long countMax) throws SQLException {
        try {
            if (orphans() > countMax) {
                String tables =
                        "SELECT DISTINCT \"table\" || ' without their ' || parent FROM pragma_foreign_key_check ORDER BY 1";
                throw new SQLException("it leaves rows of "
                        + String.join(", ", Sql.texts(real, tables))
                        + ". Nothing cascades in a migration, so delete or change those rows in it");
            }
        } catch (SQLException e) {
            throw rejection(": " + e.getMessage(), e);
        }
    }

    /** It keeps the code, which tells a failure of the disk. */
    private SQLException rejection(String detail, SQLException cause) {
        return new SQLException(order.file().script() + detail, null, cause.getErrorCode(), cause);
    }
}
