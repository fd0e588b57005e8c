package io.quorate.store.sqlite;

import io.quorate.api.Bytes;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The tables with the position and the session rows. They are created by the first change. */
final class OwnTables {

    /** The names of the store's own objects begin with this. */
    static final String PREFIX = "quorate_";

    private final PreparedStatement setPosition;
    private final PreparedStatement put;
    private final PreparedStatement delete;

    /** Creates the tables if they are missing, and commits. */
    OwnTables(Connection writer) throws SQLException {
        Sql.run(writer, """
                CREATE TABLE IF NOT EXISTS quorate_position (id INTEGER PRIMARY KEY, position INTEGER NOT NULL);
                CREATE TABLE IF NOT EXISTS quorate_sessions (key BLOB PRIMARY KEY, value BLOB NOT NULL) WITHOUT ROWID
                """);
        writer.commit();
        this.setPosition = writer.prepareStatement("REPLACE INTO quorate_position VALUES (0, ?)");
        this.put = writer.prepareStatement("REPLACE INTO quorate_sessions VALUES (?, ?)");
        this.delete = writer.prepareStatement("DELETE FROM quorate_sessions WHERE key = ?");
    }

    private static boolean existIn(Connection connection) throws SQLException {
        return Sql.hasTable(connection, "quorate_sessions");
    }

    static long position(Connection connection) throws SQLException {
        return existIn(connection)
                ? Sql.number(connection, "SELECT coalesce(max(position), 0) FROM quorate_position")
                : 0;
    }

    static Map<Bytes, Bytes> sessionRows(Connection connection) throws SQLException {
        Map<Bytes, Bytes> found = new HashMap<>();
        if (existIn(connection)) {
            try (Statement statement = connection.createStatement();
                    ResultSet rows = statement.executeQuery("SELECT key, value FROM quorate_sessions")) {
                while (rows.next()) {
                    found.put(Bytes.wrap(rows.getBytes(1)), Bytes.wrap(rows.getBytes(2)));
                }
            }
        }
        return found;
    }

    /** Also leaves {@code last_insert_rowid()} at 0, and {@code changes()} at 1. */
    void setPosition(long position) throws SQLException {
        setPosition.setLong(1, position);
        Sql.run(setPosition);
    }

    void write(Map<Bytes, Optional<Bytes>> sessionRows) throws SQLException {
        for (Map.Entry<Bytes, Optional<Bytes>> row : sessionRows.entrySet()) {
            PreparedStatement change = row.getValue().isPresent() ? put : delete;
            change.setBytes(1, row.getKey().toByteArray());
            if (row.getValue().isPresent()) {
                change.setBytes(2, row.getValue().get().toByteArray());
            }
            change.addBatch();
        }
        put.executeBatch();
        delete.executeBatch();
    }
}
