package io.quorate.it;

import static io.quorate.it.NodeCluster.join;
import static io.quorate.it.Polling.await;
import static io.quorate.it.Polling.awaitEqualStates;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.internal.DurableFiles;
import io.quorate.it.ReplicaGroup.Journal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** This build opens groups that 0.5.0 has left in states which no later release produces. */
class ReleasedGroupsTest {

    private static final Bytes MARK_KEY = Bytes.utf8("g");

    @TempDir
    Path folder;

    /** Rejects a command as Kotlin would. */
    private static final class Account extends Journal {
        @Override
        protected String execute(String command) {
            if (command.equals("overdraft")) {
                FaultyCode.throwUndeclared(new Exception("the balance is too low"));
            }
            return super.execute(command);
        }
    }

    @BeforeEach
    void unpack() throws IOException {
        ReleaseRecorder.unpack(Release.of("0.5.0").record().resolve("groups.zip"), folder);
    }

    /** The arguments of {@link NotesProcess} for a recorded group. */
    private String[] argumentsOfTwo(String group, String engine) {
        return new String[] {folder.resolve(group + "-" + engine).toString(), engine, "inmemory", "former:1", "former:2"
        };
    }

    private static Path databaseOf(int id, String... arguments) {
        return Path.of(arguments[0], "database-" + id);
    }

    /** The log has a deposit, and the overdraft at which the group has stopped. */
    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void aGroupThatHasStoppedAtACheckedExceptionStartsAgain(String engine) {
        String[] two = argumentsOfTwo("stopped", engine);
        Account account = new Account();
        try (Replica first = NotesProcess.start(1, account, two);
                Replica second = NotesProcess.start(2, new Account(), two)) {
            assertThat(join(first.typed(account).submit("next"))).isEqualTo("2");
            awaitEqualStates(second);
        }
    }

    /** The only member began with the text "old", and the log has the command "a". */
    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void aGroupThatBeganWithDataGivesThemToANewMember(String engine) throws IOException {
        String[] two = argumentsOfTwo("with-data", engine);
        String[] one = Arrays.copyOf(two, two.length - 1);
        PlainLetters added = new PlainLetters(databaseOf(2, two));
        try (Replica first = NotesProcess.start(1, new PlainLetters(databaseOf(1, one)), one);
                Replica second = NotesProcess.start(2, added, two)) {
            join(first.admin().add(Member.voter(NodeId.of(2), two[two.length - 1])));

            assertThat(join(second.read(added::text))).isEqualTo("olda");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void aKeptAndARebuiltDatabaseGetTheirMarks(String engine) throws IOException {
        String[] two = argumentsOfTwo("unmarked", engine);
        DurableFiles.deleteTree(databaseOf(2, two));
        PlainLetters kept = new PlainLetters(databaseOf(1, two));
        PlainLetters rebuilt = new PlainLetters(databaseOf(2, two));
        assertThat(kept.sessionRows()).isNotEmpty().doesNotContainKey(MARK_KEY);

        try (Replica first = NotesProcess.start(1, kept, two);
                Replica second = NotesProcess.start(2, rebuilt, two)) {
            await(
                    "the marks",
                    () -> !join(first.submit(Bytes.utf8("b"))).isEmpty()
                            && kept.sessionRows().containsKey(MARK_KEY)
                            && rebuilt.sessionRows().containsKey(MARK_KEY));
            assertThat(join(second.read(rebuilt::text))).startsWith("ab");
            awaitEqualStates(first);
        }
    }
}
