package io.quorate.store.sqlite;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * What the store must know of the application's schema. Within a command, that is the schema at its beginning and the
 * definitions that it has prepared so far, whatever the batch. For one thread.
 */
final class Schema {

    private static final String TABLES_WITH_ROW_IDS = """
            SELECT m.name FROM sqlite_master AS m WHERE m.type = 'table' AND m.rootpage > 0
                AND NOT EXISTS (SELECT 1 FROM pragma_index_info(m.name))
            """;

    private final Connection connection;

    /** The functions that indexes and generated columns call. */
    private final Set<String> storedFunctions = new HashSet<>();

    /** The tables that had the largest row ID when the command began. No command can add one. */
    private final Set<String> exhaustedTables = new HashSet<>();

    /** The last words of the command's renamings, which may have moved one of those. */
    private final Set<String> newNames = new HashSet<>();

    private boolean mayHaveDeferredKey;
    private boolean mayHaveAutoincrement;
    private boolean mayHaveVirtualTable;
    private boolean isStale = true;

    Schema(Connection connection) {
        this.connection = connection;
    }

    /** Call it before each command. */
    void refresh() throws SQLException {

        if (isStale) {
            if (Sql.hasTable(connection, "sqlite_stat1")) {
                // SQLite keeps estimates for a dropped index, which a new connection would lack.
                Sql.run(connection, "PRAGMA writable_schema = RESET");
            }
            storedFunctions.clear();
            mayHaveDeferredKey = false;
            mayHaveAutoincrement = false;
            mayHaveVirtualTable = false;
            for (String sql : Sql.texts(connection, "SELECT sql FROM sqlite_master WHERE sql NOT NULL")) {
                SqlText.split(sql).forEach(definition -> onStatement(definition.tokens()));
            }
            mayHaveAutoincrement &= hasSequences();
            isStale = false;
        }
    }

    /** Call it before {@link #refresh}, if {@link #isExhausted} matters. */
    void findExhaustedTables() throws SQLException {
        List<String> candidates = isStale ? Sql.texts(connection, TABLES_WITH_ROW_IDS) : List.copyOf(exhaustedTables);
        exhaustedTables.clear();
        newNames.clear();
        for (String table : candidates) {
            String query = "SELECT 1 FROM main." + Sql.quoted(table) + " WHERE _rowid_ = " + Long.MAX_VALUE;
            if (!Sql.texts(connection, query).isEmpty()) {
                exhaustedTables.add(table);
            }
        }
    }

    /** Whether SQLite would pick a new row ID of this table by chance. */
    boolean isExhausted(String table) {
        return !exhaustedTables.isEmpty()
                && (exhaustedTables.contains(table) || newNames.contains(table.toLowerCase(Locale.ROOT)));
    }

    /** Whether the command has prepared a statement that changes the schema. */
    boolean mayHaveChanged() {
        return isStale;
    }

    /** Call it when changes of earlier commands were rolled back. */
    void invalidate() {
        isStale = true;
    }

    /** Takes note of the definitions in SQL that is about to run. */
    void onStatement(List<String> tokens) {
        if (tokens.contains("create") || tokens.contains("alter") || tokens.contains("drop")) {
            isStale = true;
            if (tokens.contains("rename") && !exhaustedTables.isEmpty()) {
                newNames.add(tokens.getLast());
            }
            mayHaveDeferredKey |= tokens.contains("deferred");
            mayHaveAutoincrement |= tokens.contains("autoincrement");
            mayHaveVirtualTable |= tokens.contains("virtual");
            if (tokens.contains("index")) {
                storedFunctions.addAll(functionsIn(tokens));
            } else if (tokens.contains("table")) {
                addGeneratedColumns(tokens);
            }
        }
    }

    private void addGeneratedColumns(List<String> tokens) {
        for (int begin = 1; begin < tokens.size(); begin++) {
            if (tokens.get(begin - 1).equals("as") && tokens.get(begin).equals("(")) {
                storedFunctions.addAll(functionsIn(tokens.subList(begin, endOfParentheses(tokens, begin))));
            }
        }
    }

    private static int endOfParentheses(List<String> tokens, int begin) {
        int end = begin + 1;
        for (int depth = 1; depth > 0 && end < tokens.size(); end++) {
            depth += tokens.get(end).equals("(") ? 1 : tokens.get(end).equals(")") ? -1 : 0;
        }
        return end;
    }

    private static List<String> functionsIn(List<String> tokens) {
        return IntStream.range(1, tokens.size())
                .filter(at -> tokens.get(at).equals("("))
                .mapToObj(at -> tokens.get(at - 1))
                .toList();
    }

    /** Whether an index or a generated column may call this function. */
    boolean mayStoreResultOf(String function) {
        return storedFunctions.contains(function);
    }

    /**
     * Whether the command may have created a virtual table. A rollback to an earlier savepoint removes that table, but
     * not the changes that it keeps in memory. They then fail the commit.
     */
    boolean mayHaveNewVirtualTable() {
        return isStale && mayHaveVirtualTable;
    }

    boolean mayHaveVirtualTable() {
        return mayHaveVirtualTable;
    }

    boolean mayHaveDeferredKey() {
        return mayHaveDeferredKey;
    }

    /** Whether {@code AUTOINCREMENT} has no row ID left in some table. */
    boolean hasExhaustedSequence() throws SQLException {
        return mayHaveAutoincrement
                && (!isStale || hasSequences())
                && Sql.number(
                                connection,
                                "SELECT count(*) FROM sqlite_sequence WHERE CAST(seq AS INTEGER) = " + Long.MAX_VALUE)
                        > 0;
    }

    private boolean hasSequences() throws SQLException {
        return Sql.hasTable(connection, "sqlite_sequence");
    }
}
