package io.quorate.store.sqlite;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/**
 * A connection as one command or query gets it. It notices a failure of the database where it happens, whatever the
 * application then does with the exception. It also closes all statements at the end, so that none affects the next
 * command. Thread-safe.
 */
final class GuardedConnection implements AutoCloseable {

    /** The codes that depend on the statement and the data alone. */
    private static final Set<Integer> REJECTIONS = Stream.of(
                    SQLiteErrorCode.SQLITE_CONSTRAINT,
                    SQLiteErrorCode.SQLITE_ERROR,
                    SQLiteErrorCode.SQLITE_MISMATCH,
                    SQLiteErrorCode.SQLITE_RANGE,
                    SQLiteErrorCode.SQLITE_TOOBIG,
                    // The driver's code for executeQuery of a statement without rows.
                    SQLiteErrorCode.SQLITE_DONE,
                    // Without a shared cache, only the command's own cursors cause it.
                    SQLiteErrorCode.SQLITE_LOCKED)
            .map(known -> known.code)
            .collect(Collectors.toUnmodifiableSet());

    /** The driver's failures without a code. Its other such exceptions are about wrong calls. */
    private static final Set<String> DRIVER_FAILURES =
            Set.of("out of memory", "the database has been closed", "database connection closed");

    /**
     * The driver turns what a function has thrown into its text, with the code of wrong SQL. An {@link Error} of the
     * JVM may be this machine's.
     */
    private static final Pattern ERROR_OF_FUNCTION =
            Pattern.compile("\\[SQLITE_ERROR\\][^(]*\\((java\\.lang\\.\\w*Error[:)]|unknown error\\))");

    private static final Set<String> TAKING_SQL = Set.of(
            "prepareStatement",
            "prepareCall",
            "execute",
            "executeQuery",
            "executeUpdate",
            "executeLargeUpdate",
            "addBatch");

    private static final List<Class<?>> GUARDED =
            List.of(PreparedStatement.class, Statement.class, ResultSet.class, DatabaseMetaData.class);

    private static final Method SET_NAMED_SAVEPOINT = Stream.of(Connection.class.getMethods())
            .filter(each -> each.getName().equals("setSavepoint") && each.getParameterCount() == 1)
            .findAny()
            .orElseThrow();

    /** Carries the first failure during a command, which may be an {@link Error}. */
    static final class Failure extends SQLException {

        private static final long serialVersionUID = 1;

        final Throwable original;

        Failure(Throwable original) {
            super(original);
            this.original = original;
        }
    }

    private final Connection connection;
    private final Driver driver;
    private final boolean hasCurrentRules;
    private final Consumer<List<SqlText>> onSql;

    /** Null in a command, which no other thread may interrupt: the replicas would differ. */
    private final @Nullable Runnable cancelQuery;

    private final Set<AutoCloseable> open = Collections.newSetFromMap(new IdentityHashMap<>(4));
    private boolean isOver;
    private boolean hasLargestRowId;
    private boolean isCancelled;
    private int savepoints;
    private int rollbacks;
    private @Nullable Throwable failure;
    private @Nullable String rejection;

    private GuardedConnection(
            Connection real,
            Driver driver,
            boolean hasCurrentRules,
            Consumer<List<SqlText>> onSql,
            @Nullable Runnable cancelQuery) {
        this.driver = driver;
        this.hasCurrentRules = hasCurrentRules;
        this.onSql = onSql;
        this.cancelQuery = cancelQuery;
        this.connection = guard(Connection.class, real, null);
    }

    static GuardedConnection ofCommand(Connection real, Rules rules, Schema schema) {
        if (!rules.areCurrent()) {
            return new GuardedConnection(
                    real,
                    Driver.PLAIN,
                    false,
                    script -> schema.onStatement(script.stream()
                            .flatMap(each -> each.tokens().stream())
                            .toList()),
                    null);
        }
        Driver dates = new ZonedDates(Driver.PLAIN, rules.zone());
        return new GuardedConnection(
                real,
                new InnerTransactions(new TableDrops(dates, real, schema), schema),
                true,
                script -> script.forEach(each -> schema.onStatement(each.tokens())),
                null);
    }

    static GuardedConnection ofQuery(Connection real, Driver driver, Runnable cancel) {
        return new GuardedConnection(real, driver, true, script -> {}, cancel);
    }

    Connection connection() {
        return connection;
    }

    /** Whether every replica throws this alike. An unknown code is a failure. */
    static boolean isRejection(SQLException thrown) {

        String message = String.valueOf(thrown.getMessage());
        if (ERROR_OF_FUNCTION.matcher(message).lookingAt()) {
            return false;
        }
        // A savepoint beside the open result of a change. No lock is involved.
        if (thrown.getErrorCode() == SQLiteErrorCode.SQLITE_BUSY.code
                && message.contains("SQL statements in progress")) {
            return true;
        }
        boolean hasCode = thrown instanceof SQLiteException || thrown.getErrorCode() != 0;
        return hasCode
                ? REJECTIONS.contains(thrown.getErrorCode() & 0xFF)
                : !DRIVER_FAILURES.contains(message.toLowerCase(Locale.ROOT));
    }

    /** Notes a failure that other replicas may not meet, and refuses all further calls. */
    synchronized void fail(Throwable cause) {
        failure = failure == null ? cause : failure;
    }

    synchronized Optional<Throwable> failure() {
        return Optional.ofNullable(failure);
    }

    /** Notes why the command or query must end, and refuses all further calls. */
    synchronized void reject(String reason) {
        rejection = rejection == null ? reason : rejection;
    }

    /** After the largest row ID, SQLite picks further ones by chance, or reports a full disk. */
    synchronized void rejectLargestRowId(String table) {
        hasLargestRowId = true;
        reject("the row ID "
                + Long.MAX_VALUE
                + " in "
                + table
                + " would make later ones differ between replicas; give that row a smaller one");
    }

    /**
     * Closes this, and returns why the command must be undone, if it must.
     *
     * @throws Failure if the database has failed
     */
    synchronized Optional<SQLException> finish() throws Failure {
        close();
        if (failure != null) {
            throw new Failure(failure);
        }
        return Optional.ofNullable(rejection).map(SQLException::new);
    }

    /** Closes the statements, but not the real connection. */
    @Override
    public synchronized void close() {
        isOver = true;
        for (AutoCloseable each : open) {
            try {
                each.close();
            } catch (Exception e) {
                classify(e);
            }
        }
        open.clear();
    }

    /** Notes a failure, unless every replica throws this alike. */
    synchronized void classify(Throwable thrown) {
        if (cancelQuery != null && isInterrupt(thrown)) {
            return;
        }
        if (thrown instanceof BatchUpdateException && thrown.getCause() instanceof SQLException cause) {
            classify(cause);
        } else if (isCancelled && isInterrupt(thrown)) {
            // Without the code, it does not pass for trouble of the machine.
            fail(new SQLException("the command has cancelled its own statement", thrown));
        } else if (thrown instanceof Error
                || (thrown instanceof SQLException sql && !isRejection(sql) && !isOutOfRowIds(sql))) {
            fail(thrown);
        }
    }

    private static boolean isInterrupt(Throwable thrown) {
        return thrown instanceof SQLException sql && sql.getErrorCode() == SQLiteErrorCode.SQLITE_INTERRUPT.code;
    }

    private boolean isOutOfRowIds(SQLException thrown) {
        return hasLargestRowId && thrown.getErrorCode() == SQLiteErrorCode.SQLITE_FULL.code;
    }

    /**
     * An object of the driver behind its proxy.
     *
     * @param statement the proxy of the statement that has made it; else null
     */
    private record Target(Object real, @Nullable Statement statement, int rollbacksBefore) {}

    private <T> T guard(Class<T> type, Object real, @Nullable Statement statement) {
        Target target = new Target(real, statement, rollbacks);
        return type.cast(Proxy.newProxyInstance(
                GuardedConnection.class.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    // Without the lock, which the running statement holds.
                    if (cancelQuery != null && method.getName().equals("cancel")) {
                        cancelQuery.run();
                        return null;
                    }
                    return invoke(proxy, target, method, arguments == null ? new Object[0] : arguments);
                }));
    }

    // The identity of a proxy matters, not its contents.
    @SuppressWarnings("ReferenceEquality")
    private synchronized @Nullable Object invoke(Object proxy, Target target, Method method, Object[] arguments)
            throws Throwable {
        Object real = target.real;
        return switch (method.getName()) {
            case "equals" -> proxy == arguments[0];
            case "hashCode" -> System.identityHashCode(proxy);
            case "toString" -> real.toString();
            case "isClosed" -> isOver || Boolean.TRUE.equals(call(real, method, arguments));
            case "close" -> open.remove(real) ? call(real, method, arguments) : null;
            case "getConnection" -> connection;
            case "isWrapperFor" -> ((Class<?>) arguments[0]).isInstance(proxy);
            case "unwrap" -> unwrap(proxy, (Class<?>) arguments[0]);
            case "getStatement" -> {
                requireAllowed(real, method.getName(), arguments);
                // That of the metadata stays open, since the driver uses it again.
                Object made = hasCurrentRules ? null : call(real, method, arguments);
                yield made == null ? target.statement : guard(Statement.class, made, null);
            }
            case "setSavepoint" -> {
                requireAllowed(real, method.getName(), arguments);
                // The driver's numbers count per connection, and appear in its errors.
                yield call(
                        real,
                        SET_NAMED_SAVEPOINT,
                        arguments.length > 0 ? arguments : new Object[] {"savepoint_" + ++savepoints});
            }
            default -> {
                requireAllowed(real, method.getName(), arguments);
                rollbacks += method.getName().equals("rollback") ? 1 : 0;
                isCancelled |= method.getName().equals("cancel");
                // SQLite would end the result only if an earlier command of the batch has changed
                // the schema.
                if (rollbacks != target.rollbacksBefore && method.getName().equals("next")) {
                    throw new SQLException("a rollback to a savepoint has ended this result; read all its rows before");
                }
                yield guarded(method.getReturnType(), call(real, method, arguments), proxy);
            }
        };
    }

    private static Object unwrap(Object proxy, Class<?> wanted) throws SQLException {
        if (!wanted.isInstance(proxy)) {
            throw new SQLException("the driver's own objects are available only in SqliteStore.Setup");
        }
        return proxy;
    }

    private void requireAllowed(Object real, String method, Object[] arguments) throws SQLException {
        if (cancelQuery != null && rejection != null) {
            throw new SQLTimeoutException(rejection);
        }
        if (isOver) {
            throw new SQLException("a connection and its statements end with their command or query");
        }
        if (failure != null || rejection != null) {
            throw new SQLException(failure == null ? rejection : "the database has failed", failure);
        }
        if (real instanceof Connection && endsTransaction(method, arguments)) {
            throw new SQLException(method + SqlRules.IS_ONE_TRANSACTION);
        }
        if (arguments.length > 0 && arguments[0] instanceof String sql && TAKING_SQL.contains(method)) {
            List<SqlText> statements = SqlRules.check(sql);
            // The driver throws the same, but keeps a statement, and then never closes the file.
            if (statements.isEmpty() && method.startsWith("prepare")) {
                throw new SQLException("The prepared statement has been finalized");
            }
            onSql.accept(statements);
        }
    }

    private boolean endsTransaction(String method, Object[] arguments) {
        return switch (method) {
            case "abort" -> true;
            case "commit" -> !hasCurrentRules;
            case "rollback" -> !hasCurrentRules && arguments.length == 0;
            case "setAutoCommit" -> !hasCurrentRules && arguments[0].equals(true);
            default -> false;
        };
    }

    private @Nullable Object call(Object real, Method method, Object[] arguments) throws Throwable {
        try {
            return driver.call(real, method, arguments);
        } catch (Throwable e) {
            classify(e);
            throw e;
        }
    }

    private @Nullable Object guarded(Class<?> type, @Nullable Object result, Object maker) {
        if (result == null || !GUARDED.contains(type)) {
            return result;
        }
        if (result instanceof AutoCloseable closeable) {
            open.add(closeable);
        }
        return guard(type, result, maker instanceof Statement statement ? statement : null);
    }
}
