package io.quorate.microbench;

import io.quorate.api.Codec;
import io.quorate.api.TransactionalStateMachine;
import io.quorate.store.sqlite.SqliteStore;
import io.quorate.support.OpenParts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Compares three replicas of an SQLite database with one that syncs each transaction. One operation inserts a row, at a
 * random place of a unique index. The replicas share this process, and talk over loopback.
 */
@State(Scope.Thread)
@OutputTimeUnit(TimeUnit.SECONDS)
@Fork(value = 1, jvmArgsAppend = "-Xmx256m")
@Warmup(iterations = 4, time = 10)
@Measurement(iterations = 4, time = 10)
public class SqliteBench {

    private static final String INSERT = "INSERT INTO users (email, profile) VALUES (?, zeroblob(200))";
    private static final int ROWS_PER_MEGABYTE = 3_700;

    /** The engine of three replicas, or "none" for one database. */
    @Param({"none", "raft", "paxos"})
    private String engine = "none";

    /** The size of the database at the start. */
    @Param("10")
    private int megabytes = 10;

    private interface Writer {
        void insert(String email) throws SQLException;
    }

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private @Nullable Writer writer;

    @Setup
    public void open() throws IOException, SQLException, InterruptedException {
        Path folder = TemporaryFolder.create();
        opened.push(() -> TemporaryFolder.remove(folder));
        Path file = folder.resolve("users.db");
        fill(file);
        writer = engine.equals("none") ? alone(file) : replicated(file, folder);
    }

    private void fill(Path file) throws SQLException {
        try (Connection db = connect(file);
                Statement sql = db.createStatement()) {
            sql.execute("CREATE TABLE users (id INTEGER PRIMARY KEY, email TEXT, profile BLOB)");
            sql.execute("WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT "
                    + megabytes * ROWS_PER_MEGABYTE
                    + ") INSERT INTO users SELECT i, lower(hex(randomblob(8))), zeroblob(200) FROM n");
            sql.execute("CREATE UNIQUE INDEX emails ON users (email)");
        }
    }

    private static Connection connect(Path file) throws SQLException {
        return DriverManager.getConnection("jdbc:sqlite:" + file);
    }

    /** In WAL mode, which needs the fewest syncs. */
    private Writer alone(Path file) throws SQLException {
        Connection db = connect(file);
        opened.push(db);
        try (Statement sql = db.createStatement()) {
            sql.execute("PRAGMA journal_mode = wal");
            sql.execute("PRAGMA synchronous = full");
        }
        return email -> insert(db, email);
    }

    private static long insert(Connection db, String email) throws SQLException {
        try (PreparedStatement insert = db.prepareStatement(INSERT)) {
            insert.setString(1, email);
            return insert.executeLargeUpdate();
        }
    }

    private Writer replicated(Path file, Path folder) throws IOException, InterruptedException {
        return new DiskReplicas<>(engine, folder, id -> new Users(Files.copy(file, folder.resolve(id + ".db"))), opened)
                ::submit;
    }

    private static final class Users extends TransactionalStateMachine<String, Long, Connection> {

        Users(Path file) throws IOException {
            super(SqliteStore.open(file), Codec.STRING, Codec.LONG);
        }

        @Override
        protected Long execute(Connection db, String email) throws SQLException {
            return insert(db, email);
        }
    }

    @Benchmark
    public void insert() throws SQLException {
        Objects.requireNonNull(writer).insert(DiskReplicas.newEmail());
    }

    @TearDown
    public void close() {
        OpenParts.closeAll(List.copyOf(opened));
    }
}
