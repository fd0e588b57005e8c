package io.quorate.it;

import static io.quorate.it.NodeCluster.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusException;
import io.quorate.api.Decision;
import io.quorate.api.StateMachine;
import io.quorate.api.internal.DurableFiles;
import io.quorate.runtime.restore.Backups;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A database belongs to one group. */
@Tag("slow")
@Timeout(180)
class DatabaseOwnerTest {

    @TempDir
    private Path folder;

    private static void copy(Path from, Path to) throws IOException {
        DurableFiles.deleteTree(to);
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }

    private static void assertRefused(DiskGroup group, DiskLetters kind, Path database, String text)
            throws IOException {
        copy(database, group.database(3));

        assertThatThrownBy(() -> group.start(3))
                .isInstanceOf(ConsensusException.class)
                .hasMessageContainingAll("node 3", "has the database of", "an empty one");

        try (StateMachine untouched = kind.open(group.database(3))) {
            assertThat(DiskLetters.textOf(untouched)).isEqualTo(text);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "SQLITE, raft, false",
        "SQLITE, paxos, true",
        "ROCKSDB, paxos, false",
        "ROCKSDB, raft, true",
        "PLAIN, raft, false",
        "PLAIN, paxos, false",
        "PLAIN, raft, true"
    })
    void anotherGroupsIsRefusedAndAnOlderOrEmptyOneCatchesUp(DiskLetters kind, String engine, boolean isOnNodes)
            throws IOException {
        DiskGroup staging = new DiskGroup(folder.resolve("staging"), engine, isOnNodes, kind::open);
        try (staging) {
            staging.start(1, 2, 3);
            staging.submit(3, "s");
            staging.textAt(3);
        }
        try (DiskGroup group = new DiskGroup(folder, engine, isOnNodes, kind::open)) {
            group.start(1, 2, 3);
            group.submit(3, "a");
            group.textAt(2);
            group.textAt(3);
            group.stop(2, 3);
            copy(group.database(2), folder.resolve("of a peer"));
            copy(group.database(3), folder.resolve("older"));
            group.start(2, 3);
            group.submit(3, "b");
            group.stop(3);

            assertRefused(group, kind, staging.database(3), "s");

            for (String own : List.of("older", "of a peer", "empty")) {
                copy(Files.createDirectories(folder.resolve(own)), group.database(3));
                group.start(3);
                assertThat(group.textAt(3)).isEqualTo("ab");
                group.stop(3);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"SQLITE, raft", "ROCKSDB, paxos", "PLAIN, paxos"})
    void aRestoredGroupRefusesTheDatabaseOfTheSavedOne(DiskLetters kind, String engine) throws IOException {
        Path backup = folder.resolve("backup");
        DiskGroup saved = new DiskGroup(folder.resolve("saved"), engine, false, kind::open);
        try (saved) {
            saved.start(1, 2, 3);
            saved.submit(3, "a");
            join(saved.replica(1).admin().backup(backup));
            saved.submit(3, "x");
            saved.textAt(3);
        }
        try (DiskGroup group = new DiskGroup(folder, engine, false, kind::open)) {
            Backups.restore(backup, group.log(1), group.log(2), group.log(3));
            // Alone, it loads the backup with the old mark, and commits nothing.
            group.start(3);
            group.stop(3);
            group.start(1, 2, 3);
            assertThat(group.submit(3, "b")).isEqualTo("ab");
            group.stop(3);

            assertRefused(group, kind, saved.database(3), "ax");
        }
    }

    @Test
    void aDatabaseWithoutAMarkIsRefusedWhereTheGroupsOwnHasOne() throws IOException {
        Path unmarked = folder.resolve("unmarked");
        try (PlainLetters letters = new PlainLetters(unmarked)) {
            letters.apply(List.of(new Decision(2, 1, Bytes.utf8("u"))));
        }
        try (DiskGroup group = new DiskGroup(folder, "raft", false, PlainLetters::new)) {
            group.start(1, 2, 3);
            group.submit(3, "a");
            group.textAt(3);
            group.stop(3);

            assertRefused(group, DiskLetters.PLAIN, unmarked, "u");
        }
    }

    @Test
    void aStateMachineThatOnlyProposesAndDropsItsRowsStartsAgain() throws Exception {
        DiskGroup.Opener careless = database -> new PlainLetters(database) {
            @Override
            public synchronized void commit(long position, Map<Bytes, Optional<Bytes>> rows) {
                super.commit(position, Map.of());
            }
        };
        try (DiskGroup group = new DiskGroup(folder, "raft", false, careless)) {
            for (String expected : List.of("a", "aa")) {
                group.start(1, group.members.subList(0, 1));
                group.textAt(1);
                join(group.replica(1).propose(Bytes.utf8("a")));
                assertThat(group.textAt(1)).isEqualTo(expected);
                group.stop(1);
            }
        }
    }
}
