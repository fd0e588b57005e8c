package io.quorate.kv.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.util.concurrent.Future;
import io.quorate.admin.wire.Role;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.ServingState;
import io.quorate.kv.resp.TestFrontEnd.Peer;
import io.quorate.kv.resp.program.RespProgram;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BlockingTest {

    private final TestFrontEnd frontEnd = new TestFrontEnd();
    final FakeNode node = frontEnd.node;
    private final Peer worker = frontEnd.connect();
    private final Peer second = frontEnd.connect();
    private final Peer producer = frontEnd.connect();

    /** Lets the front end find out whether it can enrol, so that this takes no call of a test. */
    @BeforeEach
    void enrol() {
        node.version = version();
        producer.ask("rpush first x", "blpop first 0");
    }

    int version() {
        return new RespProgram().version();
    }

    private static void block(Peer peer, String request) {
        assertThat(peer.ask(request)).as(request).isEmpty();
    }

    private List<Peer> blockMany(int count, String request) {
        List<Peer> peers = Stream.generate(frontEnd::connect).limit(count).toList();
        peers.forEach(peer -> block(peer, request));
        return peers;
    }

    /** Counts how often a command goes through the log from now on. */
    private AtomicInteger countLogged(String command) {
        AtomicInteger count = new AtomicInteger();
        node.onWrite = units -> count.addAndGet(units.split(command, -1).length - 1);
        return count;
    }

    /** Lets some calls pass, applies the next one, and returns the action that lets its reply go. */
    private Runnable delayReply(int passing) {
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        IntStream.range(0, passing).forEach(i -> node.faults.add(Supplier::get));
        node.faults.add(run -> run.get().thenCombine(released, (reply, go) -> reply));
        return () -> released.complete(true);
    }

    private void becomeIdleWorker() {
        for (int i = 0; i < 3; i++) {
            block(worker, "blpop k 0.01");
            frontEnd.passMillis(20);
            assertThat(worker.replies()).isEqualTo("*-1");
        }
    }

    private static void endOutput(Peer peer) {
        peer.channel.pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
    }

    @ParameterizedTest
    @CsvSource({
        "blpop a k 0, rpush k x y, *2 $1 k $1 x",
        "brpop k k 0, rpush k x y, *2 $1 k $1 y",
        "brpoplpush k d 0, rpush k x y, $1 y",
        "blmove k d left right 0, rpush k x y, $1 x",
        "blmpop 0 2 a k right count 5, rpush k x y, *2 $1 k *2 $1 y $1 x",
        "bzpopmin a k 0, zadd k 1 x 2 y, *3 $1 k $1 x $1 1",
        "bzpopmax k 0, zadd k 1 x 2 y, *3 $1 k $1 y $1 2",
        "bzmpop 0 2 k a min, zadd k 1 x 2 y, *2 $1 k *1 *2 $1 x $1 1",
        "xread block 0 streams a k 5 $, xadd k 1 f v, *1 *2 $1 k *1 *2 $3 1-0 *2 $1 f $1 v",
        "xreadgroup group g c block 0 streams s >, xadd s 1 f v, *1 *2 $1 s *1 *2 $3 1-0 *2 $1 f $1 v",
        "blpop k 0, rpush a x;rename a k, *2 $1 k $1 x",
        "blpop k 0, rpush a 1;sort a store k, *2 $1 k $1 1",
        "blpop k 0, select 1;rpush k x;swapdb 0 1, *2 $1 k $1 x",
        "blpop k 0, flushall;rpush k x, *2 $1 k $1 x",
        "blpop k 0, multi;rpush k x;del k;set k v;exec;del k;rpush k y, *2 $1 k $1 y",
        "blpop a k 0, set a v;rpush k x, *2 $1 k $1 x",
        "brpoplpush k d 0, set d v;rpush k x, -WRONGTYPE Operation against a key holding the wrong kind of value",
        "xreadgroup group g c block 0 streams s >, del s, -UNBLOCKED the stream key no longer exists",
        "xreadgroup group g c block 0 streams s >, flushdb, -UNBLOCKED the stream key no longer exists",
        "xreadgroup group g c block 0 streams s >, xgroup destroy s g, -NOGROUP the consumer group this client was blocked on no longer exists"
    })
    void waitsUntilAKeyHasSomething(String request, String change, String reply) {
        producer.ask("xgroup create s g $ mkstream");
        block(worker, request);
        assertThat(producer.ask("info clients")).contains("blocked_clients:1");
        Stream.of(change.split(";", -1)).forEach(producer::ask);
        assertThat(worker.replies()).isEqualTo(reply);
        assertThat(producer.ask("info clients")).contains("blocked_clients:0");
    }

    @ParameterizedTest
    @CsvSource({
        "blpop a k l 0, *2 $1 k $1 x",
        "blpop k text 0, *2 $1 k $1 x",
        "blpop text k 0, -WRONGTYPE",
        "blpop a -1, -ERR timeout is negative",
        "blpop a soon, -ERR timeout is not a float",
        "blmove a b up left 0, -ERR syntax error",
        "blmpop 0 0 a left, -ERR numkeys",
        "blmpop 0 2 a left, -ERR syntax error",
        "blmpop 0 1 a left count 0, -ERR count",
        "bzmpop 0 1 a left, -ERR syntax error",
        "xread block 0 streams a nonsense, -ERR Invalid stream ID",
        "xread streams a 0, *-1",
        "xreadgroup group g c block 0 streams a >, -NOGROUP",
        "multi;blpop a 0;exec, +OK +QUEUED *1 *-1"
    })
    void answersAtOnceIfItNeedNotWait(String request, String reply) {
        producer.ask("rpush k x", "rpush l y", "set text v");
        assertThat(worker.ask(request.split(";", -1))).startsWith(reply);
    }

    @Test
    void laterRequestsWaitAndEarlierOnesDoNot() {
        assertThat(worker.ask("incr n", "blpop k 0", "incr n", "blpop k 0", "echo end"))
                .isEqualTo(":1");
        assertThat(producer.ask("get n", "rpush k x y")).isEqualTo("$1 1 :2");
        assertThat(worker.replies()).isEqualTo("*2 $1 k $1 x :2 *2 $1 k $1 y $3 end");
    }

    @Test
    void anIdleWorkerTimesOutWithoutAnEntryInTheLog() {
        producer.ask("xgroup create s g $ mkstream");
        becomeIdleWorker();
        long position = node.store.appliedPosition();
        for (String request :
                List.of("brpoplpush k d 0.05", "bzpopmin k 0.05", "xreadgroup group g c block 50 streams s >")) {
            block(worker, request);
            frontEnd.passMillis(49);
            assertThat(worker.replies()).isEmpty();
            frontEnd.passMillis(2);
            assertThat(worker.replies()).isEqualTo("*-1");
        }
        assertThat(node.store.appliedPosition()).isEqualTo(position);
    }

    @Test
    void aBusyWorkerNeedsOneCallForEachElement() {
        producer.ask("rpush k" + " x".repeat(11));
        worker.ask("blpop k 0");
        int before = node.programCalls;
        worker.ask("blpop k 0\r\n".repeat(10));
        assertThat(node.programCalls - before).isEqualTo(10);
    }

    @Test
    void servesAThousandInTurnWithOneRetryForEachElement() {
        List<Peer> peers = blockMany(1_000, "blpop k 0");
        AtomicInteger retries = countLogged("blpop");
        int calls = node.programCalls;
        producer.ask(
                "rpush k" + IntStream.range(100, 400).mapToObj(i -> " " + i).collect(Collectors.joining()));
        frontEnd.passMillis(100);
        for (int i = 0; i < peers.size(); i++) {
            assertThat(peers.get(i).replies()).isEqualTo(i < 300 ? "*2 $1 k $3 " + (100 + i) : "");
        }
        assertThat(retries).hasValue(300);
        assertThat(node.programCalls - calls).isLessThan(30);
    }

    @Test
    void anEntryWakesEveryReaderAndOneConsumerOfEachGroup() {
        producer.ask("xgroup create s g $ mkstream", "xgroup create s h $");
        List<Peer> readers = blockMany(3, "xread block 0 streams s $");
        List<Peer> consumers = blockMany(20, "xreadgroup group g c block 0 streams s >");
        block(worker, "xreadgroup group h c block 0 streams s >");
        AtomicInteger retries = countLogged("xreadgroup");
        producer.ask("xadd s 1 f v");
        assertThat(Stream.concat(readers.stream(), Stream.of(worker, consumers.get(0))))
                .allMatch(peer -> peer.replies().contains("1-0"));
        assertThat(retries).hasValue(2);

        producer.ask("del s");
        frontEnd.passMillis(20);
        assertThat(consumers.subList(1, 20)).allMatch(peer -> peer.replies().startsWith("-UNBLOCKED"));
    }

    @Test
    void dollarStandsForTheLastEntryOfTheFirstAttempt() {
        producer.ask("xadd s 1 f v");
        block(worker, "xread block 0 streams s $");
        node.lags = true;
        producer.ask("xadd s 2 f v", "xadd s 3 f v");
        node.catchUp();
        assertThat(worker.replies()).contains("2-0", "3-0").doesNotContain("1-0");
    }

    @Test
    void aNewcomerDoesNotOvertakeAWaiterWhoseEventIsLate() {
        producer.ask("rpush other x");
        second.ask("blpop other 0");
        block(worker, "blpop k 0");
        node.lags = true;
        producer.ask("rpush k x");
        block(second, "blpop k 0");
        node.catchUp();
        assertThat(worker.replies()).isEqualTo("*2 $1 k $1 x");
    }

    @Test
    void anEventThatOvertakesTheFirstReplyIsNotLost() {
        Runnable release = delayReply(0);
        block(worker, "blpop k 0");
        producer.ask("rpush k x");
        release.run();
        assertThat(worker.replies()).isEqualTo("*2 $1 k $1 x");
    }

    @Test
    void anEventThatOvertakesAVainRetryIsNotLost() {
        becomeIdleWorker();
        block(worker, "blpop k 5");
        Runnable release = delayReply(0);
        ProgramClient elsewhere = new ProgramClient(node);
        elsewhere.ask("rpush", "k", "x");
        elsewhere.ask("del", "k");
        worker.replies();
        elsewhere.ask("rpush", "k", "y");
        release.run();
        assertThat(worker.replies()).isEqualTo("*2 $1 k $1 y");
    }

    @Test
    void aGapWakesTheWaiters() {
        block(worker, "blpop k 0");
        node.lags = true;
        producer.ask("rpush k x");
        assertThat(worker.replies()).isEmpty();
        node.skipEvents();
        assertThat(worker.replies()).isEqualTo("*2 $1 k $1 x");
    }

    @Test
    void outlastsAnOutage() {
        block(worker, "blpop k 0");
        node.faults.add(Supplier::get);
        node.otherwise = run -> FakeNode.failed(KvErrorCode.TIMEOUT);
        producer.ask("rpush k x");
        block(second, "blpop k 0");
        frontEnd.passSeconds(25);
        assertThat(worker.replies()).isEmpty();
        assertThat(second.replies()).startsWith("-CLUSTERDOWN");
        node.otherwise = Supplier::get;
        frontEnd.passMillis(100);
        assertThat(worker.replies()).isEqualTo("*2 $1 k $1 x");
    }

    @Test
    void aPopWhoseReplyIsLostRunsOnce() {
        block(worker, "blpop k 0");
        node.faults.add(Supplier::get);
        node.faults.add(run -> run.get().thenCompose(lost -> FakeNode.failed(KvErrorCode.OUTCOME_UNKNOWN)));
        producer.ask("rpush k x y");
        frontEnd.passMillis(100);
        assertThat(worker.replies()).isEqualTo("*2 $1 k $1 x");
        assertThat(producer.ask("lrange k 0 -1")).isEqualTo("*1 $1 y");
    }

    @Test
    void aTimeoutWaitsForAPopUnderWay() {
        block(worker, "blpop k 0.01");
        Runnable release = delayReply(1);
        producer.ask("rpush k x");
        frontEnd.passMillis(100);
        assertThat(worker.replies()).isEmpty();
        release.run();
        assertThat(worker.replies()).isEqualTo("*2 $1 k $1 x");
    }

    @Test
    void aTimeoutDoesNotHideAnElementThatWasThereAllTheTime() {
        producer.ask("rpush k x");
        Runnable release = delayReply(0);
        block(worker, "blpop k 0.01");
        frontEnd.passMillis(100);
        release.run();
        assertThat(worker.replies()).isEqualTo("*2 $1 k $1 x");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDeadWorkerTakesNoJob(boolean isHalfClosed) {
        block(worker, "blpop k 0\r\nblpop k 0");
        block(second, "blpop k 0");
        if (isHalfClosed) {
            endOutput(worker);
        } else {
            worker.channel.close();
        }
        AtomicInteger retries = countLogged("blpop");
        producer.ask("rpush k x y");
        assertThat(worker.replies()).isEmpty();
        assertThat(worker.channel.isOpen()).isFalse();
        assertThat(second.replies()).isEqualTo("*2 $1 k $1 x");
        assertThat(retries).hasValue(1);
    }

    @ParameterizedTest
    @CsvSource({
        "blpop k 0, rpush k x y z, lrange k 0 -1",
        "brpop k 0, rpush k x y z, lrange k 0 -1",
        "blmpop 0 1 k left count 2, rpush k x y z, lrange k 0 -1",
        "hello 3;blmpop 0 1 k right count 3, rpush k x y z, lrange k 0 -1",
        "bzpopmin k 0, zadd k 0.1 x 2 y, zrange k 0 -1 withscores",
        "hello 3;bzmpop 0 1 k max count 2, zadd k -inf x 0.1 y, zrange k 0 -1 withscores"
    })
    void aPopUnderWayIsPutBackIfItsClientGoes(String request, String fill, String read) {
        String whole = second.ask("select 1", fill, read).replaceFirst("[^*]*", "");
        worker.ask(request.split(";", -1));
        Runnable release = delayReply(1);
        producer.ask(fill);
        assertThat(producer.ask(read)).isNotEqualTo(whole);
        worker.channel.close();
        release.run();
        frontEnd.passMillis(10);
        assertThat(producer.ask(read)).isEqualTo(whole);
    }

    @Test
    void aReplyThatFindsItsClientGoneGoesToTheNextWorker() {
        block(worker, "blpop k 0");
        block(second, "blpop k 0");
        producer.ask("rpush k x");
        endOutput(worker);
        assertThat(worker.replies()).isEmpty();
        assertThat(second.replies()).isEqualTo("*2 $1 k $1 x");
    }

    @Test
    void isNotIdleAndCanBeUnblocked() {
        producer.ask("config set timeout 5");
        block(worker, "blpop k 0");
        block(second, "blpop k 0");
        worker.idle(100);
        assertThat(producer.ask("client list id 1")).contains("flags=b", "cmd=blpop");
        assertThat(producer.ask("client unblock 1", "client unblock 2 error", "client unblock 3"))
                .isEqualTo(":1 :1 :0");
        assertThat(worker.replies()).isEqualTo("*-1");
        assertThat(second.replies()).startsWith("-UNBLOCKED");
        worker.idle(1);
        assertThat(worker.channel.isOpen()).isTrue();
    }

    @Test
    void endsWhenItsRoleIsRevoked() {
        node.tokens.put("w", Role.WRITE);
        worker.ask("auth w", "blpop k 0");
        node.tokens.put("w", Role.READ);
        worker.idle(1);
        assertThat(worker.replies()).isEqualTo("-NOPERM blpop needs the role write, and default has read");
    }

    @Test
    void aShutdownDeliversAPopUnderWayAndClosesTheOtherWaiters() {
        block(worker, "blpop k 0");
        block(second, "blpop k 0");
        Runnable release = delayReply(1);
        producer.ask("rpush k x");
        Stream.of(worker, second)
                .forEach(peer -> peer.channel.pipeline().fireUserEventTriggered(Connection.Event.DRAIN));
        assertThat(second.replies() + worker.replies()).isEmpty();
        release.run();
        assertThat(worker.replies()).isEqualTo("*2 $1 k $1 x");
        assertThat(second.replies()).isEmpty();
        assertThat(List.of(worker, second)).noneMatch(peer -> peer.channel.isOpen());
    }

    @Test
    void aShutdownWaitsUntilThePopOfAClosedClientIsPutBack() {
        block(worker, "blpop k 0");
        Runnable releasePop = delayReply(1);
        Runnable releasePutBack = delayReply(0);
        producer.ask("rpush k x");
        worker.channel.close();
        Future<?> idle = frontEnd.whenWaitersAreIdle();
        frontEnd.passMillis(50);
        assertThat(idle.isDone()).as("during the pop").isFalse();
        releasePop.run();
        frontEnd.passMillis(50);
        assertThat(idle.isDone()).as("while the element is put back").isFalse();
        releasePutBack.run();
        frontEnd.passMillis(50);
        assertThat(idle.isSuccess()).isTrue();
        assertThat(producer.ask("lrange k 0 -1")).isEqualTo("*1 $1 x");
    }

    @Test
    void aRemovedNodeClosesItsWaiters() {
        block(worker, "blpop k 0");
        node.state = ServingState.NO_LEADER;
        worker.idle(1);
        assertThat(worker.channel.isOpen()).isTrue();
        node.state = ServingState.NOT_A_MEMBER;
        worker.idle(1);
        assertThat(worker.replies()).isEmpty();
        assertThat(worker.channel.isOpen()).isFalse();
    }

    @Test
    void aPopWhoseReplyIsCutOffForAMinuteStillReachesItsClient() {
        TestFrontEnd.Peer waiting = frontEnd.connect();
        waiting.ask("blpop cut 0");
        node.lags = true;
        producer.ask("rpush cut job");
        node.otherwise = run -> run.get().thenCompose(lost -> FakeNode.failed(KvErrorCode.OUTCOME_UNKNOWN));
        node.catchUp();
        frontEnd.passSeconds(60);
        node.otherwise = Supplier::get;
        frontEnd.passSeconds(1);
        assertThat(waiting.replies()).isEqualTo("*2 $3 cut $3 job");
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 50})
    void aConsumerIsUnblockedWhenItsStreamExpires(int millis) {
        TestFrontEnd.Peer consumer = frontEnd.connect();
        producer.ask("xgroup create s g $ mkstream");
        consumer.ask("xreadgroup group g c block 0 streams s >");
        producer.ask("pexpire s " + millis);
        node.tick(50);
        frontEnd.passMillis(5);
        assertThat(consumer.replies()).startsWith("-UNBLOCKED");
    }
}
