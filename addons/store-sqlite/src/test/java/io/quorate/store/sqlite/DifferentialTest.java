package io.quorate.store.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.quorate.api.internal.DurableFiles;
import io.quorate.testing.soak.Seeded;
import io.quorate.testing.soak.Seeds;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.ProgressHandler;
import org.sqlite.SQLiteConnection;

/**
 * Runs random commands on plain SQLite, on a store that commits each, and on one that forms batches, restarts, loads
 * snapshots, is compacted, and meets failures of its machine.
 */
class DifferentialTest {

    private static final int COMMANDS = 80;

    /** The one documented rule that the generated statements can break. */
    private static final String REFUSAL = "would delete or change rows of";

    @TempDir
    private Path folder;

    /** The ways to pass SQL to JDBC. */
    private enum Call {
        EXECUTE,
        PREPARED,
        QUERY,
        SCRIPT,
        BATCH,
        TAKEN_BACK,
        METADATA
    }

    private record Step(Call call, String sql, String second, boolean isCaught) {

        static Step of(Random random) {
            RandomSql sql = new RandomSql(random);
            List<Call> calls = random.nextBoolean() ? List.of(Call.EXECUTE, Call.PREPARED) : List.of(Call.values());
            Call call = calls.get(random.nextInt(calls.size()));
            return new Step(call, sql.statement(), sql.statement(), random.nextBoolean());
        }

        String run(Connection db) throws SQLException {
            try (Statement statement = db.createStatement()) {
                return run(db, statement);
            } catch (SQLException e) {
                // SQLite reports damage for some valid statements, which a command cannot catch.
                if (!isCaught
                        || e.getMessage().contains(REFUSAL)
                        || e.getMessage().contains("SQLITE_CORRUPT")) {
                    throw e;
                }
                return "caught";
            }
        }

        private String run(Connection db, Statement statement) throws SQLException {
            return switch (call) {
                case EXECUTE -> statement.execute(sql) ? textOf(statement.getResultSet()) : "done";
                case PREPARED -> {
                    try (PreparedStatement prepared = prepare(db)) {
                        yield prepared.execute() ? textOf(prepared.getResultSet()) : "done";
                    }
                }
                case QUERY -> textOf(statement.executeQuery(sql));
                case SCRIPT -> "script " + (statement.executeUpdate(sql + ";\n" + second) >= 0);
                case BATCH -> {
                    statement.addBatch(sql);
                    statement.addBatch(second);
                    yield "batch " + statement.executeBatch().length;
                }
                case TAKEN_BACK -> {
                    Savepoint before = db.setSavepoint();
                    statement.executeUpdate(sql + ";\n" + second);
                    db.rollback(before);
                    yield "taken back";
                }
                case METADATA -> {
                    ResultSet types = db.getMetaData().getTableTypes();
                    types.getStatement();
                    yield textOf(types);
                }
            };
        }

        private PreparedStatement prepare(Connection db) throws SQLException {
            // The driver alone cannot close its connection after it has prepared nothing.
            boolean breaksDriver =
                    db instanceof SQLiteConnection && SqlText.split(sql).isEmpty();
            return db.prepareStatement(breaksDriver ? "wrong" : sql);
        }

        private static String textOf(ResultSet rows) throws SQLException {
            StringBuilder text = new StringBuilder();
            while (rows.next()) {
                for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
                    text.append(abbreviated(rows.getString(i))).append(' ');
                }
            }
            return text.toString();
        }

        private static String abbreviated(String value) {
            return value != null && value.length() > 40 ? "#" + value.hashCode() : value;
        }
    }

    private record Command(List<Step> steps, boolean throwsAtEnd) implements Script.Code {

        static Command of(Random random) {
            return new Command(
                    Stream.generate(() -> Step.of(random))
                            .limit(1 + random.nextInt(3))
                            .toList(),
                    random.nextInt(12) == 0);
        }

        @Override
        public Object run(Connection db) throws SQLException {
            List<String> results = new ArrayList<>();
            for (Step step : steps) {
                results.add(step.run(db));
            }
            if (throwsAtEnd) {
                throw new SQLException("the command rejects itself");
            }
            return results;
        }
    }

    @Test
    @Seeded
    void storesAgreeWithPlainSqlite(Seeds seeds) throws Exception {
        seeds.each(40, this::check);
    }

    private void check(long seed) throws Exception {
        Random random = new Random(seed);
        Path world = Files.createTempDirectory(folder, "world");
        Path plain = world.resolve("plain.db");
        try (Connection db = connect(plain)) {
            for (String sql : new RandomSql(random).history()) {
                new Step(Call.SCRIPT, sql, "", true).run(db);
            }
        }
        Path steadyFile = Files.copy(plain, world.resolve("steady.db"));
        try (Script steady = Script.upgraded(SqliteStore.open(steadyFile));
                Troubled troubled = new Troubled(Files.copy(plain, world.resolve("troubled.db")), random)) {
            for (int i = 0; i < COMMANDS; i++) {
                Command command = Command.of(random);
                String where = "seed " + seed + ", command " + i + ": " + command;
                String result = outcome(steady, command);
                assertThatCode(steady::commit).as(where + " gives " + result).doesNotThrowAnyException();
                assertThat(troubled.run(command)).as(where).isEqualTo(result);
                if (!result.contains(REFUSAL)) {
                    assertThat(result.replaceFirst("(?s)^(rejected|failed).*", "rejected"))
                            .as(where + " gives " + result)
                            .isEqualTo(runPlain(plain, command));
                }
                if (random.nextInt(10) == 0 || i == COMMANDS - 1) {
                    troubled.meetChange(steady);
                    assertThat(troubled.script.canonical())
                            .as(where)
                            .isEqualTo(steady.canonical())
                            .isEqualTo(contentsOf(plain));
                }
            }
        }
        DurableFiles.deleteTree(world);
    }

    /** As a group does, this rejects a command that fails everywhere. Its batch is committed before. */
    private static String outcome(Script script, Command command) throws IOException {
        script.commandUndo().expect(true);
        try {
            return script.call(command);
        } catch (RuntimeException e) {
            if (script.commandUndo().blame() == null
                    || script.commandUndo().blame().isShortage()) {
                throw e;
            }
            script.commandUndo().rollBack();
            return "failed";
        }
    }

    private static Connection connect(Path file) throws SQLException {
        return DriverManager.getConnection("jdbc:sqlite:" + file.toUri() + "?synchronous=OFF");
    }

    /** Each command gets a new connection, which has no history. */
    private static String runPlain(Path file, Command command) throws SQLException {
        try (Connection db = connect(file)) {
            Sql.run(db, "PRAGMA foreign_keys = ON");
            db.setAutoCommit(false);
            try {
                String result = command.run(db).toString();
                db.commit();
                return result;
            } catch (SQLException e) {
                return "rejected";
            }
        }
    }

    private static byte[] contentsOf(Path file) throws IOException, SQLException {
        try (Connection db = connect(file)) {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            CanonicalForm.write(db, out);
            return out.toByteArray();
        }
    }

    /** A replica with all that may happen to one. It keeps the commands since its last commit. */
    private static final class Troubled implements AutoCloseable {

        private final Path file;
        private final Random random;
        private final List<Command> batch = new ArrayList<>();
        private Script script;

        /** SQLite's steps until a statement fails for a cause on this machine; negative for never. */
        private int stepsLeft = -1;

        Troubled(Path file, Random random) throws IOException {
            this.file = file;
            this.random = random;
            this.script = Script.upgraded(open());
        }

        private SqliteStore open() throws IOException {
            return SqliteStore.open(
                    file,
                    db -> ProgressHandler.setHandler(db, 20, new ProgressHandler() {
                        @Override
                        protected int progress() {
                            return stepsLeft >= 0 && stepsLeft-- == 0 ? 1 : 0;
                        }
                    }));
        }

        String run(Command command) throws IOException {
            if (random.nextInt(6) == 0) {
                commit();
            }
            stepsLeft = random.nextInt(8) == 0 ? random.nextInt(12) : -1;
            boolean isArmed = stepsLeft >= 0;
            String result;
            try {
                result = outcome(script, command);
                // SQLite may call an interrupt damage. A group then finds that only this one
                // failed.
                if (isArmed && stepsLeft < 0 && result.equals("failed")) {
                    replay();
                    result = outcome(script, command);
                }
            } catch (UncheckedIOException e) {
                assertThat(isArmed).as("a failure without a cause: " + e).isTrue();
                stepsLeft = -1;
                restart();
                result = outcome(script, command);
            }
            stepsLeft = -1;
            if (result.equals("failed")) {
                replay();
            } else {
                batch.add(command);
            }
            return result;
        }

        private void commit() {
            script.commit();
            batch.clear();
        }

        private void restart() throws IOException {
            script.close();
            script = new Script(open());
            replay();
        }

        private void replay() {
            batch.forEach(script::call);
        }

        void meetChange(Script peer) throws IOException, SQLException {
            switch (random.nextInt(4)) {
                case 0 -> restart();
                case 1 -> script.restoreFrom(peer);
                case 2 -> {
                    commit();
                    script.close();
                    try (DatabaseFile locked = DatabaseFile.lock(file, db -> {});
                            SQLiteConnection db = locked.connect()) {
                        DatabaseCopy.compact(locked, db, 0);
                    }
                    script = new Script(open());
                }
                default -> {}
            }
            commit();
        }

        @Override
        public void close() {
            script.close();
        }
    }
}
