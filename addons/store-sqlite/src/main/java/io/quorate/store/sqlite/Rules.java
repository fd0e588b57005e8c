package io.quorate.store.sqlite;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.TimeZone;

/**
 * How the store runs commands. A group begins with the rules of release 0.6.0, and changes to the current ones through
 * its log, once every member has them.
 *
 * @param zone in which the current rules read a date without one
 */
record Rules(boolean areCurrent, TimeZone zone) {

    static Rules in(Connection connection) throws SQLException {
        return Sql.hasTable(connection, "quorate_rules")
                ? new Rules(
                        true,
                        TimeZone.getTimeZone(Sql.texts(connection, "SELECT time_zone FROM quorate_rules")
                                .get(0)))
                : new Rules(false, TimeZone.getDefault());
    }

    /** Does nothing if the rules are current already. */
    static void makeCurrent(Connection writer, String zone) throws SQLException {
        Sql.run(
                writer,
                "CREATE TABLE IF NOT EXISTS quorate_rules (version INTEGER PRIMARY KEY, time_zone TEXT NOT NULL)");
        Sql.texts(writer, "INSERT OR IGNORE INTO quorate_rules VALUES (1, ?) RETURNING 1", zone);
    }
}
