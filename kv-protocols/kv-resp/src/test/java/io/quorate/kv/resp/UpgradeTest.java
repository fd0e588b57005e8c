package io.quorate.kv.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.resp.TestFrontEnd.Peer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node of this build, while the cluster runs an earlier version of the program. */
class UpgradeTest {

    private static final String NEEDS_UPGRADE = "-ERR this command needs a newer version of the program 'resp'";

    private final TestFrontEnd frontEnd = new TestFrontEnd();
    private final FakeNode node = frontEnd.node;
    private final Peer client = frontEnd.connect();

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void newCommandsAreRefusedWithTheReason(int version) {
        node.version = version;
        client.ask("set k v");
        for (String request : List.of(
                "hset h f v",
                "hget h f",
                "blpop l 0",
                "xread block 0 streams s $",
                "subscribe a",
                "publish a b",
                "eval return 0",
                "object freq k",
                "config set notify-keyspace-events A")) {
            assertThat(client.ask(request)).as(request).startsWith(NEEDS_UPGRADE);
        }
        assertThat(client.ask("get k", "config get notify*")).isEqualTo("$1 v *2 $22 notify-keyspace-events $0");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void noPartOfATransactionWithANewCommandRuns(int version) {
        node.version = version;
        assertThat(client.ask("watch k", "multi", "set k v", "hset h f v", "exec"))
                .contains("+QUEUED " + NEEDS_UPGRADE);
        assertThat(client.ask("exists k")).isEqualTo(":0");
    }

    @Test
    void aChangedWatchIsNotTakenForAnOldVersion() {
        assertThat(client.ask("watch k", "set k v", "multi", "hset h f v", "exec"))
                .endsWith("*-1");
    }

    @Test
    void newReadsNeedNoWriteAfterTheUpgrade() {
        node.version = 2;
        client.ask("set k v");
        long position = node.store.appliedPosition();
        node.version = 3;
        assertThat(client.ask("hgetall h")).isEqualTo("*0");
        assertThat(node.store.appliedPosition()).isEqualTo(position);
    }
}
