package io.quorate.kv.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.protocol.ServingState;
import io.quorate.kv.resp.TestFrontEnd.Peer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Client-side caching at one node, with writes at another. */
class TrackingTest {

    private static final String ALL = ">2 $10 invalidate _";

    private final TestFrontEnd leader = new TestFrontEnd();
    private final TestFrontEnd follower = leader.addNode(2);
    private final FakeNode node = follower.node;
    private final Peer writer = leader.connect();
    private final Peer client = follower.connect();

    private static String invalidation(String key) {
        return ">2 $10 invalidate *1 $" + key.length() + " " + key;
    }

    private void track(String options) {
        assertThat(client.ask("hello 3", "client tracking on " + options)).endsWith("+OK");
    }

    @ParameterizedTest
    @CsvSource({
        "get k, set k 2",
        "mget a k, del k",
        "get k, pexpire k 100",
        "multi;strlen k;exec, append k x",
        "eval \"return redis.call('get'|'k')\" 0, rename k other",
        "sort_ro l by nosort get *, set k 2"
    })
    void aKeyThatWasReadIsInvalidatedOnce(String read, String change) {
        writer.ask("set k 1", "rpush l k");
        track("");
        client.ask(read.replace('|', ',').split(";", -1));

        writer.ask("set unread 1", change);
        assertThat(client.replies()).isEqualTo(invalidation("k"));
        writer.ask("set k 3");
        assertThat(client.replies()).isEmpty();
    }

    @Test
    void expiryFlushesAndSwapsInvalidate() {
        writer.ask("set k v px 50");
        track("");
        client.ask("get k");
        leader.node.tick(50);
        assertThat(client.replies()).isEqualTo(invalidation("k"));

        for (String command : List.of("swapdb 0 1", "flushall")) {
            writer.ask("set k v", command);
            assertThat(client.replies()).isEqualTo(ALL);
        }
    }

    @Test
    void aChangeThatOvertakesAReplyFollowsIt() {
        track("");
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        node.faults.add(run -> run.get().thenCombine(released, (reply, go) -> reply));
        client.ask("get k");
        writer.ask("set k v");
        assertThat(client.replies()).isEmpty();

        released.complete(true);

        assertThat(client.replies()).isEqualTo("_ " + invalidation("k"));
    }

    @Test
    void aLateEventOfAnEarlierChangeInvalidatesNothing() {
        track("");
        node.lags = true;
        writer.ask("set k v");
        client.ask("get k");
        node.catchUp();
        assertThat(client.replies()).isEmpty();
    }

    @Test
    void theOrderWithinOneCallCounts() {
        track("");
        assertThat(client.ask("set a 1", "get a")).isEqualTo("+OK $1 1");
        assertThat(client.ask("set b 1", "get b", "del b"))
                .startsWith("+OK $1 1 ")
                .containsOnlyOnce(invalidation("b"));
    }

    @Test
    void anOwnWriteInvalidatesWithItsReplyEvenAtANodeThatLags() {
        track("");
        client.ask("get k");
        node.lags = true;
        assertThat(client.ask("set k v")).isEqualTo("+OK " + invalidation("k"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"noloop", "noloop bcast"})
    void noLoopHidesOnlyTheKeysThatNobodyElseHasChanged(String options) {
        track(options);
        client.ask("get k");
        assertThat(client.ask("set k 1")).isEqualTo("+OK");

        follower.connect().send("append k 2");
        assertThat(client.ask("append k 3")).isEqualTo(":3 " + invalidation("k"));
    }

    @Test
    void broadcastsNameTheKeysOfEachPrefix() {
        track("bcast prefix a: prefix bb");
        writer.ask("mset a:1 x b x a:2 x bb x");
        assertThat(client.replies()).isEqualTo(">2 $10 invalidate *2 $3 a:1 $3 a:2 " + invalidation("bb"));
        assertThat(client.ask("client tracking on bcast prefix a")).startsWith("-ERR Prefix 'a' overlaps");
        assertThat(client.ask("client info", "info"))
                .contains("flags=tB", "redir=0", "tracking_clients:1", "tracking_total_prefixes:2");
    }

    @ParameterizedTest
    @CsvSource({"optin, yes, a", "optout, no, b"})
    void cachingMakesAnExceptionForOneTransaction(String mode, String word, String tracked) {
        track(mode);
        client.ask("client caching " + word, "multi", "get a", "exec", "get b");
        writer.ask("mset a 1 b 1");
        assertThat(client.replies()).isEqualTo(invalidation(tracked));
    }

    @Test
    void invalidationsCanGoToASubscriber() {
        Peer target = follower.connect();
        target.ask("subscribe __redis__:invalidate");
        track("redirect 2");
        client.ask("get a", "get b");

        writer.ask("set a 1");
        assertThat(client.replies()).isEmpty();
        assertThat(target.replies()).isEqualTo("*3 $7 message $20 __redis__:invalidate *1 $1 a");

        target.channel.close();
        writer.ask("set b 1");
        assertThat(client.replies()).isEqualTo(">2 $21 tracking-redir-broken :2");
    }

    @Test
    void aNodeThatMissesChangesInvalidatesEverything() {
        track("");
        client.ask("get a");
        node.skipEvents();
        assertThat(client.replies()).isEqualTo(invalidation("a"));

        client.ask("get b");
        node.state = ServingState.NO_LEADER;
        client.idle(1);
        assertThat(client.replies()).isEqualTo(invalidation("b"));
    }

    @Test
    void theOldestKeysAreInvalidatedWhenTheTableIsFull() {
        track("");
        client.ask("get oldest");
        String many = IntStream.range(0, 6_000).mapToObj(i -> " #" + i).collect(Collectors.joining());

        assertThat(client.ask("exists" + many.replace('#', 'a'))).isEqualTo(":0");
        assertThat(client.ask("exists" + many.replace('#', 'b'))).startsWith(":0 " + invalidation("oldest"));
        assertThat(client.ask("client tracking off", "info stats")).contains("tracking_total_items:0");
    }

    @Test
    void trackingWaitsForTheUpgrade() {
        leader.node.version = 3;
        assertThat(client.ask("client tracking on", "client getredir"))
                .contains("newer version")
                .endsWith(":-1");
    }

    @Test
    void aReplyInPiecesIsTrackedLikeAnyOther() {
        writer.ask("setrange k 999999 x");
        track("");
        client.send("multi", "mget" + " k".repeat(9), "del k", "exec");
        follower.passMillis(50);

        assertThat(client.replies())
                .startsWith("+OK +QUEUED +QUEUED *2 *9 $1000000")
                .endsWith("x :1 " + invalidation("k"));
    }

    @Test
    void theKeysThatAScriptReadsCountAsItsMemory() {
        String script =
                "eval \"local p = ('k'):rep(4000) for i = 1, 10000 do redis.call('exists', p .. i) end return 1\" 0";
        assertThat(client.ask(script)).isEqualTo(":1");
        track("");
        assertThat(client.ask(script)).endsWith("kv.call_bytes_max");
    }
}
