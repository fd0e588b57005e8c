package io.quorate.store.sqlite;

import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Writes the application's schema and rows, whatever pages they lie in. Row IDs count, since commands can see them, and
 * so do the planner's statistics, which decide the order of rows.
 */
final class CanonicalForm {

    private static final String IS_OWN = "name LIKE 'quorate\\_%' ESCAPE '\\'";

    /** The indexes of full-text search, whose segments depend on where transactions end. */
    private static final Pattern SEARCH_INDEX = Pattern.compile(".*_(data|idx|segments|segdir|stat)");

    private static final String STORED_COLUMNS =
            "SELECT name FROM pragma_table_xinfo(?) WHERE hidden <> 2 ORDER BY cid";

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

    /** Returns a checksum for each table. */
    static Map<String, String> write(Connection connection, OutputStream target) throws IOException, SQLException {
        Map<String, String> checksums = new HashMap<>();
        CRC32C sum = new CRC32C();
        DataOutputStream out = new DataOutputStream(new BufferedOutputStream(new CheckedOutputStream(target, sum)));
        writeRows(connection, "SELECT * FROM pragma_user_version, pragma_application_id", out);
        writeRows(
                connection,
                "SELECT type, name, sql FROM sqlite_master WHERE NOT " + IS_OWN + " ORDER BY type, name",
                out);
        checksums.put("sqlite_schema", take(out, sum));
        for (String table : tables(connection)) {
            writeTable(connection, table, out);
            checksums.put(table, take(out, sum));
        }
        return checksums;
    }

    private static String take(OutputStream out, CRC32C sum) throws IOException {
        out.flush();
        String value = Long.toHexString(sum.getValue());
        sum.reset();
        return value;
    }

    private static void writeTable(Connection connection, String table, DataOutputStream out)
            throws IOException, SQLException {
        try {
            writeRows(connection, select(connection, table, "*"), out);
        } catch (SQLException e) {
            if (!GuardedConnection.isRejection(e)) {
                throw e;
            }
            // A generated column fails at the same row everywhere, or there are too many columns.
            for (String column : Sql.texts(connection, STORED_COLUMNS, table)) {
                writeRows(connection, select(connection, table, Sql.quoted(column)), out);
            }
        }
    }

    private static String select(Connection connection, String table, String columns) throws SQLException {
        String from = " FROM main." + Sql.quoted(table) + " ORDER BY ";
        if (Sql.texts(connection, "SELECT wr FROM pragma_table_list(?)", table).equals(List.of("0"))) {
            return "SELECT _rowid_, " + columns + from + "1";
        }
        // The key's own collation and direction make the order total, and spare a sort.
        String key = """
                SELECT printf('"%w" COLLATE "%w"%s', c.name, c.coll, iif(c.desc, ' DESC', ''))
                FROM pragma_index_list(?) AS i, pragma_index_xinfo(i.name) AS c
                WHERE i.origin = 'pk' AND c.key ORDER BY c.seqno
                """;
        return "SELECT " + columns + from + String.join(", ", Sql.texts(connection, key, table));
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

    private static void writeValue(@Nullable Object value, DataOutputStream out) throws IOException {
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
                    value instanceof byte[] blob ? blob : value.toString().getBytes(StandardCharsets.UTF_8);
            out.writeByte(value instanceof byte[] ? BLOB : TEXT);
            out.writeInt(bytes.length);
            out.write(bytes);
        }
    }
}
