package io.quorate.microbench;

import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.TransactionalStateMachine;
import io.quorate.api.TransactionalStore;
import io.quorate.store.rocksdb.KeyValues;
import io.quorate.store.rocksdb.RocksStore;
import io.quorate.store.sqlite.Migrations;
import io.quorate.store.sqlite.SqliteStore;
import io.quorate.support.OpenParts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Group;
import org.openjdk.jmh.annotations.GroupThreads;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Three replicas on either store, which begin empty. A write adds 200 bytes under a random key, and a query reads the
 * ten entries after a random key.
 */
@State(Scope.Benchmark)
@OutputTimeUnit(TimeUnit.SECONDS)
@Fork(value = 1, jvmArgsAppend = "-Xmx256m")
@Warmup(iterations = 4, time = 10)
@Measurement(iterations = 4, time = 10)
public class StoreBench {

    private static final int VALUE_BYTES = 200;
    private static final int ENTRIES_READ = 10;

    @Param({"sqlite", "rocksdb"})
    private String store = "sqlite";

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private @Nullable DiskReplicas<Users<?>> replicas;

    private abstract static class Users<T> extends TransactionalStateMachine<String, Long, T> {

        Users(TransactionalStore<T> store) {
            super(store, Codec.STRING, Codec.LONG);
        }

        /** The size of the values that follow a key. */
        abstract long bytesAfter(String email);
    }

    private static final class InSqlite extends Users<Connection> {

        InSqlite(Path file, Migrations schema) throws IOException {
            super(SqliteStore.open(file, schema));
        }

        @Override
        protected Long execute(Connection db, String email) throws SQLException {
            PreparedStatement insert = db.prepareStatement("INSERT INTO users VALUES (?, zeroblob(?))");
            insert.setString(1, email);
            insert.setInt(2, VALUE_BYTES);
            return insert.executeLargeUpdate();
        }

        @Override
        long bytesAfter(String email) {
            return query(db -> {
                PreparedStatement select =
                        db.prepareStatement("SELECT profile FROM users WHERE email > ? ORDER BY email LIMIT ?");
                select.setString(1, email);
                select.setInt(2, ENTRIES_READ);
                long bytes = 0;
                for (ResultSet rows = select.executeQuery(); rows.next(); ) {
                    bytes += rows.getBytes(1).length;
                }
                return bytes;
            });
        }
    }

    private static final class InRocks extends Users<KeyValues> {

        InRocks(Path folder) throws IOException {
            super(RocksStore.open(folder));
        }

        @Override
        protected Long execute(KeyValues data, String email) {
            data.put(Bytes.utf8(email), Bytes.wrap(new byte[VALUE_BYTES]));
            return 1L;
        }

        @Override
        long bytesAfter(String email) {
            return query(data -> data.range(Bytes.utf8(email), Optional.empty())
                    .limit(ENTRIES_READ)
                    .mapToLong(entry -> entry.value().size())
                    .sum());
        }
    }

    @Setup
    public void open() throws IOException, InterruptedException {
        Path folder = TemporaryFolder.create();
        opened.push(() -> TemporaryFolder.remove(folder));
        Files.writeString(folder.resolve("V1__users.sql"), "CREATE TABLE users (email TEXT UNIQUE, profile BLOB)");
        Migrations schema = Migrations.in(folder);
        replicas = new DiskReplicas<>(
                "raft",
                folder,
                id -> store.equals("sqlite")
                        ? new InSqlite(folder.resolve(id + ".db"), schema)
                        : new InRocks(folder.resolve("store-" + id)),
                opened);
    }

    @Benchmark
    public void writeAlone() {
        write();
    }

    @Benchmark
    @Group("together")
    public void write() {
        Objects.requireNonNull(replicas).submit(DiskReplicas.newEmail());
    }

    @Benchmark
    @Group("together")
    @GroupThreads(4)
    public long query() {
        return Objects.requireNonNull(replicas).read(users -> users.bytesAfter(DiskReplicas.newEmail()));
    }

    @TearDown
    public void close() {
        OpenParts.closeAll(List.copyOf(opened));
    }
}
