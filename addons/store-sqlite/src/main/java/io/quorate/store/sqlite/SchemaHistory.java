package io.quorate.store.sqlite;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The migrations that a database has had, in the table that Flyway uses.
 *
 * @param entries the successful ones, oldest first
 * @param isUnknown whether the database has tables, but no such record
 */
record SchemaHistory(List<Entry> entries, boolean isUnknown) {

    private static final String TABLE = "flyway_schema_history";
    private static final String BASELINE = "BASELINE";
    private static final String SQL = "SQL";

    /** @param version empty for a repeatable migration */
    record Entry(String version, String description, String type, int checksum) {}

    static SchemaHistory of(Connection connection) throws SQLException {
        if (!Sql.hasTable(connection, TABLE)) {
            String tables =
                    "SELECT count(*) FROM sqlite_master WHERE name NOT GLOB 'sqlite_*' AND name NOT GLOB 'quorate_*'";
            return new SchemaHistory(List.of(), Sql.number(connection, tables) > 0);
        }
        List<Entry> entries = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows =
                        statement.executeQuery("SELECT coalesce(version, ''), description, type, checksum FROM "
                                + TABLE
                                + " WHERE success ORDER BY installed_rank")) {
            while (rows.next()) {
                entries.add(new Entry(rows.getString(1), rows.getString(2), rows.getString(3), rows.getInt(4)));
            }
        }
        return new SchemaHistory(entries, false);
    }

    /** This history, which begins with the baseline if it is unknown and there is one. */
    SchemaHistory assuming(String baseline) {
        return isUnknown && !baseline.isEmpty() ? new SchemaHistory(List.of(baselineAt(baseline)), false) : this;
    }

    private static Entry baselineAt(String version) {
        return new Entry(version, "baseline", BASELINE, 0);
    }

    private Stream<Entry> versioned() {
        return entries.stream().filter(entry -> !entry.version.isEmpty());
    }

    boolean contains(String version) {
        return versioned().anyMatch(entry -> {
            int order = Migration.compareVersions(version, entry.version);
            return order == 0 || (order < 0 && entry.type.contains(BASELINE));
        });
    }

    boolean lacks(Migration file) {
        return file.isRepeatable()
                ? lastRunOf(file).filter(run -> run.checksum == file.checksum()).isEmpty()
                : !contains(file.version());
    }

    private Optional<Entry> lastRunOf(Migration file) {
        return entries.stream()
                .filter(entry -> entry.type.equals(SQL))
                .filter(entry -> entry.version.isEmpty() == file.isRepeatable())
                .filter(entry -> file.isRepeatable()
                        ? entry.description.equals(file.description())
                        : Migration.compareVersions(entry.version, file.version()) == 0)
                .reduce((earlier, later) -> later);
    }

    /** @throws SQLException if the file does not fit this history; it says why */
    void require(Migration file) throws SQLException {
        if (isUnknown) {
            throw new SQLException(
                    "the database has tables, but no record of migrations; name the last file that it has had with Migrations.withBaseline, or 0 for none");
        }
        if (file.isRepeatable()) {
            return;
        }
        if (lastRunOf(file).filter(run -> run.checksum != file.checksum()).isPresent()) {
            throw new SQLException(file.script()
                    + " was changed after it has run; restore the file, and put the change into a new one");
        }
        Optional<String> later = versioned()
                .map(Entry::version)
                .filter(version -> Migration.compareVersions(version, file.version()) > 0)
                .max(Migration::compareVersions);
        if (lacks(file) && later.isPresent()) {
            throw new SQLException(file.script()
                    + " has not run, but version "
                    + later.get()
                    + " has; give the file a higher version");
        }
    }

    /** Adds a file that has run. Call it on the history as it was read. */
    void record(Connection connection, Migration file, String baseline) throws SQLException {
        Sql.run(
                connection,
                "CREATE TABLE IF NOT EXISTS "
                        + TABLE
                        + " (installed_rank INT NOT NULL PRIMARY KEY, version TEXT, description TEXT NOT NULL,"
                        + " type TEXT NOT NULL, script TEXT NOT NULL, checksum INT, installed_by TEXT NOT NULL,"
                        + " installed_on TEXT NOT NULL DEFAULT CURRENT_TIMESTAMP, execution_time INT NOT NULL,"
                        + " success BOOLEAN NOT NULL)");
        if (isUnknown) {
            insert(connection, baselineAt(baseline), "");
        }
        insert(connection, new Entry(file.version(), file.description(), SQL, file.checksum()), file.script());
    }

    /** The time that a migration takes differs between replicas, so it is stored as 0. */
    private static void insert(Connection connection, Entry entry, String script) throws SQLException {
        Sql.texts(
                connection,
                "INSERT INTO "
                        + TABLE
                        + " SELECT coalesce(max(installed_rank), 0) + 1, nullif(?, ''), ?, ?, ?, ?, '',"
                        + " strftime('%Y-%m-%d %H:%M:%f', CURRENT_TIMESTAMP), 0, 1 FROM "
                        + TABLE
                        + " RETURNING 1",
                entry.version,
                entry.description,
                entry.type,
                script,
                Integer.toString(entry.checksum));
    }
}
