package io.quorate.store.sqlite;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The statements that commands and queries may run. Those that are left out would end the batch's
 * transaction, or leave something in the connection that other replicas and restarts lack. This
 * prevents mistakes; it is no defence against SQL from untrusted users.
 */
final class SqlRules {

    static final String IS_ONE_TRANSACTION =
            " is not allowed: each command is one transaction. Return to commit it, and throw to roll it back";

    private static final Set<String> ALLOWED =
            Set.of(
                    "select", "values", "with", "insert", "replace", "update", "delete", "alter",
                    "drop", "reindex");

    /** The pragmas that read the schema, or whose value is a part of the database. */
    private static final Set<String> PRAGMAS =
            Set.of(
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
    private static final Pattern LOCAL_TABLE =
            Pattern.compile("sqlite_(stat\\d|dbpage|stmt)|dbstat|pragma_(.+)");

    /** SQLite takes it for a space. */
    private static final char BYTE_ORDER_MARK = 0xFEFF;

    private SqlRules() {}

    /**
     * Checks one or more statements, and returns their tokens.
     *
     * @throws SQLException if one is not allowed; it says why
     */
    static List<String> check(String sql) throws SQLException {
        List<String> tokens = tokensOf(sql);
        for (int begin = 0; begin < tokens.size(); ) {
            int end = endOfStatement(tokens, begin);
            if (end > begin) {
                checkStatement(tokens.subList(begin, end));
            }
            begin = end + 1;
        }
        return tokens;
    }

    /** The body of a trigger has statements of its own, and ends with {@code ; END}. */
    private static int endOfStatement(List<String> tokens, int begin) {
        boolean isTrigger =
                at(tokens, begin).equals("create") && at(tokens, begin + 1).equals("trigger");
        int end = begin;
        while (end < tokens.size()
                && !(tokens.get(end).equals(";")
                        && (!isTrigger
                                || (at(tokens, end - 1).equals("end")
                                        && at(tokens, end - 2).equals(";"))))) {
            end++;
        }
        return end;
    }

    private static String at(List<String> tokens, int index) {
        return index < tokens.size() ? tokens.get(index) : "";
    }

    private static void checkStatement(List<String> tokens) throws SQLException {
        for (String token : tokens) {
            if (token.startsWith(OwnTables.PREFIX)) {
                throw new SQLException(
                        "names that begin with "
                                + OwnTables.PREFIX
                                + " are reserved, and so is "
                                + token);
            }
            requireNoLocalTable(token);
        }
        String verb = tokens.get(0);
        switch (verb) {
            case "create" -> requireLasting(tokens);
            case "pragma" -> requireHarmless(at(tokens, at(tokens, 2).equals(".") ? 3 : 1));
            case "explain" -> {
                // A pragma takes effect when it is compiled.
                if (tokens.contains("pragma")) {
                    throw new SQLException("EXPLAIN of a PRAGMA is not allowed");
                }
            }
            case "begin", "commit", "end", "rollback", "savepoint", "release" ->
                    throw new SQLException(
                            verb.toUpperCase(Locale.ROOT)
                                    + IS_ONE_TRANSACTION
                                    + ". For a savepoint, call setSavepoint");
            default -> {
                if (!ALLOWED.contains(verb)) {
                    throw new SQLException(
                            "a replicated database runs no statement that begins with "
                                    + verb.toUpperCase(Locale.ROOT));
                }
            }
        }
    }

    private static void requireNoLocalTable(String token) throws SQLException {
        Matcher local = LOCAL_TABLE.matcher(token);
        if (local.matches() && (local.group(2) == null || !PRAGMAS.contains(local.group(2)))) {
            throw new SQLException(
                    token + " may differ between replicas; read it with another program");
        }
    }

    private static void requireLasting(List<String> create) throws SQLException {
        // The name comes at the latest after CREATE VIRTUAL TABLE IF NOT EXISTS.
        List<String> head = create.subList(0, Math.min(create.size(), 8));
        int schema = Collections.indexOfSubList(head, List.of("temp", "."));
        if (Set.of("temp", "temporary").contains(at(create, 1))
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

    /** Words and quoted names in lower case, and signs. A text is only its opening quote. */
    static List<String> tokensOf(String sql) {
        List<String> tokens = new ArrayList<>();
        for (int at = 0; at < sql.length(); ) {
            char first = sql.charAt(at);
            int next = at + 1;
            if (sql.startsWith("--", at)) {
                next = after(sql, "\n", at);
            } else if (sql.startsWith("/*", at)) {
                next = after(sql, "*/", at + 2);
            } else if (first == '\'') {
                next = after(sql, "'", next);
                tokens.add("'");
            } else if (first == '"' || first == '`' || first == '[') {
                next = after(sql, first == '[' ? "]" : String.valueOf(first), next);
                tokens.add(nameIn(sql.substring(at + 1, Math.max(at + 1, next - 1))));
            } else if (isInWord(first)) {
                while (next < sql.length() && isInWord(sql.charAt(next))) {
                    next++;
                }
                tokens.add(sql.substring(at, next).toLowerCase(Locale.ROOT));
            } else if (first > ' ' && first != BYTE_ORDER_MARK) {
                tokens.add(String.valueOf(first));
            }
            at = next;
        }
        return tokens;
    }

    /** A quoted name must not pass for the end of a statement. */
    private static String nameIn(String quoted) {
        return quoted.equals(";") ? "\"" : quoted.toLowerCase(Locale.ROOT);
    }

    private static int after(String sql, String end, int from) {
        int found = sql.indexOf(end, from);
        return found < 0 ? sql.length() : found + end.length();
    }

    private static boolean isInWord(char c) {
        return Character.isLetterOrDigit(c)
                || c == '_'
                || c == '$'
                || (c > 0x7F && c != BYTE_ORDER_MARK);
    }
}
