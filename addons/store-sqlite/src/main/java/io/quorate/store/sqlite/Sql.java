package io.quorate.store.sqlite;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** The store's own short statements. */
final class Sql {

    private Sql() {}

    static void run(Connection connection, String statements) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.executeUpdate(statements);
        }
    }

    /** Runs a statement without the driver's query for generated keys. */
    static void run(PreparedStatement statement) throws SQLException {
        statement.addBatch();
        statement.executeBatch();
    }

    /** The first column of a query. */
    static List<String> texts(Connection connection, String query, String... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(query)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setString(i + 1, parameters[i]);
            }
            List<String> texts = new ArrayList<>();
            try (ResultSet rows = statement.executeQuery()) {
                while (rows.next()) {
                    texts.add(rows.getString(1));
                }
            }
            return texts;
        }
    }

    static long number(Connection connection, String query) throws SQLException {
        return Long.parseLong(texts(connection, query).get(0));
    }

    static boolean hasTable(Connection connection, String name) throws SQLException {
        return !texts(connection, "SELECT 1 FROM sqlite_master WHERE name = ?", name)
                .isEmpty();
    }

    static void setJournalMode(Connection connection, String mode) throws SQLException {
        List<String> reached = texts(connection, "PRAGMA journal_mode = " + mode);
        if (!reached.equals(List.of(mode))) {
            throw new SQLException("its journal mode stays " + reached + " instead of " + mode);
        }
    }

    static String literal(String text) {
        return "'" + text.replace("'", "''") + "'";
    }

    static String quoted(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }
}
