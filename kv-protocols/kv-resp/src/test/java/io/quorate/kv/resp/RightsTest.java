package io.quorate.kv.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.resp.TestFrontEnd.Peer;
import io.quorate.kv.resp.program.data.Entry;
import io.quorate.kv.resp.program.wire.Text;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rights hold on every road to a key or a channel, and change on open connections. */
class RightsTest extends WithUsers {

    private final Peer app = newUser("app", "~app:* &* +@all");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sort app:l by other:*",
                "sort app:l by nosort get *",
                "sort_ro app:l get other:*->f",
                "sort app:l store other:k",
                "georadius app:g 0 0 1 m store other:k",
                "mset app:a 1 other:k 2",
                "del app:l other:k",
                "copy other:k app:c",
                "rename app:l other:k",
                "zunionstore app:z 2 app:a other:k",
                "xreadgroup group streams c streams other:k >",
                "flushall",
                "flushdb",
                "swapdb 0 1",
                "publish __keyspace@0__:other:k del"
            })
    void noArgumentLeadsToTheKeysOfOthers(String command) {
        admin.ask("set other:k secret", "rpush app:l k");
        String before = admin.ask("mget other:k app:a", "llen app:l");

        assertThat(app.ask(command)).startsWith("-NOPERM");
        assertThat(app.ask(inScript(command))).startsWith("-NOPERM");
        assertThat(admin.ask("mget other:k app:a", "llen app:l")).isEqualTo(before);
    }

    @Test
    void ownKeysWorkInScriptsAndSorts() {
        assertThat(app.ask("rpush app:l k", "set app:w:k 7", inScript("sort app:l by app:w:* get app:w:* get #")))
                .isEqualTo(":1 +OK *2 $1 7 $1 k");
        assertThat(
                        app.ask(
                                "eval 'return {redis.acl_check_cmd(\"get\", \"app:a\"), redis.acl_check_cmd(\"get\", \"b\")}' 0"))
                .isEqualTo("*2 :1 $-1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "zadd k ch ch ch ch ch ch ch ch ch incr 0 m",
                "set k v xx xx get",
                "incrby k 0",
                "xclaim k g c 0 1"
            })
    void aWriterCannotAskForTheValue(String command) {
        assertThat(newUser("writer", "%W~k +@all").ask(command, "zadd k ch 1 incr"))
                .isEqualTo(NO_KEY + " :1");
    }

    @Test
    void aPermitEndsWithItsUnit() {
        Peer blog = newUser("blog", "~blog:* +@all");
        app.send(inScript("set app:a 1"));
        blog.send(inScript("set app:a 2"));
        admin.send("set other:k v");

        assertThat(app.replies() + admin.replies()).isEqualTo("+OK+OK");
        assertThat(blog.replies()).startsWith(NO_KEY);
    }

    @Test
    void anEarlierVersionRunsNothingOfARestrictedUser() {
        Peer watcher = newUser("watcher", "+info");
        node.version = 3;

        assertThat(app.ask(inScript("set other:k v"))).contains("needs a newer version");
        assertThat(admin.ask("exists other:k", "set a 1")).isEqualTo(":0 +OK");
        assertThat(watcher.ask("info keyspace")).contains("db0:keys=1");
    }

    @Test
    void aLargeCommandKeepsItsPermit() {
        String value = "x".repeat(5 << 20);
        admin.ask("set other:k secret");
        app.sendPart("*4\r\n$4\r\neval\r\n$34\r\nreturn redis.call('get','other:k')\r\n$1\r\n0\r\n$"
                + value.length()
                + "\r\n"
                + value
                + "\r\n");

        assertThat(app.replies()).startsWith("-NOPERM");
    }

    @Test
    void listingsShowOnlyReadableKeysAndNoHashOfAnother() {
        admin.ask("eval 'for i=1,9000 do redis.call(\"set\", \"other:\"..i, 1) end' 0", "mset app:a 1 app:b 2");
        List<String> found = new ArrayList<>();
        Set<String> cursors = new HashSet<>();
        String cursor = "0";
        do {
            List<String> words = List.of(app.ask("scan " + cursor + " count 1").split(" ", -1));
            cursor = words.get(2);
            cursors.add(cursor);
            words.stream().filter(word -> word.contains(":")).forEach(found::add);
        } while (!cursor.equals("0"));

        assertThat(found).containsExactlyInAnyOrder("app:a", "app:b");
        assertThat(cursors)
                .hasSizeGreaterThan(4)
                .doesNotContainAnyElementsOf(IntStream.rangeClosed(1, 9000)
                        .mapToObj(i -> "" + Entry.hashOf(Text.bytes("other:" + i)))
                        .toList());
        assertThat(app.ask("dbsize", "keys *", "randomkey", inScript("keys *")))
                .startsWith(":2 *2")
                .doesNotContain("other");
    }

    @Test
    void databasesAreCheckedWhereverOneIsNamed() {
        Peer user = newUser("one", "~* +@all db=1");
        admin.ask("set k secret");

        assertThat(user.ask("get k")).contains("NOPERM", "database 0");
        assertThat(user.ask("multi", "select 1", "set k v", "exec")).endsWith("*2 +OK +OK");
        for (String command : List.of(
                "select 0",
                "move k 0",
                "copy k c db 2",
                "swapdb 1 0",
                "flushall",
                "script flush",
                "client tracking on bcast",
                inScript("select 0"),
                inScript("move k 2"),
                inScript("flushall"))) {
            assertThat(user.ask(command)).as(command).startsWith("-NOPERM");
        }
        assertThat(user.ask("flushdb")).isEqualTo("+OK");
        assertThat(admin.ask("get k")).isEqualTo("$6 secret");
    }

    @Test
    void rulesOfCommandsHoldInScripts() {
        setUser("default", "-flushall -@hash");

        assertThat(admin.ask(inScript("flushall"))).startsWith("-NOPERM");
        assertThat(admin.ask("multi", inScript("hget h f"), inScript("set a 1"), "exec"))
                .contains("*2 -NOPERM")
                .endsWith("+OK");
    }

    @Test
    void aQueuedTransactionIsCheckedAgain() {
        app.ask("multi", "set app:a 1", "set app:b 1");
        setUser("app", "resetkeys ~app:a");

        assertThat(app.ask("exec", "exists app:a")).isEqualTo(NO_KEY + " :0");
    }

    @ParameterizedTest
    @CsvSource({"app, :0", "somebody, :1"})
    void requestsThatWaitBehindUnreadRepliesDoNotOutliveARight(String changed, String exists) {
        app.ask("setrange app:big 900000 x");
        app.reads = false;
        app.send("get app:big\r\n".repeat(20) + "set app:late 1").replies();
        setUser(changed, "resetkeys %R~app:*");
        app.reads = true;
        for (int i = 0; i < 20; i++) {
            app.replies();
        }

        assertThat(admin.ask("exists app:late")).isEqualTo(exists);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ping", "reset"})
    void requestsAreHeldWithTheRightsThatAuthorizedThem(String last) {
        app.ask("setrange app:big 900000 x");
        app.reads = false;
        app.send("get app:big\r\n".repeat(20) + "set app:late 1", last);
        node.edit(users -> users.put(node.user("app").toBuilder().clearGrants().build()));
        app.send("ping").replies();
        app.reads = true;
        for (int i = 0; i < 20; i++) {
            app.replies();
        }

        assertThat(admin.ask("exists app:late")).isEqualTo(":0");
    }

    @Test
    void aRefusedWatchAbortsItsTransaction() {
        assertThat(app.ask("watch other:k", "multi", "set app:a 1", "exec")).contains("EXECABORT");
    }

    @ParameterizedTest
    @ValueSource(strings = {"blpop app:q 0", "blmove app:q app:to left left 0"})
    void aBlockedClientThatLosesItsRightTakesNothing(String command) {
        assertThat(app.ask(command)).isEmpty();
        setUser("app", command.contains("move") ? "resetkeys ~app:q" : "resetkeys");
        admin.ask("rpush app:q secret");

        assertThat(app.replies()).isEqualTo(NO_KEY);
        assertThat(admin.ask("lrange app:q 0 -1", "exists app:to")).isEqualTo("*1 $6 secret :0");
    }

    @ParameterizedTest
    @CsvSource({"~app:* ~shared:*, blmove shared:q app:q left left 0", "~* &*, brpoplpush shared:q app:q 0"})
    void aBlockedMoveThatLosesItsRightPassesNothingOn(String keys, String move) {
        setUser("app", "resetkeys " + keys);
        Peer second = logIn("app");
        app.ask(move);
        second.ask("blpop app:q 0");
        setUser("app", "resetkeys ~app:*");
        admin.ask("rpush shared:q secret");

        assertThat(app.replies()).isEqualTo(NO_KEY);
        assertThat(second.replies()).isEmpty();
        assertThat(admin.ask("lrange shared:q 0 -1")).isEqualTo("*1 $6 secret");
    }

    @Test
    void theMoveOfAStoredUserKeepsItsPlaceInTheLine() {
        Peer later = frontEnd.connect();
        app.ask("blmove app:q app:to left left 0");
        later.ask("blpop app:q 0");
        admin.ask("rpush app:q first second");

        assertThat(app.replies()).isEqualTo("$5 first");
        assertThat(later.replies()).endsWith("second");
    }

    @Test
    void aBlockedReaderThatLosesItsRightSeesNothing() {
        app.ask("xread block 0 streams app:s $");
        setUser("app", "resetkeys");
        admin.ask("xadd app:s * f secret");

        assertThat(app.replies()).isEqualTo(NO_KEY);
    }

    @Test
    void aPushServesABlockedClientWithMoreRights() {
        admin.ask("blmove app:q other:to left left 0");

        assertThat(app.ask("rpush app:q job")).isEqualTo(":1");
        assertThat(admin.replies()).isEqualTo("$3 job");
    }

    @Test
    void eventsReachOnlyThoseWhoMayReadTheirKeys() {
        setUser("app", "db=0");
        admin.ask("config set notify-keyspace-events KEA");
        app.ask("psubscribe *");
        admin.ask("set other:k v", "set app:a v", "select 11", "set app:elsewhere v");

        assertThat(app.replies())
                .contains("__keyspace@0__:app:a", "__keyevent@0__:set $5 app:a")
                .doesNotContain("other", "elsewhere");
    }

    @Test
    void channelsAreCheckedAtSubscriptionAndAtDelivery() {
        Peer user = newUser("news", "&news:* +@all");
        frontEnd.connect().ask("subscribe secret __keyspace@0__:other:k");

        assertThat(user.ask("psubscribe news*")).startsWith("-NOPERM");
        assertThat(user.ask(inScript("publish secret m"))).startsWith("-NOPERM");
        assertThat(user.ask("pubsub channels", "pubsub numsub secret")).isEqualTo("*0 *2 $6 secret :0");
        assertThat(app.ask("pubsub channels")).isEqualTo("*1 $6 secret");
        user.ask("psubscribe news:?");
        admin.ask("publish news:a first");
        assertThat(user.replies()).endsWith("first");
        setUser("news", "resetchannels");
        admin.ask("publish news:a second");
        assertThat(user.replies()).isEmpty();
        user.idle(1);
        assertThat(user.channel.isOpen()).isFalse();
    }

    @Test
    void trackingAndClientListsStayWithinAUser() {
        String adminId = admin.ask("client id").substring(1);
        logIn("app").ask("client setname worker");

        assertThat(app.ask("client list")).contains("name=worker").doesNotContain("user=default");
        assertThat(app.ask("client tracking on redirect " + adminId)).contains("does not exist");
        assertThat(app.ask("client kill id " + adminId, "client unblock " + adminId))
                .matches("-NOPERM.* -NOPERM.*");
        app.ask("hello 3", "client tracking on bcast");
        admin.ask("set other:k v", "set app:a v");
        assertThat(app.replies()).isEqualTo(">2 $10 invalidate *1 $5 app:a");
    }

    @Test
    void theConnectionOfTheLastUserDoesNotBecomeDefault() {
        assertThat(admin.ask("acl deluser app nobody")).isEqualTo(":1");
        assertThat(app.ask("get app:a")).startsWith("-NOAUTH");
    }

    @Test
    void requestsWaitInOrderForTheCurrentUsers() {
        node.confirmation = new CompletableFuture<>();

        assertThat(app.ask("ping", "set app:a 1", "echo x", "set app:b 1")).isEqualTo("+PONG");
        node.edit(users -> users.put(node.user("app").toBuilder().clearGrants().build()));
        node.confirmation.complete(null);
        assertThat(app.replies()).isEqualTo(NO_KEY + " $1 x " + NO_KEY);
    }

    @Test
    void usersThatBecomeCurrentDuringAGroupAreLookedUpAgain() {
        node.confirmation = new CompletableFuture<>();
        node.onLookUp = () -> {
            node.onLookUp = () -> {};
            node.edit(users ->
                    users.put(node.user("app").toBuilder().clearGrants().build()));
            node.confirmation.complete(null);
        };
        node.edit(users -> {});

        assertThat(app.ask("set app:a 1")).isEqualTo(NO_KEY);
    }

    @Test
    void aRequestCarriesOnlyTheGrantsThatItNeeds() {
        setUser(
                "app",
                IntStream.range(0, 100).mapToObj(i -> "~many:" + i + ":*").collect(Collectors.joining(" ")));
        List<String> logged = new ArrayList<>();
        node.onWrite = logged::add;

        assertThat(app.ask("mset many:7:a 1 many:99:a 2", "rpush app:l a")).isEqualTo("+OK :1");
        assertThat(logged).isNotEmpty().allMatch(units -> units.length() < 1_000);
        assertThat(app.ask("dbsize", inScript("dbsize"), "publish __keyspace@0__:many:7:a del"))
                .isEqualTo(":3 :3 :0");
        assertThat(app.ask("keys *", "scan 0")).containsSubsequence("many:7:a", "many:7:a");
        assertThat(app.ask("randomkey", "sort app:l by nosort get many:7:*"))
                .doesNotStartWith("$-1")
                .endsWith("*1 $1 1");
    }

    @Test
    void requestsFailIfTheCurrentUsersStayUnknown() {
        node.confirmation = CompletableFuture.failedFuture(KvFailure.answer(KvErrorCode.TIMEOUT, "no leader", false));

        assertThat(admin.ask("set a 1", "multi", "set a 2", "exec", "echo x"))
                .isEqualTo("-CLUSTERDOWN no leader +OK +QUEUED -CLUSTERDOWN no leader $1 x");
    }
}
