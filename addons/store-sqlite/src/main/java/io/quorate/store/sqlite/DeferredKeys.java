package io.quorate.store.sqlite;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import org.sqlite.Function;

/**
 * Finds out whether a deferred foreign key is violated, without a commit and without reading the application's tables.
 *
 * <p>SQLite counts such violations, but JDBC cannot read that counter. An insertion into a parent table shows it:
 * SQLite searches the child table for orphans only while the counter is not 0. So this keeps a temporary child table
 * whose key is computed by a function that notices the search.
 */
final class DeferredKeys {

    private final PreparedStatement insert;
    private final PreparedStatement delete;

    private boolean wasSearched;

    /** @param connection in no transaction */
    DeferredKeys(Connection connection) throws SQLException {
        Function.create(
                connection,
                "quorate_searched",
                new Function() {
                    @Override
                    protected void xFunc() throws SQLException {
                        wasSearched = true;
                        result();
                    }
                },
                1,
                Function.FLAG_DETERMINISTIC);
        Sql.run(connection, """
                CREATE TEMP TABLE quorate_parent (id INTEGER PRIMARY KEY);
                CREATE TEMP TABLE quorate_child (
                    id, parent AS (quorate_searched(id)) REFERENCES quorate_parent DEFERRABLE INITIALLY DEFERRED);
                INSERT INTO quorate_child VALUES (0)
                """);
        this.insert = connection.prepareStatement("INSERT INTO quorate_parent VALUES (0)");
        this.delete = connection.prepareStatement("DELETE FROM quorate_parent");
        if (areViolated()) {
            throw new SQLException("this version of SQLite does not show violations of deferred foreign keys");
        }
    }

    boolean areViolated() throws SQLException {
        wasSearched = false;
        Sql.run(insert);
        boolean isSearched = wasSearched;
        Sql.run(delete);
        return isSearched;
    }
}
