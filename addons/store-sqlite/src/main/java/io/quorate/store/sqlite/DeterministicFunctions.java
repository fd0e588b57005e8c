package io.quorate.store.sqlite;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.sqlite.Function;
import org.sqlite.SQLiteConfig;

/**
 * Replaces the functions of SQLite whose results differ between replicas, also where a default, a trigger or a view
 * calls them. Those for dates get the group's time for {@code 'now'}, and are then computed by a second, empty
 * database. The others fail. For one thread.
 */
final class DeterministicFunctions implements AutoCloseable {

    private static final List<String> REFUSED = List.of(
            "random",
            "randomblob",
            "total_changes",
            "sqlite_version",
            "sqlite_source_id",
            "sqlite_compileoption_get",
            "sqlite_compileoption_used");

    private static final List<String> OF_DATES =
            List.of("date", "time", "datetime", "julianday", "unixepoch", "strftime", "timediff");

    private static final Map<String, String> KEYWORDS =
            Map.of("current_date", "date", "current_time", "time", "current_timestamp", "datetime");

    private static final DateTimeFormatter FORMAT =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final Consumer<Throwable> onFailure;
    private final Map<String, PreparedStatement> builtIn = new HashMap<>();
    private @Nullable Connection calculator;
    private @Nullable InstantSource time;

    /** @param onFailure gets what a function has thrown, which SQLite reports like a wrong argument */
    DeterministicFunctions(Connection connection, Schema schema, Consumer<Throwable> onFailure) throws SQLException {
        this.onFailure = onFailure;
        for (String name : REFUSED) {
            Function.create(connection, name, new Refused(name));
        }
        for (String name : OF_DATES) {
            Function.create(
                    connection,
                    name,
                    new OfDates(name, () -> schema.mayStoreResultOf(name)),
                    -1,
                    Function.FLAG_DETERMINISTIC);
        }
        for (Map.Entry<String, String> keyword : KEYWORDS.entrySet()) {
            Function.create(connection, keyword.getKey(), new OfDates(keyword.getValue(), () -> false), 0, 0);
        }
    }

    void setTime(InstantSource ofCommand) {
        time = ofCommand;
    }

    private static final class Refused extends Function {

        private final String name;

        Refused(String name) {
            this.name = name;
        }

        @Override
        protected void xFunc() throws SQLException {
            error(name + "() would differ between replicas; pass the value in the command");
        }
    }

    private final class OfDates extends Function {

        private static final int INTEGER = 1;
        private static final int FLOAT = 2;
        private static final int NULL = 5;

        private final String name;
        private final BooleanSupplier mayBeStored;

        OfDates(String name, BooleanSupplier mayBeStored) {
            this.name = name;
            this.mayBeStored = mayBeStored;
        }

        @Override
        protected void xFunc() throws SQLException {
            try {
                compute(arguments());
            } catch (IllegalStateException e) {
                error(e.getMessage());
            } catch (SQLException | RuntimeException | Error e) {
                if (!(e instanceof SQLException sql && GuardedConnection.isRejection(sql))) {
                    onFailure.accept(e);
                }
                error(e.getMessage());
            }
        }

        /** @throws IllegalStateException if they ask for local time, or for a present time that is refused */
        private List<@Nullable Object> arguments() throws SQLException {
            int firstTime = name.equals("strftime") ? 1 : 0;
            int lastTime = name.equals("timediff") ? 1 : firstTime;
            List<@Nullable Object> arguments = new ArrayList<>();
            boolean wantsFraction = false;
            for (int i = 0; i < args(); i++) {
                Object value = valueOf(i);
                String word = value instanceof String text ? text.toLowerCase(Locale.ROOT) : "";
                if (i > lastTime && (word.equals("localtime") || word.equals("utc"))) {
                    throw new IllegalStateException("'"
                            + word
                            + "' would differ between replicas; store times in UTC, and convert them in queries");
                }
                boolean isTime = i >= firstTime && i <= lastTime;
                boolean isFraction = isTime && (word.equals("subsec") || word.equals("subsecond"));
                wantsFraction |= isFraction && firstTime == lastTime;
                arguments.add(isFraction || (isTime && word.equals("now")) ? now() : value);
            }
            if (arguments.size() == firstTime) {
                arguments.add(now());
            }
            if (wantsFraction) {
                arguments.add("subsec");
            }
            return arguments;
        }

        private @Nullable Object valueOf(int index) throws SQLException {
            return switch (value_type(index)) {
                case INTEGER -> value_long(index);
                case FLOAT -> value_double(index);
                case NULL -> null;
                // SQLite reads a text only up to its first zero.
                default -> Objects.requireNonNullElse(value_text(index), "").split("\0", 2)[0];
            };
        }

        /** SQLite refuses the time in an index. This cannot tell who calls, so it refuses all. */
        private String now() {
            if (mayBeStored.getAsBoolean()) {
                throw new IllegalStateException("an index or a generated column uses "
                        + name
                        + "(), so that takes no 'now'; pass it CURRENT_TIMESTAMP instead");
            }
            return FORMAT.format(Objects.requireNonNull(time).instant());
        }

        private void compute(List<@Nullable Object> arguments) throws SQLException {
            PreparedStatement call = callOf(name, arguments.size());
            for (int i = 0; i < arguments.size(); i++) {
                call.setObject(i + 1, arguments.get(i));
            }
            try (ResultSet row = call.executeQuery()) {
                Object value = row.next() ? row.getObject(1) : null;
                if (value == null) {
                    result();
                } else if (value instanceof Double fraction) {
                    result(fraction.doubleValue());
                } else if (value instanceof Number whole) {
                    result(whole.longValue());
                } else {
                    result(value.toString());
                }
            }
        }
    }

    private PreparedStatement callOf(String function, int arguments) throws SQLException {
        if (calculator == null) {
            calculator = new SQLiteConfig().createConnection("jdbc:sqlite::memory:");
        }
        String sql = "SELECT " + function + "(" + String.join(",", Collections.nCopies(arguments, "?")) + ")";
        // The driver closes a statement that has failed.
        PreparedStatement call = builtIn.get(sql);
        if (call == null || call.isClosed()) {
            call = calculator.prepareStatement(sql);
            builtIn.put(sql, call);
        }
        return call;
    }

    @Override
    public void close() throws SQLException {
        if (calculator != null) {
            calculator.close();
        }
    }
}
