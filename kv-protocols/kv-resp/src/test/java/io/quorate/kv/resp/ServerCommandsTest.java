package io.quorate.kv.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.wire.Role;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.ServingState;
import io.quorate.kv.resp.TestFrontEnd.Peer;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** CONFIG, CLIENT and COMMAND. */
class ServerCommandsTest {

    private final TestFrontEnd frontEnd = new TestFrontEnd();
    private final Peer client = frontEnd.connect();

    @ParameterizedTest
    @CsvSource({
        "config set notify-keyspace-events KA;config get notify-keyspace-events, +OK *2 $22 notify-keyspace-events $2 AK",
        "config set notify-keyspace-events Egx;config get notify*, +OK *2 $22 notify-keyspace-events $3 gxE",
        "config get stream-node-max-entries, *2 $23 stream-node-max-entries $3 100",
        "config set stream-node-max-entries 7 timeout 9;config get stream-*-entries timeout, +OK *4 $23 stream-node-max-entries $1 7 $7 timeout $1 9",
        "config set list-max-ziplist-size 5;config get list-max-listpack-size, +OK *2 $22 list-max-listpack-size $1 5",
        "config set hash-max-ziplist-value 1kb;config get hash-max-*-value, +OK *4 $23 hash-max-listpack-value $4 1024 $22 hash-max-ziplist-value $4 1024",
        "hset h f abc;config set hash-max-listpack-value 3;object encoding h;hset h long v;object encoding h, :1 +OK $8 listpack :1 $9 hashtable",
        "config set hash-max-ziplist-entries 1;hset h a 1;object encoding h;hset h b 2;object encoding h, +OK :1 $8 listpack :1 $9 hashtable",
        "config set set-max-intset-entries 2;sadd s 1 2;object encoding s;sadd s 3;object encoding s, +OK :2 $6 intset :1 $9 hashtable",
        "config set zset-max-ziplist-entries 1;zadd z 1 a;object encoding z;zadd z 2 b;object encoding z, +OK :1 $8 listpack :1 $8 skiplist",
        "config set zset-max-listpack-value 1;zadd z 1 a;object encoding z;zadd z 2 bb;object encoding z, +OK :1 $8 listpack :1 $8 skiplist",
        "config set lua-time-limit 10;config get busy-reply-threshold, +OK *2 $20 busy-reply-threshold $2 10",
        "multi;config set notify-keyspace-events E;config get notify*;exec, +OK +QUEUED +QUEUED *2 +OK *2 $22 notify-keyspace-events $1 E",
        "client reply off;incr n;nothing;client reply skip;incr n;client reply on;incr n, +OK :3",
        "client reply skip;incr n;incr n, :2",
        "client reply skip;client reply skip;incr n;incr n, :2",
        "client reply off;reset;incr n, +RESET :1",
        "nothing \"a\\x00b\" c, '-ERR unknown command ''nothing'', with args beginning with: ''a'' ''c'''",
        "exec x, -EXECABORT Transaction discarded because of: wrong number of arguments for 'exec' command",
        "select 4294967296, '-ERR value is out of range, value must between -2147483648 and 2147483647'",
        "command getkeys blpop a b 0, *2 $1 a $1 b",
        "command getkeys zunionstore d 2 a b weights 1 2, *3 $1 d $1 a $1 b",
        "command getkeys eval script 1 a b, *1 $1 a",
        "command getkeys xreadgroup group streams c streams a b > >, *2 $1 a $1 b",
        "command getkeys sort a limit 0 1 store d, *2 $1 a $1 d",
        "command getkeys sort a store b store store store d, *2 $1 a $1 d",
        "command getkeys lmpop 3 a left, -ERR Invalid arguments specified for command",
        "command getkeys nothing a, -ERR Invalid command specified",
        "command getkeysandflags get a, *1 *2 $1 a *1 +RO"
    })
    void answers(String requests, String replies) {
        assertThat(client.ask(requests.split(";", -1))).isEqualTo(replies);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "notify-keyspace-events Q",
                "stream-node-max-entries -1",
                "set-max-intset-entries 1kb",
                "hz fast",
                "activerehashing 1",
                "timeout 6",
                "maxmemory 5",
                "nothing 1",
                "hz"
            })
    void configSetChangesNothingIfOneParameterIsBad(String bad) {
        String before = client.ask("config get *");
        assertThat(client.ask("config set timeout 5 notify-keyspace-events A " + bad))
                .startsWith("-ERR");
        assertThat(client.ask("multi", "config set timeout 5 notify-keyspace-events A " + bad, "exec"))
                .contains("*1 -ERR");
        assertThat(client.ask("config get *")).isEqualTo(before);
    }

    @Test
    void configGetOfAllAnswersWithoutALeaderAndLeavesOutTheStoredSettings() {
        assertThat(client.ask("config get *")).contains("maxclients", "notify-keyspace-events");
        frontEnd.node.state = ServingState.NO_LEADER;
        frontEnd.node.otherwise = run -> FakeNode.failed(KvErrorCode.TIMEOUT);
        assertThat(client.ask("config get *")).contains("maxclients").doesNotContain("notify-keyspace-events");

        assertThat(client.ask("config get notify-keyspace-events")).isEmpty();
        frontEnd.passSeconds(11);
        assertThat(client.replies()).startsWith("-CLUSTERDOWN");
    }

    @Test
    void raisedThresholdsApplyToTheEncodingOfAHash() {
        client.ask("config set hash-max-listpack-value 100", "hset h f " + "v".repeat(100));
        assertThat(client.ask("object encoding h")).isEqualTo("$8 listpack");
        client.ask("hset h f " + "v".repeat(101));
        assertThat(client.ask("object encoding h")).isEqualTo("$9 hashtable");
    }

    @Test
    void aWriterMaySetKeySpaceEventsAndNothingElse() {
        frontEnd.node.tokens.putAll(Map.of("r", Role.READ, "w", Role.WRITE));
        assertThat(client.ask("auth r", "config set notify-keyspace-events A")).contains("-NOPERM");
        assertThat(client.ask("auth w", "config set notify-keyspace-events A")).isEqualTo("+OK +OK");
        assertThat(client.ask("config set notify-keyspace-events A timeout 1")).startsWith("-NOPERM");
        assertThat(client.ask("config set stream-node-max-entries 1")).startsWith("-NOPERM");
    }

    @Test
    void describesMovableKeysAndBlocking() {
        assertThat(client.ask("command info xread"))
                .startsWith("*1 *10 $5 xread :-4 *3 +readonly +blocking +movablekeys :0 :0 :0")
                .contains("$7 keyword $7 STREAMS");
    }

    @Test
    void resetsItsCounters() {
        client.ask("ping");
        client.ask("config resetstat");
        assertThat(client.ask("info stats")).contains("total_connections_received:0 ", "total_commands_processed:1 ");
    }
}
