package io.quorate.kv.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.resp.TestFrontEnd.Peer;
import io.quorate.kv.resp.program.roster.Roster;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A push at one node serves the clients that are blocked at another, before any later command. */
class HandoverTest {

    private final TestFrontEnd leader = new TestFrontEnd();
    private final TestFrontEnd follower = leader.addNode(2);
    private final Peer producer = leader.connect();
    private final Peer worker = follower.connect();

    private static Peer block(TestFrontEnd frontEnd, String request) {
        Peer peer = frontEnd.connect();
        assertThat(peer.ask(request)).isEmpty();
        return peer;
    }

    private void loseFollowerForLong() {
        leader.loseOtherNodes();
        passClusterMillis(Roster.HOLD_MILLIS);
    }

    private void passClusterMillis(long millis) {
        leader.node.tick(0);
        leader.node.tick(millis);
    }

    @ParameterizedTest
    @CsvSource({
        "blpop k 0, rpush k x;lpop k, :1 $-1",
        "brpop other k 0, rpush k x;rpush k y;llen k, :1 :1 :1",
        "blmpop 0 1 k left count 2, rpush k x y z;lrange k 0 -1, :3 *1 $1 z",
        "bzpopmax k 0, zadd k 1 x;zpopmin k, :1 *0",
        "blpop k 0, multi;rpush k x;llen k;exec;llen k, +OK +QUEUED +QUEUED *2 :1 :1 :0",
        "blpop k 0, eval redis.call(ARGV[1]|ARGV[2]|1) 0 rpush k;llen k, $-1 :0",
        "blpop k 0, select 1;rpush k x;swapdb 0 1;select 0;llen k, +OK :1 +OK +OK :0",
        "xreadgroup group g c block 0 streams s >, xadd s 1 f v;xreadgroup group g d streams s >, $3 1-0 *-1"
    })
    void aLaterCommandFindsNothing(String request, String commands, String replies) {
        producer.ask("xgroup create s g $ mkstream");
        worker.ask(request);

        assertThat(producer.ask(commands.replace('|', ',').split(";", -1))).isEqualTo(replies);
        assertThat(worker.replies()).startsWith("*").isNotEqualTo("*-1");
    }

    @Test
    void movesRunInAChainAndFailAWatch() {
        Peer watcher = leader.connect();
        Peer last = block(leader, "blmove b c left right 0");
        worker.ask("blmove a b right left 0");
        watcher.ask("watch c", "multi", "llen c");

        assertThat(producer.ask("rpush a x", "exists a b", "lrange c 0 -1")).isEqualTo(":1 :0 *1 $1 x");
        assertThat(watcher.ask("exec")).isEqualTo("*-1");
        assertThat(List.of(worker.replies(), last.replies())).containsOnly("$1 x");
    }

    @Test
    void theClientsOfAllNodesAreServedInTheOrderOfTheirArrival() {
        List<Peer> peers = Stream.of(follower, leader, leader, follower)
                .map(at -> block(at, "blpop k 0"))
                .toList();
        peers.get(1).channel.close();

        producer.ask("rpush k 1 2 3");

        assertThat(peers).map(Peer::replies).containsExactly("*2 $1 k $1 1", "", "*2 $1 k $1 2", "*2 $1 k $1 3");
    }

    @ParameterizedTest
    @CsvSource({
        "blpop k 0, rpush k x y z, lrange k 0 -1",
        "blmpop 0 1 k right count 2, rpush k x y z, lrange k 0 -1",
        "bzpopmin k 0, zadd k 1 x 2 y, zrange k 0 -1 withscores",
        "xreadgroup group g c noack block 0 streams s >, xadd s 1 f v, xreadgroup group g d streams s >"
    })
    void whatADeadNodeWasHandedGoesBack(String request, String fill, String read) {
        Peer elsewhere = leader.connect();
        elsewhere.ask("select 1", "xgroup create s g $ mkstream", fill);
        producer.ask("xgroup create s g $ mkstream");
        worker.ask(request);
        block(follower, request);
        producer.ask(fill);

        loseFollowerForLong();

        assertThat(producer.ask(read, "exists d")).isEqualTo(elsewhere.ask(read, "exists d"));
    }

    @Test
    void aNodeThatWasTakenForDeadGetsNoElementTwiceAndWaitsOn() {
        worker.ask("blpop k 0");
        Peer other = block(leader, "blpop k 0");
        producer.ask("rpush k x");

        loseFollowerForLong();

        assertThat(other.replies()).isEqualTo("*2 $1 k $1 x");
        assertThat(worker.replies()).isEmpty();
        assertThat(producer.ask("rpush k y", "llen k")).isEqualTo(":1 :0");
        assertThat(worker.replies()).isEqualTo("*2 $1 k $1 y");
    }

    @Test
    void aClientThatHasTimedOutTakesNothing() {
        worker.ask("blpop k 0.01");
        follower.passMillis(20);

        assertThat(worker.replies()).isEqualTo("*-1");
        assertThat(producer.ask("rpush k x", "llen k")).isEqualTo(":1 :1");
    }

    @Test
    void anIdleWorkerComesFirstForAPushAtItsOwnNode() {
        for (int i = 0; i < 4; i++) {
            follower.passMillis(20);
            worker.ask("blpop k 0.01");
        }

        int calls = follower.node.programCalls;

        assertThat(follower.connect().ask("rpush k x" + "\r\nlpop k".repeat(50)))
                .isEqualTo(":1" + " $-1".repeat(50));
        assertThat(follower.node.programCalls - calls)
                .as("the pipeline stays one batch")
                .isLessThan(5);
        assertThat(worker.replies()).isEqualTo("*2 $1 k $1 x");
    }

    @Test
    void aTimeoutDoesNotWaitLongForAClusterThatIsSilent() {
        worker.ask("blpop k 0.01");
        follower.node.otherwise = run -> new CompletableFuture<>();
        follower.passMillis(5_100);

        assertThat(worker.replies()).isEqualTo("*-1");
    }

    @Test
    void largeElementsAreLeftToTheirClientsOwnPops() {
        worker.ask("blpop k 0");
        Peer next = block(follower, "blpop k 0");
        new ProgramClient(leader.node).ask("rpush", "k", "x".repeat(1 << 20), "y");

        assertThat(producer.ask("llen k")).isEqualTo(":2");
        assertThat(worker.replies()).hasSizeGreaterThan(1 << 20);
        assertThat(next.replies()).isEqualTo("*2 $1 k $1 y");
    }

    @Test
    void neitherClientsNorScriptsCanUseTheCommandsOfFrontEnds() {
        assertThat(producer.ask("client enrol 2")).startsWith("-ERR unknown subcommand");
        assertThat(producer.ask("eval \"redis.call('client','enrol',2)\" 0")).contains("not allowed");
    }

    @Test
    void aReplyBeyondThatOfACallReachesItsClient() {
        worker.ask("blmpop 0 1 k left count 10");
        IntStream.range(0, 10)
                .forEach(i -> new ProgramClient(leader.node).ask("rpush", "other", "x".repeat(1_000_000)));

        assertThat(producer.ask("rename other k")).isEqualTo("+OK");
        follower.passMillis(50);

        assertThat(worker.replies()).startsWith("*2 $1 k *10 ").hasSizeGreaterThan(10_000_000);
    }

    @ParameterizedTest
    @CsvSource({"flushdb, :0", "swapdb 0 1, :0", "select 1;flushdb;select 0, :1"})
    void whatADeadNodeWasHandedDoesNotOutliveAFlush(String commands, String keys) {
        worker.ask("blpop k 0");
        producer.ask("rpush k x");
        producer.ask(commands.split(";", -1));

        loseFollowerForLong();
        assertThat(producer.ask("dbsize")).isEqualTo(keys);
    }

    @ParameterizedTest
    @CsvSource({
        "rpush k x y;del k, *0",
        "rpush k x;unlink k, *0",
        "rpush k x y;pexpire k 0, *0",
        "rpush k x y;expire k 5, *0",
        "multi;rpush k x;expire k 5;exec, *0",
        "rpush k x;del k;rpush k y, *1 $1 y",
        "rpush k x y;lpop k, *1 $1 x",
        "del k;rpush k x;del other, *1 $1 x",
        "rpush k x y;expire k 5;persist k, *2 $1 x $1 y"
    })
    void aPopDoesNotGoBackIntoAKeyThatWasDeletedOrHasExpired(String commands, String list) {
        worker.ask("blpop k 0");
        producer.ask(commands.split(";", -1));

        loseFollowerForLong();

        assertThat(producer.ask("lrange k 0 -1")).isEqualTo(list);
    }

    @Test
    void aDeletionVoidsOnlyThePopsBeforeIt() {
        worker.ask("blpop k 0");
        block(follower, "blpop k 0");
        producer.ask("rpush k x", "del k", "rpush k y");

        loseFollowerForLong();

        assertThat(producer.ask("lrange k 0 -1")).isEqualTo("*1 $1 y");
    }

    @ParameterizedTest
    @CsvSource({
        "blmove k d left right 0, rpush k x, llen k;llen d, :0 :1",
        "xreadgroup group g c block 0 streams s >, xadd s 1 f x, xreadgroup group g d streams s >;xack s g 1, *-1 :1"
    })
    void aMoveOrADeliveryStaysAndALateNodeClosesItsConnection(
            String request, String fill, String reads, String replies) {
        producer.ask("xgroup create s g $ mkstream");
        worker.ask(request);
        Peer popping = block(follower, "blpop other 0");
        producer.ask(fill);

        loseFollowerForLong();

        assertThat(producer.ask(reads.split(";", -1))).isEqualTo(replies);
        assertThat(worker.replies()).isEmpty();
        assertThat(worker.channel.isOpen()).isFalse();
        producer.ask("rpush other y");
        assertThat(popping.replies()).endsWith("$1 y");
    }

    @ParameterizedTest
    @CsvSource({
        "blpop k 0, rpush k x, rpush k y",
        "blmove k d left right 0.5, rpush k x, rpush k y",
        "xreadgroup group g c block 500 streams s >, xadd s 1 f x, xadd s 2 f y"
    })
    void aNodeThatHasPausedDeliversWhatItWasHanded(String request, String first, String second) {
        producer.ask("xgroup create s g $ mkstream");
        worker.ask(request);
        Peer other = block(leader, request.replaceAll("0.5|500", "0"));
        producer.ask(first);

        leader.loseOtherNodes();
        passClusterMillis(Roster.HOLD_MILLIS - 1_000);
        producer.ask(second);

        assertThat(other.replies()).endsWith("$1 y");
        assertThat(worker.replies()).endsWith("$1 x");
        passClusterMillis(Roster.HOLD_MILLIS);
        assertThat(producer.ask("llen k")).isEqualTo(":0");
    }

    @ParameterizedTest
    @CsvSource({"7000, true", "10100, false"})
    void aConsumerThatMayOwnAnEntryIsNotToldNothing(int silentMillis, boolean isAnswered) {
        producer.ask("xgroup create s g $ mkstream");
        worker.ask("xreadgroup group g c block 10 streams s >");
        CompletableFuture<Boolean> healed = new CompletableFuture<>();
        follower.node.otherwise = run -> healed.thenCompose(now -> run.get());
        follower.passMillis(20);
        producer.ask("xadd s 1 f x");

        follower.passMillis(silentMillis);
        assertThat(worker.replies()).isEmpty();
        healed.complete(true);
        follower.passMillis(1_000);

        assertThat(worker.replies().endsWith("$1 x")).isEqualTo(isAnswered);
        assertThat(worker.channel.isOpen()).isEqualTo(isAnswered);
    }

    @ParameterizedTest
    @ValueSource(strings = {KvErrorCode.NO_QUORUM, KvErrorCode.INVALID_OPERATION})
    void aReplyThatCouldNotBeCollectedIsAskedForAgain(String refusal) {
        worker.ask("blmove k d left right 0");
        follower.node.otherwise = run -> CompletableFuture.failedFuture(KvFailure.answer(refusal, "refused", false));
        producer.ask("rpush k x");
        follower.passMillis(12_000);
        assertThat(worker.replies()).isEmpty();

        follower.node.otherwise = Supplier::get;
        follower.passMillis(2_000);

        assertThat(worker.replies()).isEqualTo("$1 x");
    }

    @Test
    void version4TakesAMoveBackAtOnce() {
        leader.node.version = 4;
        follower.node.version = 4;
        worker.ask("blmove k d left right 0");
        producer.ask("rpush k x");

        leader.loseOtherNodes();

        assertThat(producer.ask("llen k", "llen d")).isEqualTo(":1 :0");
        assertThat(worker.replies()).isEqualTo("$1 x");
    }

    @Test
    void aPushCostsInProportionToTheKeysOfItsWaiters() {
        List<Long> steps = new ArrayList<>();
        for (int keys : List.of(200, 1_600)) {
            String request = IntStream.range(0, keys)
                    .mapToObj(i -> keys + ":" + i)
                    .collect(Collectors.joining(" ", "blpop ", " 0"));
            block(follower, request);
            block(follower, request);
            steps.add(new ProgramClient(leader.node).steps("rpush", keys + ":0", "x"));
        }
        assertThat(steps.get(1)).isLessThan(10 * steps.get(0));
    }
}
