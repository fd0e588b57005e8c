package io.quorate.runtime.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.support.session.SessionTable;
import org.junit.jupiter.api.Test;

/** One user's sessions do not cost another user its own. */
class CallerSessionsTest {

    private final SessionRows rows = new SessionRows(false);
    private final SessionTable table = new SessionTable(SessionCommand.WINDOW_SIZE);
    private final CallerSessions callers = new CallerSessions(table, rows);
    private long position;

    /** Returns the ID that the session has if it was opened. */
    private long open(String user, long timeoutMillis) {
        long tag = CallerIds.tag(user, ++position);
        callers.open(new SessionCommand.OpenForCaller(1, timeoutMillis, tag), position);
        return CallerIds.session(tag, position);
    }

    @Test
    void sessionThatKeepsTheMostIsChosenWhateverItsTimeout() {
        for (int i = 0; i < 100; i++) {
            open("bob", 60_000);
        }
        long modest = open("alice", 10_000);
        long greedy = open("bob", 60_000);

        table.addOutcome(modest, 1, Bytes.wrap(new byte[10]));
        table.addOutcome(greedy, 1, Bytes.wrap(new byte[100]));

        assertThat(table.largestCallerSession()).isEqualTo(greedy);
    }

    @Test
    void userWhoTakesAllSessionsLocksOutOnlyItself() {
        long early = open("alice", 10_000);
        long firstToExpire = open("bob", 20_000);
        for (int i = 2; i < SessionTable.SESSIONS_MAX; i++) {
            open("bob", 60_000);
        }

        assertThat(table.contains(open("bob", 60_000))).isFalse();
        assertThat(table.contains(firstToExpire)).isTrue();
        assertThat(table.contains(open("alice", 10_000))).isTrue();
        assertThat(table.contains(firstToExpire)).isFalse();
        assertThat(table.contains(early)).isTrue();
        assertThat(table.sessions()).hasSize(SessionTable.SESSIONS_MAX);
    }
}
