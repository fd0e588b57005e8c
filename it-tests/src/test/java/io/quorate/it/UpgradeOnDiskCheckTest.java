package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.TransactionalStateMachine;
import io.quorate.store.rocksdb.KeyValues;
import io.quorate.store.sqlite.Migrations;
import io.quorate.store.sqlite.SqliteStore;
import io.quorate.testkit.submit.StateMachineCheck;
import io.quorate.testkit.submit.StateMachineCheck.Opener;
import io.quorate.testkit.submit.UpgradeCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@link StateMachineCheck#upgradeOnDisk} upgrades real databases, with their migrations. */
@Tag("slow")
class UpgradeOnDiskCheckTest {

    private static final String CREATE = "CREATE TABLE visits (page); CREATE TABLE other (anything);";
    private static final String ADD_COLUMN = "ALTER TABLE visits ADD COLUMN size;";
    private static final String CLEAR = "clear";

    @TempDir
    Path files;

    private final List<Path> folders = new ArrayList<>();

    private class OldVisits extends TransactionalStateMachine<String, Long, Connection> {

        OldVisits(Path folder, String... migrations) throws IOException {
            super(SqliteStore.open(folder.resolve("visits.db"), migrationsOf(migrations)), Codec.STRING, Codec.LONG);
            folders.add(folder);
        }

        @Override
        protected Long execute(Connection db, String page) throws SQLException {
            if (page.equals(CLEAR)) {
                throw new IllegalArgumentException("an unknown command");
            }
            groupContext().setTimer(page, Duration.ofHours(1));
            return db.createStatement().executeLargeUpdate("INSERT INTO visits (page) VALUES ('" + page + "')");
        }

        @Override
        protected void onGroupTimer(Connection db, String page) throws SQLException {
            db.createStatement().execute("DELETE FROM visits WHERE page = '" + page + "'");
        }
    }

    private class NewVisits extends OldVisits {

        NewVisits(Path folder, String... migrations) throws IOException {
            super(folder, migrations);
        }

        @Override
        public int stateMachineVersion() {
            return 2;
        }

        @Override
        protected int versionRequiredBy(String page) {
            return page.equals(CLEAR) ? 2 : 0;
        }

        @Override
        protected Long execute(Connection db, String page) throws SQLException {
            if (page.equals(CLEAR)) {
                return db.createStatement().executeLargeUpdate("DELETE FROM visits WHERE size > 0");
            }
            long count = super.execute(db, page);
            if (Migrations.hasRun(db, "2")) {
                db.createStatement().execute("UPDATE visits SET size = length(page)");
            }
            return count;
        }
    }

    private Migrations migrationsOf(String... scripts) throws IOException {
        Path folder = Files.createTempDirectory(files, "migrations");
        for (int i = 0; i < scripts.length; i++) {
            Files.writeString(folder.resolve("V" + (i + 1) + "__step.sql"), scripts[i]);
        }
        return Migrations.in(folder);
    }

    private static String page(Random random) {
        return "page" + random.nextInt(10);
    }

    private UpgradeCheck<OldVisits, NewVisits> upgradeTo(Opener<NewVisits> newCode) {
        return StateMachineCheck.upgradeOnDisk(
                folder -> new OldVisits(folder, CREATE),
                newCode,
                UpgradeOnDiskCheckTest::page,
                random -> random.nextInt(8) == 0 ? CLEAR : page(random));
    }

    private static void assertFinds(UpgradeCheck<?, ?> check, String... parts) {
        assertThatThrownBy(() -> check.check(1, 1))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll(parts);
    }

    @Test
    void aChangeOfTheSchemaPassesAndLeavesNoFolder() {
        assertThatCode(() -> upgradeTo(folder -> new NewVisits(folder, CREATE, ADD_COLUMN))
                        .check(1, 1))
                .doesNotThrowAnyException();
        assertThat(folders).isNotEmpty().noneMatch(Files::exists);
    }

    @Test
    void otherRowsAreFoundWithTheirTable() {
        assertFinds(
                upgradeTo(folder -> new NewVisits(folder, CREATE, ADD_COLUMN) {
                    @Override
                    protected Long execute(Connection db, String page) throws SQLException {
                        db.createStatement().execute("INSERT INTO other VALUES (1)");
                        return super.execute(db, page);
                    }
                }),
                "after the command page",
                "in the tables [other]",
                "Migrations.hasRun");
    }

    @Test
    void aChangeAfterAMigrationNeedsAVersion() {
        Opener<NewVisits> sameVersion = folder -> new NewVisits(folder, CREATE, ADD_COLUMN) {
            @Override
            public int stateMachineVersion() {
                return 1;
            }
        };
        assertFinds(
                StateMachineCheck.upgradeOnDisk(
                        folder -> new OldVisits(folder, CREATE),
                        sameVersion,
                        UpgradeOnDiskCheckTest::page,
                        UpgradeOnDiskCheckTest::page),
                "rolled back after the migration",
                "Raise stateMachineVersion() to 2");
    }

    @Test
    void aMigrationThatFailsOnTheDataIsFound() {
        assertFinds(
                upgradeTo(folder -> new NewVisits(
                        folder,
                        CREATE,
                        "INSERT INTO other VALUES (1), (1); CREATE UNIQUE INDEX one ON other (anything);")),
                "V2__step.sql",
                "UNIQUE");
    }

    @Test
    void anEditedMigrationIsFound() {
        assertFinds(
                upgradeTo(folder -> new NewVisits(folder, CREATE + ADD_COLUMN)),
                "cannot open the database that the old code has left",
                "V1__step.sql");
    }

    @Test
    void aChangeOfTheDatabaseBesideTheLogIsFound() {
        Opener<NewVisits> altering = folder -> {
            try (Connection db = DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("visits.db"))) {
                if (db.getMetaData().getTables(null, null, "visits", null).next()) {
                    db.createStatement().execute("CREATE TABLE IF NOT EXISTS memos (text)");
                }
            }
            return new NewVisits(folder, CREATE);
        };
        assertFinds(upgradeTo(altering), "once it has opened the database", "only in a migration or a command");
    }

    @Test
    void anotherDatabaseIsFound() {
        assertFinds(
                upgradeTo(folder -> new NewVisits(Files.createDirectory(folder.resolve("elsewhere")), CREATE)),
                "does not find the database");
    }

    @Test
    void aViewIsRefused() {
        assertThatIllegalStateException()
                .isThrownBy(() -> upgradeTo(NewVisits::new).comparing(visits -> 1, visits -> 1));
    }

    @Test
    void otherDataInRocksDbAreFound() {
        Opener<DiskLetters.InRocks> withMark = folder -> new DiskLetters.InRocks(folder) {
            @Override
            protected String execute(KeyValues data, String letter) {
                data.put(Bytes.utf8("mark"), Bytes.EMPTY);
                return super.execute(data, letter);
            }
        };
        assertFinds(
                StateMachineCheck.upgradeOnDisk(DiskLetters.InRocks::new, withMark, _ -> "a", _ -> "a"),
                "after the command a, the new code has other data",
                "Raise stateMachineVersion() to 2");
    }
}
