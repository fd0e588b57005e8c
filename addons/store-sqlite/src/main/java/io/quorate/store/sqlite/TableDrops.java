package io.quorate.store.sqlite;

import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a {@code DROP TABLE} that would change the rows of another table. SQLite first deletes the table's rows, and
 * that deletion cascades. A script or a batch with such a statement runs piece by piece, so that each is checked
 * against the rows that it would meet.
 */
final class TableDrops implements Driver {

    /** Each row has a parent, its child, and a query for the child's rows that refer to it. */
    private static final String CASCADING_KEYS = """
            SELECT k."table", m.name, printf('SELECT 1 FROM "%w" WHERE %s LIMIT 1', m.name,
                group_concat(printf('"%w" NOT NULL', k."from"), ' AND '))
            FROM sqlite_master AS m, pragma_foreign_key_list(m.name) AS k
            WHERE m.type = 'table' AND k."table" <> m.name COLLATE NOCASE
                AND k.on_delete IN ('CASCADE', 'SET NULL', 'SET DEFAULT')
                AND (SELECT foreign_keys FROM pragma_foreign_keys)
            GROUP BY m.name, k.id
            """;

    private final Driver next;
    private final Connection connection;
    private final Schema schema;

    /** The SQL of each prepared statement that may drop a table, and of each batch. */
    private final IdentityHashMap<Object, List<String>> waiting = new IdentityHashMap<>(4);

    TableDrops(Driver next, Connection connection, Schema schema) {
        this.next = next;
        this.connection = connection;
        this.schema = schema;
    }

    @Override
    public @Nullable Object call(Object real, Method method, Object[] arguments) throws Throwable {
        String name = method.getName();
        String sql = arguments.length > 0 && arguments[0] instanceof String text ? text : null;
        if (real instanceof PreparedStatement) {
            if (schema.mayHaveChanged() && name.startsWith("execute")) {
                for (String prepared : waiting.getOrDefault(real, List.of())) {
                    check(prepared);
                }
            }
        } else if (sql == null) {
            if (real instanceof Statement statement && name.endsWith("Batch")) {
                List<String> batch = Objects.requireNonNullElse(waiting.remove(real), List.of());
                if (name.startsWith("execute") && batch.stream().anyMatch(this::dropsTable)) {
                    long[] counts = runBatch(statement, batch);
                    return name.equals("executeBatch")
                            ? Arrays.stream(counts).mapToInt(Math::toIntExact).toArray()
                            : counts;
                }
            }
        } else if (name.equals("addBatch")) {
            waiting.computeIfAbsent(real, statement -> new ArrayList<>()).add(sql);
        } else if (name.equals("prepareStatement") && dropsTable(sql)) {
            Object prepared = next.call(real, method, arguments);
            waiting.put(prepared, List.of(sql));
            return prepared;
        } else if (name.startsWith("execute") && dropsTable(sql)) {
            if (name.endsWith("Update")) {
                long count = runScript((Statement) real, sql);
                return name.equals("executeUpdate") ? (Object) (int) count : (Object) count;
            }
            check(sql);
        }
        return next.call(real, method, arguments);
    }

    private boolean dropsTable(String sql) {
        return schema.mayHaveChanged() && SqlText.split(sql).stream().anyMatch(TableDrops::isDrop);
    }

    private static boolean isDrop(SqlText statement) {
        return statement.token(0).equals("drop") && statement.token(1).equals("table");
    }

    private long runScript(Statement statement, String script) throws SQLException {
        long count = 0;
        for (SqlText piece : SqlText.split(script)) {
            check(piece.text());
            count += statement.executeLargeUpdate(piece.text());
        }
        return count;
    }

    private long[] runBatch(Statement statement, List<String> batch) throws SQLException {
        statement.clearBatch();
        long[] counts = new long[batch.size()];
        for (int i = 0; i < counts.length; i++) {
            check(batch.get(i));
            statement.addBatch(batch.get(i));
            counts[i] = statement.executeLargeBatch()[0];
        }
        return counts;
    }

    private void check(String sql) throws SQLException {
        for (SqlText statement : SqlText.split(sql)) {
            if (isDrop(statement)) {
                requireNoCascade(tableOf(statement));
            }
        }
    }

    private void requireNoCascade(String table) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet keys = statement.executeQuery(CASCADING_KEYS)) {
            while (keys.next()) {
                String parent = keys.getString(1);
                if (comparable(parent).equals(table)
                        && !Sql.texts(connection, keys.getString(3)).isEmpty()) {
                    throw new SQLException(
                            "DROP TABLE "
                                    + parent
                                    + " would delete or change rows of "
                                    + keys.getString(2)
                                    + " through their foreign key. Rebuild a table in a migration; to get rid of those rows, delete them first");
                }
            }
        }
    }

    private static String tableOf(SqlText drop) {
        // SQLite also takes a text for a name, and a doubled quote splits a name into two tokens.
        SqlText named = drop.tokens().contains("'")
                ? SqlText.split(drop.text().replace('\'', '"')).get(0)
                : drop;
        int first = named.token(2).equals("if") && named.token(3).equals("exists") ? 4 : 2;
        int skipped = named.token(first + 1).equals(".") ? first + 2 : first;
        return comparable(named.tokens().stream().skip(skipped).collect(Collectors.joining()));
    }

    private static String comparable(String name) {
        return name.replaceAll("['\"`]", "").toLowerCase(Locale.ROOT);
    }
}
