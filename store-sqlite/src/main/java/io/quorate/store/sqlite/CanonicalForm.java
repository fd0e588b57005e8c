package io.quorate.store.sqlite;

import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Writes the application's schema and rows, whatever pages they lie in. Row IDs count, since
 * commands can see them, and so do the planner's statistics, which decide the order of rows.
 */
final class CanonicalForm {

    private static final String IS_OWN = "name LIKE 'quorate\\_%' ESCAPE '\\'";

    /** The indexes of full-text search, whose segments depend on where transactions end. */
    private static final Pattern SEARCH_INDEX =
            Pattern.compile(".*_(data|idx|segments|segdir|stat)");

    private static final int NULL = 0;
    private static final int INTEGER = 1;
    private static final int REAL = 2;
    private static final int TEXT = 3;
    private static final int BLOB = 4;
    private static final int END = 5;

    private CanonicalForm() {}

    /** The tables that store rows of the application. */
    static List<String> tables(Connection connection) throws SQLException {
        String query =
                "SELECT name FROM pragma_table_list WHERE schema = 'main' AND type = ? AND name NOT IN ('sqlite_schema', 'sqlite_master') AND NOT "
                        + IS_OWN
                        + " ORDER BY name";
        List<String> names = new ArrayList<>(Sql.texts(connection, query, "shadow"));
        names.removeIf(SEARCH_INDEX.asMatchPredicate());
        names.addAll(Sql.texts(connection, query, "table"));
        return names;
    }

    static void write(Connection connection, OutputStream target) throws IOException, SQLException {
        DataOutputStream out = new DataOutputStream(target);
        writeRows(connection, "SELECT * FROM pragma_user_version, pragma_application_id", out);
        writeRows(
                connection,
                "SELECT type, name, sql FROM sqlite_master WHERE NOT "
                        + IS_OWN
                        + " ORDER BY type, name",
                out);
        for (String table : tables(connection)) {
            writeRows(connection, selectAll(connection, table), out);
        }
        out.flush();
    }

    private static String selectAll(Connection connection, String table) throws SQLException {
        String from = " FROM main." + Sql.quoted(table) + " ORDER BY ";
        if (Sql.texts(connection, "SELECT wr FROM pragma_table_list(?)", table)
                .equals(List.of("0"))) {
            return "SELECT _rowid_, *" + from + "1";
        }
        // The key's own collation and direction make the order total, and spare a sort.
        String key =
                """
                SELECT printf('"%w" COLLATE "%w"%s', c.name, c.coll, iif(c.desc, ' DESC', ''))
                FROM pragma_index_list(?) AS i, pragma_index_xinfo(i.name) AS c
                WHERE i.origin = 'pk' AND c.key ORDER BY c.seqno
                """;
        return "SELECT *" + from + String.join(", ", Sql.texts(connection, key, table));
    }

    private static void writeRows(Connection connection, String query, DataOutputStream out)
            throws IOException, SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            int columns = rows.getMetaData().getColumnCount();
            while (rows.next()) {
                for (int column = 1; column <= columns; column++) {
                    writeValue(rows.getObject(column), out);
                }
            }
        }
        out.writeByte(END);
    }

    private static void writeValue(@Nullable Object value, DataOutputStream out)
            throws IOException {
        if (value == null) {
            out.writeByte(NULL);
        } else if (value instanceof Double real) {
            out.writeByte(REAL);
            out.writeDouble(real);
        } else if (value instanceof Number whole) {
            out.writeByte(INTEGER);
            out.writeLong(whole.longValue());
        } else {
            byte[] bytes =
                    value instanceof byte[] blob
                            ? blob
                            : value.toString().getBytes(StandardCharsets.UTF_8);
            out.writeByte(value instanceof byte[] ? BLOB : TEXT);
            out.writeInt(bytes.length);
            out.write(bytes);
        }
    }
}
