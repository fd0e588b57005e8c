package io.quorate.testgroup;

import static io.quorate.testgroup.Stages.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Codec;
import io.quorate.api.NodeId;
import io.quorate.api.TransactionalStateMachine;
import io.quorate.store.sqlite.SqliteStore;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

@Timeout(120)
class DiskTest {

    @RegisterExtension
    final TestGroup<String, Long, Names> names = TestGroup.onDisk(Names::new).engine("raft");

    /** Keeps each name for a minute. */
    static final class Names extends TransactionalStateMachine<String, Long, Connection> {
        final long startPosition = lastApplied();

        Names(Path folder) throws IOException {
            super(SqliteStore.open(folder.resolve("names.db")), Codec.STRING, Codec.LONG);
        }

        @Override
        protected Long execute(Connection db, String name) throws SQLException {
            groupContext().setTimer(name, Duration.ofMinutes(1));
            update(db, "CREATE TABLE IF NOT EXISTS names (name TEXT)");
            update(db, "INSERT INTO names VALUES ('" + name + "')");
            return count(db);
        }

        @Override
        protected void onGroupTimer(Connection db, String name) throws SQLException {
            update(db, "DELETE FROM names WHERE name = '" + name + "'");
        }

        private static void update(Connection db, String sql) throws SQLException {
            try (Statement statement = db.createStatement()) {
                statement.executeUpdate(sql);
            }
        }

        private static long count(Connection db) throws SQLException {
            try (Statement statement = db.createStatement();
                    ResultSet rows = statement.executeQuery("SELECT count(*) FROM names")) {
                rows.next();
                return rows.getLong(1);
            }
        }

        long count() {
            return query(Names::count);
        }
    }

    @Test
    void aDatabaseKeepsItsRowsAndTimersOverARestart() {
        join(names.client().submit("ada"));
        names.advance(Duration.ofSeconds(30));
        join(names.client().submit("bob"));
        NodeId node = names.leader();
        Names before = names.read(state -> state);

        names.snapshot(node);
        names.restart(node);
        names.advance(Duration.ofSeconds(30));

        assertThatThrownBy(before::count).hasMessageContaining("closed");
        assertThat(names.<Long>read(node, state -> state.startPosition)).isPositive();
        assertThat(names.<Long>read(node, state -> state.count())).isEqualTo(1);
    }
}
