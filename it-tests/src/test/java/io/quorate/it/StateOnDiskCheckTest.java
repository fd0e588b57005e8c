package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.TransactionalStateMachine;
import io.quorate.store.rocksdb.KeyValues;
import io.quorate.store.sqlite.Migrations;
import io.quorate.store.sqlite.SqliteStore;
import io.quorate.testkit.submit.StateMachineCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@link StateMachineCheck} runs states on disk. */
@Tag("slow")
class StateOnDiskCheckTest {

    private static String letter(Random random) {
        return String.valueOf("abc!".charAt(random.nextInt(4)));
    }

    private static final class WithClock extends DiskLetters.InSqlite {

        WithClock(Path folder) throws IOException {
            super(folder);
        }

        @Override
        protected String execute(Connection db, String letter) throws SQLException {
            groupContext().setTimer(letter, Duration.ofMinutes(1));
            db.createStatement().execute("CREATE TABLE IF NOT EXISTS times (at DEFAULT CURRENT_TIMESTAMP)");
            db.createStatement().execute("INSERT INTO times DEFAULT VALUES");
            return super.execute(db, letter);
        }

        @Override
        protected void onGroupTimer(Connection db, String name) throws SQLException {
            db.createStatement().execute("UPDATE times SET at = datetime('now')");
        }
    }

    @Test
    void sqlWithTheClockTimersAndRejectionsPasses() {
        assertThatCode(() -> StateMachineCheck.onDisk(WithClock::new, StateOnDiskCheckTest::letter)
                        .check(1, 2))
                .doesNotThrowAnyException();
    }

    @Test
    void aClockInJavaIsFoundByTheStoresData() {
        StateMachineCheck.Opener<DiskLetters.InRocks> withClock = folder -> new DiskLetters.InRocks(folder) {
            @Override
            protected String execute(KeyValues data, String letter) {
                data.put(Bytes.EMPTY, Bytes.utf8(Instant.now().toString()));
                return letter;
            }
        };

        assertThatThrownBy(() -> StateMachineCheck.onDisk(withClock, StateOnDiskCheckTest::letter)
                        .check())
                .hasMessageContainingAll("the store has other data", "has read a clock");
    }

    @Test
    void commandsMeetTheTablesOfTheMigrations(@TempDir Path files) throws IOException {
        Files.writeString(files.resolve("V1__times.sql"), "CREATE TABLE times (at);");
        class Migrated extends TransactionalStateMachine<String, String, Connection> {
            Migrated(Path folder) throws IOException {
                super(SqliteStore.open(folder.resolve("times.db"), Migrations.in(files)), Codec.STRING, Codec.STRING);
            }

            @Override
            protected String execute(Connection db, String letter) throws SQLException {
                db.createStatement().execute("INSERT INTO times VALUES (" + System.currentTimeMillis() + ")");
                return letter;
            }
        }

        assertThatThrownBy(() -> StateMachineCheck.onDisk(Migrated::new, StateOnDiskCheckTest::letter)
                        .check(1, 1))
                .hasMessageContainingAll("the store has other data", "has read a clock");
    }

    private static final class WithField extends DiskLetters.InSqlite {

        private int count;

        WithField(Path folder) throws IOException {
            super(folder);
        }

        @Override
        protected String execute(Connection db, String letter) {
            return Integer.toString(++count);
        }
    }

    @Test
    void aFieldThatACrashLosesIsFound() {
        assertThatThrownBy(() -> StateMachineCheck.onDisk(WithField::new, StateOnDiskCheckTest::letter)
                        .check())
                .hasMessageContaining("not deterministic");
    }
}
