package io.quorate.store.sqlite;

import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * The transactions of JDBC within one command or query. The connection begins in auto-commit mode, as a new one does,
 * so libraries begin and end their own transactions. A commit only moves the point to which a rollback returns.
 */
final class InnerTransactions implements Driver {

    private static final String MARK = "quorate_commit";

    private final Driver next;

    /** Null in a query, which has nothing to roll back. */
    private final @Nullable Schema schema;

    private boolean isAutoCommit = true;
    private boolean hasMark;

    InnerTransactions(Driver next, @Nullable Schema schema) {
        this.next = next;
        this.schema = schema;
    }

    @Override
    public @Nullable Object call(Object real, Method method, Object[] arguments) throws Throwable {
        if (!(real instanceof Connection connection)) {
            return next.call(real, method, arguments);
        }
        switch (method.getName()) {
            case "getAutoCommit" -> {
                return isAutoCommit;
            }
            case "setAutoCommit" -> {
                if (!arguments[0].equals(isAutoCommit)) {
                    mark(connection);
                    isAutoCommit = !isAutoCommit;
                }
            }
            case "commit" -> mark(connection);
            case "rollback" -> {
                if (schema != null && schema.mayHaveNewVirtualTable()) {
                    run(connection, Writer.FLUSH);
                }
                if (arguments.length > 0) {
                    return next.call(real, method, arguments);
                }
                run(connection, "ROLLBACK TO " + (hasMark ? MARK : Writer.COMMAND));
            }
            case "setReadOnly", "setTransactionIsolation" -> {
                // Both are hints, which the driver would keep for later commands.
            }
            default -> {
                return next.call(real, method, arguments);
            }
        }
        return null;
    }

    private void mark(Connection connection) throws SQLException {
        run(connection, (hasMark ? "RELEASE " + MARK + "; " : "") + "SAVEPOINT " + MARK);
        hasMark = true;
    }

    private void run(Connection connection, String sql) throws SQLException {
        if (schema != null) {
            Sql.run(connection, sql);
        }
    }
}
