package io.quorate.store.sqlite;

import io.quorate.api.Bytes;
import io.quorate.api.StateSnapshot;
import io.quorate.api.TransactionalStore;
import io.quorate.api.internal.Shortage;
import io.quorate.support.OpenParts;
import io.quorate.support.library.Library;
import io.quorate.support.library.LibraryCheck;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongFunction;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteJDBCLoader;

/**
 * An SQLite database as the store of a {@link io.quorate.api.TransactionalStateMachine}. It may be one that the
 * application has used so far. The store switches it to WAL mode, and adds tables whose names begin with
 * {@code quorate_}. Nothing else may write to it; other programs may read.
 *
 * <p>Commands and queries get a JDBC connection, whose statements are closed when they return. Foreign keys are
 * enforced, and deferred ones at the end of each command. In a command, {@code CURRENT_TIMESTAMP} and {@code 'now'} are
 * the group's time. What would differ between replicas fails with an {@link SQLException}: {@code random()}, local
 * time, temporary tables, {@code ATTACH}, most pragmas, and the SQL that controls transactions. The connection's
 * {@code commit} and {@code rollback} work within the command.
 *
 * <p>A query fails after one minute, unless a statement's {@code setQueryTimeout} allows more. Another thread may
 * {@code cancel} its statement.
 */
public final class SqliteStore implements TransactionalStore<Connection> {

    /** Prepares each connection that the store opens, in the same way on all replicas. */
    @FunctionalInterface
    public interface Setup {

        /**
         * Registers the application's functions and collations, or sets pragmas such as {@code cache_size} and
         * {@code foreign_keys}. It cannot change the database. The store also tries it once on a database in memory.
         */
        void prepare(Connection connection) throws SQLException;
    }

    private final DatabaseFile file;
    private final Readers readers;
    private final Diagnosis diagnosis;
    private final RunningQueries queries;
    private final Housekeeping housekeeping;
    private final Migrations migrations;
    private final ThreadConnections connections = new ThreadConnections();
    private Writer writer;
    private volatile Rules rules;
    private volatile Upgrades upgrades = Upgrades.NONE;
    private volatile CompletableFuture<Void> migrated = new CompletableFuture<>();
    private volatile long position;

    /** Why the files cannot be trusted until they are opened again; null while they can. */
    private volatile @Nullable IOException failure;

    /** Why the batch cannot go on until {@link #rollBack}; null while it can. */
    private @Nullable IOException batchFailure;

    /** What the upgrade of the open batch has thrown; null if nothing. */
    private @Nullable SQLException upgradeRejection;

    /** Whether the last upgrade is a file of this code. The log may have one that was corrected. */
    private boolean isOwnMigration;

    private SqliteStore(DatabaseFile file, Migrations migrations, Duration queryTimeMax) throws SQLException {
        this.file = file;
        this.writer = Writer.open(file);
        this.readers = new Readers(file);
        this.diagnosis = new Diagnosis(file);
        this.queries = new RunningQueries(queryTimeMax);
        this.housekeeping = new Housekeeping(file, readers, queries);
        this.migrations = migrations;
        this.position = writer.position();
        this.rules = writer.rules();
    }

    /**
     * Opens a database, and creates it if the file is missing. Temporary copies go into a folder beside it, whose name
     * ends with {@code -quorate}.
     *
     * @throws IOException if it is no SQLite database, is a mount of its own, or another store has it open
     */
    public static SqliteStore open(Path file) throws IOException {
        return open(file, connection -> {});
    }

    /** As {@link #open(Path)}, with the application's own setup of connections. */
    public static SqliteStore open(Path file, Setup setup) throws IOException {
        return open(file, setup, Migrations.NONE);
    }

    /**
     * As {@link #open(Path)}, with the migrations of the schema. They run once the group has begun.
     *
     * @throws IOException also if the files do not fit the migrations that the database has had
     */
    public static SqliteStore open(Path file, Migrations migrations) throws IOException {
        return open(file, connection -> {}, migrations);
    }

    /** As {@link #open(Path, Migrations)}, with the application's own setup of connections. */
    public static SqliteStore open(Path file, Setup setup, Migrations migrations) throws IOException {
        return open(file, setup, migrations, RunningQueries.TIME_MAX);
    }

    static SqliteStore open(Path file, Setup setup, Migrations migrations, Duration queryTimeMax) throws IOException {
        LibraryCheck.of("the store on SQLite", SqliteStore.class)
                .needs(Library.SQLITE, () -> DatabaseCopy.requireDriver())
                .enforce();
        loadNativeLibrary();
        DatabaseFile locked = DatabaseFile.lock(file, setup);
        SqliteStore store = null;
        try {
            locked.trySetup();
            store = new SqliteStore(locked, migrations, queryTimeMax);
            store.start();
            return store;
        } catch (SQLException | RuntimeException e) {
            OpenParts.closeAll(store == null ? locked : store);
            throw locked.failure("cannot be opened", e);
        }
    }

    private static void loadNativeLibrary() throws IOException {
        try {
            SQLiteJDBCLoader.initialize();
        } catch (Exception | LinkageError e) {
            throw new IOException(
                    "SQLite's native library cannot be loaded from the temporary folder "
                            + System.getProperty("org.sqlite.tmpdir", System.getProperty("java.io.tmpdir"))
                            + ". It must be writable, and allow programs (no noexec); name another with -Dorg.sqlite.tmpdir=FOLDER",
                    e);
        }
    }

    private void start() throws SQLException {
        readers.<Boolean, SQLException>read(connection -> {
            migrations.requireFit(connection);
            return true;
        });
        findUpgrades();
        housekeeping.atStart(writer.pages());
    }

    private void findUpgrades() throws SQLException {
        List<Upgrade> pending = readers.read(connection -> Upgrade.pending(connection, migrations));
        rules = writer.rules();
        upgrades = new Upgrades(
                Upgrade.idOf(migrations), pending.stream().map(Upgrade::encode).toList());
        if (pending.stream().noneMatch(Upgrade.Migrate.class::isInstance)) {
            migrated.complete(null);
            // It may have failed for an earlier attempt.
            migrated = CompletableFuture.completedFuture(null);
        }
    }

    /**
     * Completes when this replica's database has had all its migrations. That needs a running group whose members have
     * the same files, so wait for it only when a group begins, and not in a rolling upgrade. It fails with the
     * {@link SQLException} of a migration that SQLite rejects. Wait with a timeout, since a migration may also be too
     * large for the log.
     */
    public CompletionStage<Void> migrated() {
        CompletableFuture<Void> last = migrated;
        // On another thread, since the replica's own would wait for whatever depends on it.
        return (last.isDone() ? last : last.whenCompleteAsync((done, failed) -> {})).minimalCompletionStage();
    }

    /**
     * For code that gets its connections by itself, such as a repository or a {@code SessionFactory}. It has the
     * connection of the command or query that the calling thread runs, and closing that does nothing. Elsewhere,
     * {@code getConnection} throws.
     */
    public DataSource dataSource() {
        return connections;
    }

    @Override
    public Upgrades upgrades() {
        return upgrades;
    }

    @Override
    public void upgrade(Bytes upgrade) throws IOException, SQLException {
        Upgrade decoded = Upgrade.decode(upgrade);
        isOwnMigration =
                decoded instanceof Upgrade.Migrate order && migrations.files().contains(order.file());
        try {
            intactWriter().upgrade(decoded);
        } catch (SQLException e) {
            upgradeRejection = e;
            throw e;
        }
    }

    @Override
    public long position() {
        return position;
    }

    @Override
    public Optional<Path> location() {
        return Optional.of(file.path());
    }

    @Override
    public Map<Bytes, Bytes> sessionRows() throws IOException {
        try {
            return readers.read(OwnTables::sessionRows);
        } catch (SQLException e) {
            throw file.failure("cannot be read", e);
        }
    }

    @Override
    public Connection beginCommand(InstantSource time) throws IOException {
        try {
            Connection connection = intactWriter().beginCommand(time);
            connections.replace(connection);
            return connection;
        } catch (SQLException e) {
            throw failBatch(e, this::hasFailed);
        }
    }

    @Override
    public void endCommand() throws IOException, SQLException {
        connections.replace(null);
        Optional<SQLException> rejection;
        try {
            rejection = intactWriter().endCommand();
        } catch (SQLException e) {
            throw failBatch(e, UncertainFailure::new);
        }
        if (rejection.isPresent()) {
            upgradeRejection = writer.isUpgrading() ? rejection.get() : null;
            throw rejection.get();
        }
    }

    @Override
    public boolean undoCommand() throws IOException {
        connections.replace(null);
        try {
            return intactWriter().undoCommand();
        } catch (SQLException e) {
            throw failBatch(e, UncertainFailure::new);
        }
    }

    @Override
    public void rollBack() throws IOException {
        connections.replace(null);
        requireIntactFiles();
        // A new connection has no statement that was cut off, and no cache of a virtual table.
        // It opens first, since SQLite deletes the log's files with the last connection, and a
        // full disk would not take them again.
        Writer former = writer;
        try {
            former.abandon();
        } catch (SQLException e) {
            throw fail(e);
        }
        reopen();
        position = writer.position();
        batchFailure = null;
        upgradeRejection = null;
        try {
            former.close();
        } catch (SQLException e) {
            // It is in no transaction, and nothing uses it again.
        }
    }

    @Override
    public void commit(long next, Map<Bytes, Optional<Bytes>> sessionRows) throws IOException {
        boolean isUpgrade = writer.isUpgrading();
        try {
            intactWriter().commit(next, sessionRows);
            position = next;
        } catch (SQLException e) {
            throw failBatch(e, this::hasFailed);
        }
        try {
            if (isUpgrade) {
                onUpgraded();
            }
            housekeeping.afterCommit(writer.pages());
        } catch (SQLException e) {
            // The next call reports it, since this one has committed and must not be tried again.
            failure = hasFailed(e);
        }
    }

    private void onUpgraded() throws SQLException {
        SQLException rejection = upgradeRejection;
        upgradeRejection = null;
        if (rejection != null && isOwnMigration) {
            migrated.completeExceptionally(rejection);
        }
        findUpgrades();
    }

    private Writer intactWriter() throws IOException {
        requireIntactFiles();
        if (batchFailure != null) {
            throw batchFailure;
        }
        return writer;
    }

    private void requireIntactFiles() throws IOException {
        IOException earlier = failure;
        if (earlier != null) {
            throw new IOException(earlier.getMessage(), earlier);
        }
    }

    /** @param otherwise makes the result for a failure that need not be this machine's */
    private IOException failBatch(SQLException thrown, Function<Throwable, IOException> otherwise) {
        Throwable cause = thrown instanceof GuardedConnection.Failure noted ? noted.original : thrown;
        Optional<IOException> trouble = diagnosis.troubleBehind(cause, writer);
        if (trouble.isPresent() && Shortage.of(trouble.get()).isEmpty()) {
            failure = trouble.get();
        }
        batchFailure = trouble.orElseGet(() -> otherwise.apply(cause));
        return batchFailure;
    }

    private IOException hasFailed(Throwable cause) {
        return file.failure("has failed", cause);
    }

    private IOException fail(Exception cause) {
        IOException first = hasFailed(cause);
        failure = first;
        return first;
    }

    @Override
    public <V extends @Nullable Object> V query(Query<Connection, V> query) throws Exception {
        return read(connection -> query);
    }

    @Override
    public <V> Optional<V> queryWithPosition(LongFunction<Query<Connection, V>> query) throws Exception {
        return Optional.of(read(connection -> query.apply(OwnTables.position(connection))));
    }

    /** @param query creates the query within its transaction */
    private <V extends @Nullable Object> V read(Readers.Read<Query<Connection, V>, SQLException> query)
            throws Exception {
        return readers.<V, Exception>read(connection -> {
            RunningQueries.Query running = queries.begin(connection, rules.zone());
            Connection outer = connections.replace(running.guarded().connection());
            V result;
            try (running) {
                result = query.run(connection).run(running.guarded().connection());
            } catch (Exception e) {
                requireNoDamage(running.guarded().failure().orElse(e));
                throw e;
            } finally {
                connections.replace(outer);
            }
            requireNoDamage(running.guarded().failure().orElse(null));
            return result;
        });
    }

    private void requireNoDamage(@Nullable Throwable thrown) throws Damaged {
        if (thrown != null && diagnosis.isDamage(thrown)) {
            Damaged damaged =
                    new Damaged("the database " + file.path() + " is damaged: " + thrown.getMessage(), thrown);
            failure = damaged;
            throw damaged;
        }
    }

    @Override
    public StateSnapshot snapshot() throws IOException {
        return capture((connection, out) -> {
            sync();
            DatabaseCopy.write(file, connection, out);
        });
    }

    private void sync() throws IOException {
        requireIntactFiles();
        Optional<IOException> failed = file.syncLog();
        if (failed.isPresent()) {
            throw fail(failed.get());
        }
    }

    @Override
    public StateSnapshot canonicalForm() throws IOException {
        Map<String, String> checksums = new HashMap<>();
        return new WithChecksums(
                capture((connection, out) -> checksums.putAll(CanonicalForm.write(connection, out))), checksums);
    }

    private record WithChecksums(StateSnapshot form, Map<String, String> checksums) implements Tables {

        @Override
        public long position() {
            return form.position();
        }

        @Override
        public void writeTo(OutputStream out) throws IOException {
            form.writeTo(out);
        }

        @Override
        public void close() {
            form.close();
        }
    }

    private StateSnapshot capture(Readers.Export export) throws IOException {
        try {
            return readers.capture(export);
        } catch (SQLException e) {
            throw file.failure("cannot be read", e);
        }
    }

    @Override
    public void restore(long restored, InputStream in) throws IOException {
        intactWriter();
        try (DatabaseCopy copy = DatabaseCopy.read(file, restored, in)) {
            readers.withoutConnections(() -> {
                replaceWith(copy.path());
                position = restored;
            });
            findUpgrades();
        } catch (SQLException e) {
            throw file.failure("cannot be replaced by a snapshot", e);
        }
    }

    private void replaceWith(Path copy) throws IOException, SQLException {
        boolean isOriginal = position == 0 && writer.hasTables();
        writer.close();
        try {
            file.leaveWalMode();
        } catch (SQLException e) {
            reopen();
            throw e;
        }
        try {
            if (isOriginal) {
                file.setAside();
            }
            file.replaceWith(copy);
        } catch (IOException e) {
            throw fail(e);
        }
        reopen();
    }

    private void reopen() throws IOException {
        try {
            writer = Writer.open(file);
        } catch (SQLException e) {
            throw fail(e);
        }
    }

    @Override
    public void close() {
        migrated.completeExceptionally(new SQLException("the store is closed"));
        OpenParts.closeAll(readers, writer, file);
    }
}
