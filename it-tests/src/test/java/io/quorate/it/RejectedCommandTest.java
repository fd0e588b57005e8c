package io.quorate.it;

import static io.quorate.it.NodeCluster.join;
import static io.quorate.it.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a command that throws does to a state on disk. */
@Timeout(180)
class RejectedCommandTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"SQLITE, raft, true", "ROCKSDB, paxos, false"})
    void itIsUndoneButUsesUpItsKey(DiskLetters kind, String engine, boolean isOnNodes) throws IOException {
        try (DiskGroup group = new DiskGroup(folder, engine, isOnNodes, kind::open)) {
            group.start(1, 2, 3);
            group.submit(1, "a");

            assertThatThrownBy(() -> join(group.submit(2, "key", "!")))
                    .hasStackTraceContaining("CommandFailedException")
                    .hasMessageContaining("no letter");

            group.stop(1, 2, 3);
            group.start(1, 2, 3);
            assertThatThrownBy(() -> join(group.submit(3, "key", "b"))).hasMessageContaining("key");
            group.submit(3, "c");
            assertThat(group.texts()).containsExactly("ac", "ac", "ac");
        }
    }

    /** Each command sets a timer, which appends its name in upper case. */
    private static final class WithTimers extends DiskLetters.InSqlite {

        WithTimers(Path folder) throws IOException {
            super(folder);
        }

        @Override
        protected String execute(Connection db, String letter) throws SQLException {
            groupContext().setTimer(letter, letter.equals("a") ? Duration.ofSeconds(1) : Duration.ZERO);
            if (letter.endsWith("!")) {
                groupContext().cancelTimer("a");
            }
            return super.execute(db, letter);
        }

        @Override
        protected void onGroupTimer(Connection db, String name) throws SQLException {
            append(db, name.toUpperCase(Locale.ROOT));
            if (name.equals("f")) {
                groupContext().setTimer("g", Duration.ZERO);
                throw new SQLException("the timer fails");
            }
        }
    }

    @Test
    void itsTimersAreUndoneAndSoIsATimerThatThrows() throws IOException {
        try (DiskGroup group = new DiskGroup(folder, "raft", false, WithTimers::new)) {
            group.start(1, group.members.subList(0, 1));
            group.submit(1, "first", "a");
            group.submit(1, "second", "b!");
            join(group.submit(1, "third", "f"));

            await(() -> group.textAt(1).contains("A"));

            assertThat(group.textAt(1)).isIn("afA", "aAf");
        }
    }

    @Test
    void underTheReleasedInterfaceItStopsAllUntilTheCodeIsFixed() throws IOException {
        try (DiskGroup group = new DiskGroup(folder, "raft", false, PlainLetters::new)) {
            group.start(1, 2, 3);
            group.submit(1, "a");

            group.submit(1, "key", "!");

            await(() -> Stream.of(1, 2, 3)
                            .filter(id -> group.replica(id).failure().isPresent())
                            .count()
                    >= 2);
            assertThat(Stream.of(1, 2, 3).flatMap(id -> group.replica(id).failure().stream()))
                    .allSatisfy(why ->
                            assertThat(why.message()).contains("no letter", "no command is lost", "change execute"));
            group.stop(1, 2, 3);
            group.use(database -> new PlainLetters(database) {
                @Override
                public synchronized Bytes execute(Decision decision) {
                    return decision.command().toUtf8().equals("!") ? Bytes.utf8("refused") : super.execute(decision);
                }
            });
            group.start(1, 2, 3);
            assertThat(join(group.submit(2, "key", "!"))).isEqualTo("refused");
            assertThat(group.submit(2, "b")).isEqualTo("ab");
        }
    }
}
