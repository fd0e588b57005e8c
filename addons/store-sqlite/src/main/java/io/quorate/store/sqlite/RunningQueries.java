package io.quorate.store.sqlite;

import java.lang.reflect.Method;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TimeZone;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConnection;

/** The queries that run now. It ends those that are overdue, and can hold new ones back. Thread-safe. */
final class RunningQueries {

    static final Duration TIME_MAX = Duration.ofMinutes(1);

    private static final Executor AFTER_TICK =
            CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS, Runnable::run);

    private final Duration timeMax;
    private final Set<Query> running = new HashSet<>();
    private boolean isPaused;
    private boolean isTicking;

    RunningQueries(Duration timeMax) {
        this.timeMax = timeMax;
    }

    /** Waits for the end of a pause. The connection must not have begun to read. */
    synchronized Query begin(SQLiteConnection connection, TimeZone zone) throws InterruptedException {
        // The pause may be waiting for a query that has called this one.
        while (isPaused && running.stream().noneMatch(Query::runsHere)) {
            wait();
        }
        Query query = new Query(connection, zone);
        running.add(query);
        if (!isTicking) {
            isTicking = true;
            AFTER_TICK.execute(this::tick);
        }
        return query;
    }

    private synchronized void remove(Query query) {
        running.remove(query);
        if (isPaused) {
            notifyAll();
        }
    }

    private synchronized void tick() {
        running.forEach(Query::enforceLimits);
        isTicking = !running.isEmpty();
        if (isTicking) {
            AFTER_TICK.execute(this::tick);
        }
    }

    /** Holds new queries back until {@link #resume}, and returns whether the others end in time. */
    synchronized boolean pause(Duration patience) throws InterruptedException {
        isPaused = true;
        long deadline = System.nanoTime() + patience.toNanos();
        for (long left = patience.toNanos(); left > 0 && !running.isEmpty(); left = deadline - System.nanoTime()) {
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        return running.isEmpty();
    }

    synchronized void resume() {
        isPaused = false;
        notifyAll();
    }

    /** Makes all running queries fail soon. */
    synchronized void endAll(String reason) {
        running.forEach(query -> query.end(reason));
    }

    /** One query, as the layer of its calls that applies the limits. */
    final class Query implements Driver, AutoCloseable {

        private final Thread thread = Thread.currentThread();
        private final SQLiteConnection connection;
        private final Driver next;
        private final GuardedConnection guarded;

        private volatile long deadlineNanos = System.nanoTime() + timeMax.toNanos();

        /** When each statement's timeout ends. Guarded by the lock of {@link #guarded}. */
        private final IdentityHashMap<Statement, Long> timeouts = new IdentityHashMap<>(1);

        /** That of the statement that steps, if it has one. */
        private volatile OptionalLong timeoutNanos = OptionalLong.empty();

        private volatile boolean isStepping;
        private volatile @Nullable String endReason;

        /** Whether the connection may serve another query by now. */
        private boolean isOver;

        private Query(SQLiteConnection connection, TimeZone zone) {
            this.connection = connection;
            this.next = new InnerTransactions(new ZonedDates(Driver.PLAIN, zone), null);
            this.guarded = GuardedConnection.ofQuery(connection, this, this::interrupt);
        }

        GuardedConnection guarded() {
            return guarded;
        }

        private boolean runsHere() {
            return thread.equals(Thread.currentThread());
        }

        @Override
        public @Nullable Object call(Object real, Method method, Object[] arguments) throws Throwable {
            if (real instanceof Statement statement && method.getName().startsWith("execute")) {
                startTimeout(statement);
                timeoutNanos = timeoutOf(statement);
            } else if (real instanceof ResultSet rows && method.getName().equals("next")) {
                timeoutNanos = timeouts.isEmpty() ? OptionalLong.empty() : timeoutOf(rows.getStatement());
            } else {
                return next.call(real, method, arguments);
            }
            isStepping = true;
            try {
                return next.call(real, method, arguments);
            } catch (SQLException e) {
                String reason = isTimedOut() ? "the statement has exceeded its timeout" : endReason;
                throw reason == null ? e : new SQLTimeoutException(reason, null, e.getErrorCode(), e);
            } finally {
                isStepping = false;
            }
        }

        private OptionalLong timeoutOf(Statement statement) {
            Long end = timeouts.get(statement);
            return end == null ? OptionalLong.empty() : OptionalLong.of(end);
        }

        private void startTimeout(Statement statement) throws SQLException {
            int seconds = statement.getQueryTimeout();
            if (seconds == 0) {
                timeouts.remove(statement);
                return;
            }
            long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
            timeouts.put(statement, end);
            deadlineNanos = end - deadlineNanos > 0 ? end : deadlineNanos;
        }

        private boolean isTimedOut() {
            long now = System.nanoTime();
            return now - timeoutNanos.orElse(now) > 0;
        }

        private void enforceLimits() {
            if (System.nanoTime() - deadlineNanos > 0) {
                end("the query has run for more than "
                        + timeMax.toSeconds()
                        + " s; for a longer one, call setQueryTimeout on its statement");
            }
            // SQLite forgets an interrupt that comes just before a statement, so it is repeated.
            if (isStepping && (endReason != null || isTimedOut())) {
                interrupt();
            }
        }

        private void end(String reason) {
            if (endReason == null) {
                endReason = reason;
                // The query's own thread may be anywhere in the application's code.
                Thread.ofPlatform().daemon().name("quorate-query-end").start(() -> release(reason));
            }
        }

        private void release(String reason) {
            guarded.reject(reason);
            guarded.close();
            synchronized (this) {
                try {
                    if (!isOver) {
                        connection.rollback();
                    }
                } catch (SQLException e) {
                    // The transaction ends with the query instead.
                }
            }
            remove(this);
        }

        private synchronized void interrupt() {
            try {
                if (!isOver) {
                    connection.getDatabase().interrupt();
                }
            } catch (SQLException e) {
                // The connection is closed, so nothing runs.
            }
        }

        @Override
        public void close() {
            guarded.close();
            synchronized (this) {
                isOver = true;
                try {
                    // Before the pause learns of the end, since it waits for the transaction's.
                    connection.rollback();
                } catch (SQLException e) {
                    // Its owner tries again, and then discards the connection.
                }
            }
            remove(this);
        }
    }
}
