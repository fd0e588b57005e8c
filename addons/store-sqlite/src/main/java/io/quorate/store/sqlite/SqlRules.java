package io.quorate.store.sqlite;

import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The statements that commands and queries may run. Those that are left out would end the batch's transaction, or leave
 * something in the connection that other replicas and restarts lack. This prevents mistakes; it is no defence against
 * SQL from untrusted users.
 */
final class SqlRules {

    static final String IS_ONE_TRANSACTION =
            " is not allowed: each command is one transaction. Return to commit it, and throw to roll it back";

    private static final Set<String> ALLOWED =
            Set.of("select", "values", "with", "insert", "replace", "update", "delete", "alter", "drop", "reindex");

    /** The pragmas that read the schema, or whose value is a part of the database. */
    private static final Set<String> PRAGMAS = Set.of(
            "user_version",
            "application_id",
            "table_info",
            "table_xinfo",
            "index_list",
            "index_info",
            "index_xinfo",
            "foreign_key_list",
            "foreign_key_check");

    /** Tables that show or change one connection or one file, and not the data. */
    private static final Pattern LOCAL_TABLE = Pattern.compile("sqlite_(stat\\d|dbpage|stmt)|dbstat|pragma_(.+)");

    private static final int CHECKED_MAX = 512;
    private static final int CHECKED_LENGTH_MAX = 2_000;

    /** The short scripts that have passed, since most commands repeat a few of them. */
    private static final Map<String, List<SqlText>> CHECKED = new ConcurrentHashMap<>();

    private SqlRules() {}

    /**
     * Checks one or more statements, and returns them.
     *
     * @throws SQLException if one is not allowed; it says why
     */
    static List<SqlText> check(String sql) throws SQLException {
        List<SqlText> known = CHECKED.get(sql);
        if (known != null) {
            return known;
        }
        List<SqlText> statements = List.copyOf(SqlText.split(sql));
        for (SqlText statement : statements) {
            check(statement);
        }
        if (sql.length() <= CHECKED_LENGTH_MAX) {
            if (CHECKED.size() >= CHECKED_MAX) {
                CHECKED.clear();
            }
            CHECKED.put(sql, statements);
        }
        return statements;
    }

    private static void check(SqlText statement) throws SQLException {
        List<String> tokens = statement.tokens();
        for (String token : tokens) {
            if (token.startsWith(OwnTables.PREFIX)) {
                throw new SQLException(
                        "names that begin with " + OwnTables.PREFIX + " are reserved, and so is " + token);
            }
            requireNoLocalTable(token);
        }
        String verb = tokens.get(0);
        switch (verb) {
            case "create" -> requireLasting(statement);
            case "pragma" -> requireHarmless(statement.pragma());
            case "explain" -> {
                // A pragma takes effect when it is compiled.
                if (tokens.contains("pragma")) {
                    throw new SQLException("EXPLAIN of a PRAGMA is not allowed");
                }
            }
            case "begin", "commit", "end", "rollback", "savepoint", "release" ->
                throw new SQLException(
                        verb.toUpperCase(Locale.ROOT) + IS_ONE_TRANSACTION + ". For a savepoint, call setSavepoint");
            default -> {
                if (!ALLOWED.contains(verb)) {
                    throw new SQLException("a replicated database runs no statement that begins with "
                            + verb.toUpperCase(Locale.ROOT));
                }
            }
        }
    }

    private static void requireNoLocalTable(String token) throws SQLException {
        Matcher local = LOCAL_TABLE.matcher(token);
        if (local.matches() && (local.group(2) == null || !PRAGMAS.contains(local.group(2)))) {
            throw new SQLException(token + " may differ between replicas; read it with another program");
        }
    }

    private static void requireLasting(SqlText create) throws SQLException {
        // The name comes at the latest after CREATE VIRTUAL TABLE IF NOT EXISTS.
        List<String> head = create.tokens().subList(0, Math.min(create.tokens().size(), 8));
        int schema = Collections.indexOfSubList(head, List.of("temp", "."));
        if (Set.of("temp", "temporary").contains(create.token(1))
                || (schema > 0 && !head.subList(0, schema).contains("as"))) {
            throw new SQLException(
                    "temporary tables, views and triggers would be lost at a restart; create a lasting one, and drop it");
        }
    }

    private static void requireHarmless(String pragma) throws SQLException {
        if (!PRAGMAS.contains(pragma)) {
            throw new SQLException(
                    "PRAGMA "
                            + pragma
                            + " concerns one connection or file, and not the replicated data; use it in SqliteStore.Setup, or from another program");
        }
    }
}
