package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.CommandFailedException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a group does with SQL that SQLite reports like trouble of the machine. */
@Timeout(180)
class FailingSqlTest {

    /** The index lacks the first post, and still has the second, which was replaced. */
    private static final String SCHEMA = """
            batch CREATE TABLE posts (id INTEGER PRIMARY KEY AUTOINCREMENT, body UNIQUE)
            batch INSERT INTO posts VALUES (1, 'old')
            batch CREATE VIRTUAL TABLE search USING fts5 (body, content = 'posts', content_rowid = 'id')
            batch CREATE TRIGGER added AFTER INSERT ON posts BEGIN INSERT INTO search (rowid, body) VALUES (new.id, new.body); END
            batch CREATE TRIGGER deleted AFTER DELETE ON posts BEGIN INSERT INTO search (search, rowid, body) VALUES ('delete', old.id, old.body); END
            """;

    @TempDir
    private Path folder;

    /** Each line of a command is a letter, or SQL behind the way to run it. */
    private static final class WithSql extends DiskLetters.InSqlite {

        WithSql(Path folder) throws IOException {
            super(folder);
        }

        @Override
        protected String execute(Connection db, String command) throws SQLException {
            for (String line : command.lines().toList()) {
                Statement statement = db.createStatement();
                if (line.startsWith("batch ")) {
                    statement.addBatch(line.substring("batch ".length()));
                    statement.executeBatch();
                } else if (line.startsWith("query ")) {
                    statement.executeQuery(line.substring("query ".length())).close();
                } else {
                    append(db, line);
                }
            }
            return "";
        }
    }

    private static void assertRejected(DiskGroup group, String sql, String cause) {
        assertThatThrownBy(() -> group.submit(2, "x\n" + sql))
                .hasStackTraceContaining("CommandFailedException")
                .hasMessageContaining(cause);
    }

    @ParameterizedTest
    @CsvSource({"raft, false", "paxos, true"})
    void itIsRejectedAndUndoneAtAllReplicas(String engine, boolean isOnNodes) throws IOException {
        try (DiskGroup group = new DiskGroup(folder, engine, isOnNodes, WithSql::new)) {
            group.start(1, 2, 3);
            group.submit(1, SCHEMA + "a");

            assertRejected(group, "query UPDATE letters SET letter = 'y'", "ResultSet");
            assertRejected(group, "batch DELETE FROM posts", "SQLITE_CORRUPT_VTAB");
            group.submit(1, "batch INSERT INTO posts VALUES (2, 'new')");
            group.submit(1, "batch INSERT OR REPLACE INTO posts VALUES (3, 'new')");
            assertRejected(group, "query SELECT body FROM search('new')", "SQLITE_CORRUPT_VTAB");
            assertRejected(group, "query SELECT padl('a', 3000000000)", "SQLITE_NOMEM");
            assertRejected(
                    group,
                    "batch INSERT OR IGNORE INTO posts VALUES (9223372036854775807, 'old'), (NULL, 'next')",
                    "SQLITE_FULL");

            group.submit(3, "b");
            assertThat(group.texts()).containsExactly("ab", "ab", "ab");
        }
    }

    @Test
    void aDamagedFileStopsASoleReplicaAndRejectsNothing() throws Exception {
        try (DiskGroup group = new DiskGroup(folder, "raft", false, WithSql::new)) {
            group.start(1, group.members.subList(0, 1));
            group.submit(1, SCHEMA + "a");
            group.stop(1);
            Path file = group.database(1).resolve("letters.db");
            long offset;
            try (Connection db = DriverManager.getConnection("jdbc:sqlite:" + file);
                    Statement sql = db.createStatement()) {
                offset = sql.executeQuery(
                                "SELECT (rootpage - 1) * page_size FROM sqlite_master, pragma_page_size WHERE name = 'letters'")
                        .getLong(1);
            }
            try (RandomAccessFile pages = new RandomAccessFile(file.toFile(), "rw")) {
                pages.seek(offset);
                pages.write(new byte[100]);
            }
            group.start(1, group.members.subList(0, 1));

            assertThatThrownBy(() -> group.submit(1, "b")).cause().isNotInstanceOf(CommandFailedException.class);

            assertThatThrownBy(group.replica(1)::awaitStop).hasMessageContaining("SQLITE_CORRUPT");
        }
    }
}
