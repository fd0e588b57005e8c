package io.quorate.store.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MigrationsTest {

    private static final String SHOP = """
            CREATE TABLE customers (id INTEGER PRIMARY KEY, name);
            CREATE TABLE orders (customer REFERENCES customers ON DELETE CASCADE);
            INSERT INTO customers VALUES (1, 'a'), (2, 'b');
            INSERT INTO orders VALUES (1), (1), (2);
            """;

    private static final String HISTORY =
            "SELECT group_concat(coalesce(version, description), ' ') FROM flyway_schema_history";

    @TempDir
    private Path folder;

    private Path files() throws IOException {
        return Files.createDirectories(folder.resolve("migrations"));
    }

    private void write(String name, String sql) throws IOException {
        Files.writeString(files().resolve(name), sql);
    }

    private SqliteStore open() throws IOException {
        return SqliteStore.open(folder.resolve("a.db"), Migrations.in(files()));
    }

    @Test
    void eachRunsOnceInTheOrderOfItsVersion() throws Exception {
        write("V10__last.sql", "INSERT INTO t VALUES ('10')");
        write("V1_1__second.sql", "\uFEFF-- é\r\nINSERT INTO t VALUES ('1.1;');\r\n");
        write("V1__first.sql", "CREATE TABLE t (x); CREATE TRIGGER g AFTER DELETE ON t BEGIN SELECT 1; END;");
        write("V2.sql", "INSERT INTO t VALUES ('2')");
        write("R__the_view.sql", "DROP VIEW IF EXISTS v; CREATE VIEW v AS SELECT 1");
        SqliteStore store = open();
        try (Script script = new Script(store)) {
            CompletableFuture<Void> migrated = store.migrated().toCompletableFuture();
            List<Bytes> pending = store.upgrades().pending();
            assertThat(script.call(db -> Migrations.hasRun(db, "2"))).isEqualTo("false");
            assertThat(migrated).isNotDone();

            assertThat(script.upgrade()).isEmpty();
            assertThat(pending.stream().map(script::upgrade)).containsOnly("");

            migrated.get();
            assertThat(store.migrated().toCompletableFuture()).isCompleted();
            assertThat(script.ask("SELECT group_concat(x, ' ') FROM t")).isEqualTo("1.1; 2 10");
            assertThat(script.call(db -> Migrations.hasRun(db, "2.0"))).isEqualTo("true");
        }
        write("V1_1__second.sql", "-- é\nINSERT INTO t VALUES ('1.1;');");
        write("R__the_view.sql", "DROP VIEW v; CREATE VIEW v AS SELECT 2");
        try (Script script = Script.upgraded(open())) {
            assertThat(script.ask(HISTORY)).isEqualTo("1 1.1 2 10 the view the view");
            assertThat(script.ask("SELECT * FROM v")).isEqualTo("2");
        }
    }

    @Test
    void aTableIsRebuiltInTheUsualWayAndKeysHoldAfterwards() throws Exception {
        write("V1__shop.sql", SHOP);
        write("V2__rebuild.sql", """
                PRAGMA foreign_keys = OFF;
                BEGIN TRANSACTION;
                CREATE TABLE fresh (id INTEGER PRIMARY KEY, name TEXT NOT NULL);
                INSERT INTO fresh SELECT * FROM customers;
                DROP TABLE customers;
                ALTER TABLE fresh RENAME TO customers;
                PRAGMA foreign_key_check;
                COMMIT;
                PRAGMA foreign_keys = ON;
                """);
        try (Script script = Script.upgraded(open())) {
            assertThat(script.ask("SELECT count(*) FROM orders")).isEqualTo("3");
            assertThat(script.run("DELETE FROM customers WHERE id = 1", "SELECT count(*) FROM orders"))
                    .isEqualTo("1");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "DELETE FROM customers WHERE id = 1|V2__bad.sql: it leaves rows of orders without their customers",
                "SELECT random()|V2__bad.sql, line 3: ",
                "INSERT OR ROLLBACK INTO customers VALUES (1, 2)|V2__bad.sql, line 3: ",
                "CREATE TEMP TABLE t (x)|temporary",
                "UPDATE customers SET name = '${env}'|the placeholder ${env}"
            })
    void aRejectedOneChangesNothingAndHoldsTheLaterOnesBack(String sql, String reason) throws Exception {
        write("V1__shop.sql", SHOP);
        write("V2__bad.sql", "CREATE TABLE half (x);\n\n" + sql);
        write("V3__later.sql", "CREATE TABLE later (x)");
        SqliteStore store = open();
        try (Script script = new Script(store)) {
            CompletableFuture<Void> migrated = store.migrated().toCompletableFuture();

            assertThat(script.upgrade()).contains(reason);

            assertThatThrownBy(migrated::get).hasMessageContaining(reason);
            assertThatThrownBy(store.migrated().toCompletableFuture()::get).hasMessageContaining(reason);
            assertThat(script.ask(HISTORY)).isEqualTo("1");
            assertThat(script.ask("SELECT count(*) FROM sqlite_master WHERE name IN ('half', 'later')"))
                    .isEqualTo("0");
            assertThat(script.run("INSERT INTO orders VALUES (9)")).contains("FOREIGN KEY");
        }
    }

    @Test
    void anExistingDatabaseNeedsItsBaseline() throws Exception {
        Path file = Script.plain(folder.resolve("a.db"), SHOP + "INSERT INTO orders VALUES (99)");
        write("V1__shop.sql", SHOP);
        write("V2__note.sql", "ALTER TABLE orders ADD COLUMN note");
        assertThatThrownBy(this::open).hasMessageContainingAll("a.db", "withBaseline");

        Migrations migrations = Migrations.in(files()).withBaseline("1");
        try (Script old = Script.upgraded(SqliteStore.open(file, migrations));
                Script empty = Script.upgraded(SqliteStore.open(folder.resolve("b.db"), migrations))) {
            assertThat(old.ask("SELECT count(*) || count(note) FROM orders")).isEqualTo("40");
            assertThat(empty.ask("SELECT count(*) || count(note) FROM orders")).isEqualTo("30");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "V2__b.sql, was changed after it has run",
        "V1.5__late.sql, but version 2 has",
        "V2.0__again.sql, are the same migration",
        "V3_typo.sql, is not named like"
    })
    void filesThatDoNotFitAreRefused(String name, String reason) throws Exception {
        write("V1__a.sql", "SELECT 1");
        write("V2__b.sql", "SELECT 2");
        Script.upgraded(open()).close();

        write(name, "SELECT 3");

        assertThatThrownBy(this::open).isInstanceOf(IOException.class).hasMessageContainingAll(name, reason);
    }

    @Test
    void theyAreFoundInAJarAndInAFolderOfTheClassPath() throws Exception {
        Path jar = folder.resolve("my app.jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            for (String name : List.of("migrations/", "migrations/more/V2__b.sql", "migrations-old/V9__c.sql")) {
                out.putNextEntry(new JarEntry(name));
            }
        }
        write("V1__a.sql", "");
        Thread thread = Thread.currentThread();
        ClassLoader original = thread.getContextClassLoader();
        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {jar.toUri().toURL(), folder.toUri().toURL()}, null)) {
            thread.setContextClassLoader(loader);

            assertThat(Migrations.onClassPath("/migrations/").files())
                    .extracting(Migration::version)
                    .containsExactly("1", "2");
            assertThatThrownBy(() -> Migrations.onClassPath("other"))
                    .hasMessageContaining("other on the class path has no migration");
        } finally {
            thread.setContextClassLoader(original);
        }
    }
}
