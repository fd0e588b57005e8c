package io.quorate.kv.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.KvErrorCode;
import io.quorate.kv.resp.TestFrontEnd.Peer;
import io.quorate.kv.resp.program.pubsub.ChannelPattern;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Text;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Every node counts the subscribers of all nodes. */
class SubscriberCountsTest {

    private final TestFrontEnd leader = new TestFrontEnd();
    private final TestFrontEnd follower = leader.addNode(2);
    private final Peer publisher = leader.connect();
    private final Peer subscriber = follower.connect();

    @Test
    void inCommandsTransactionsAndScripts() {
        subscriber.ask("subscribe a b", "psubscribe a*", "ssubscribe a");
        leader.connect().ask("subscribe a", "psubscribe a* z*");

        assertThat(publisher.ask("publish a 1", "spublish a 1", "publish c 1")).isEqualTo(":4 :1 :0");
        assertThat(publisher.ask("multi", "pubsub numsub a", "pubsub numpat", "pubsub channels", "exec"))
                .endsWith("*3 *2 $1 a :2 :2 *2 $1 a $1 b");
        assertThat(publisher.ask(
                        "eval \"return {redis.call('publish','b',1), redis.call('pubsub','shardchannels')}\" 0"))
                .isEqualTo("*2 :1 *1 $1 a");
    }

    @Test
    void aConfirmationWaitsUntilItIsCountedAndMessagesWaitForIt() {
        subscriber.ask("subscribe a");
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        follower.node.faults.add(run -> released.thenCompose(go -> run.get()));

        assertThat(subscriber.ask("subscribe b")).isEmpty();
        publisher.ask("publish b 1");
        assertThat(subscriber.replies()).isEmpty();
        assertThat(subscriber.ask("unsubscribe a")).isEmpty();
        released.complete(true);

        assertThat(subscriber.replies())
                .isEqualTo("*3 $9 subscribe $1 b :2 *3 $7 message $1 b $1 1 *3 $11 unsubscribe $1 a :1");
        assertThat(publisher.ask("pubsub numsub a b")).isEqualTo("*4 $1 a :0 $1 b :1");
    }

    @Test
    void idleSubscribersWriteNothing() {
        subscriber.ask("subscribe a");
        long position = leader.node.store.appliedPosition();

        leader.passSeconds(5);
        follower.passSeconds(5);

        assertThat(leader.node.store.appliedPosition()).isEqualTo(position);
    }

    @Test
    void aNodeThatIsCutOffCountsAgainOnceItIsBack() {
        subscriber.ask("subscribe a", "psubscribe *");

        leader.loseOtherNodes();
        assertThat(publisher.ask("publish a 1")).isEqualTo(":0");

        follower.passSeconds(2);
        assertThat(publisher.ask("publish a 1")).isEqualTo(":2");
    }

    @Test
    void aRestartedNodeDropsItsEarlierSubscribers() {
        subscriber.ask("subscribe a");

        leader.addNode(2).passSeconds(2);

        assertThat(publisher.ask("publish a 1")).isEqualTo(":0");
    }

    @Test
    void subscriptionsFromBeforeAnUpgradeCountAfterIt() {
        leader.node.version = 3;
        follower.node.version = 3;
        subscriber.ask("subscribe a");
        assertThat(follower.connect().ask("multi", "publish a 1", "pubsub numsub a", "exec"))
                .endsWith("*2 :1 *2 $1 a :1");
        assertThat(publisher.ask("publish a 1")).isEqualTo(":0");

        leader.node.version = 4;
        follower.node.version = 4;
        follower.passSeconds(3);

        assertThat(publisher.ask("publish a 1")).isEqualTo(":1");
    }

    @Test
    void subscribingWorksOnAFullDiskAndCountsOnceThereIsSpace() {
        subscriber.ask("subscribe a");
        follower.node.otherwise = run -> FakeNode.failed(KvErrorCode.DISK_FULL);
        assertThat(subscriber.ask("subscribe b", "unsubscribe a")).endsWith("$1 a :1");

        follower.node.otherwise = Supplier::get;
        follower.passSeconds(2);

        assertThat(publisher.ask("pubsub channels")).isEqualTo("*1 $1 b");
    }

    @Test
    void manySubscriptionsShareFewWrites() {
        subscriber.ask("subscribe first");
        int calls = follower.node.programCalls;

        subscriber.ask(
                IntStream.range(0, 3_000).mapToObj(i -> "subscribe c" + i).toArray(String[]::new));

        assertThat(publisher.ask("pubsub channels")).startsWith("*3001 ");
        assertThat(follower.node.programCalls - calls).isLessThan(10);
    }

    @Test
    void aBackupBringsNeitherSubscribersNorBlockedClients() throws IOException {
        subscriber.ask("subscribe a");
        follower.connect().ask("blpop k 0");

        ProgramClient restored = new ProgramClient(Backups.restoredAfter(leader.node, 1));

        assertThat(restored.ask("publish", "a", 1)).isEqualTo(":0");
        restored.ask("rpush", "k", "x");
        assertThat(restored.ask("llen", "k")).isEqualTo(":1");
    }

    @Test
    void aMessageCostsLittleBesidePatternsThatBeginDifferently() {
        IntStream.range(0, 2_000).forEach(i -> subscriber.send("psubscribe user:" + i + ":*"));
        subscriber.replies();
        ProgramClient program = new ProgramClient(leader.node);

        assertThat(program.ask("publish", "user:1234:a", "x")).isEqualTo(":1");
        assertThat(leader.node.lastSteps).isLessThan(60_000);
    }

    @Test
    void skippingPatternsMissesNoneThatMatches() {
        Random random = new Random(1);
        Supplier<String> text = () -> random.ints(1 + random.nextInt(5), 0, 12)
                .mapToObj(i -> "!!00AAaz*?[\\".substring(i, i + 1))
                .collect(Collectors.joining());
        Set<String> patterns = Stream.generate(text).limit(3_000).collect(Collectors.toSet());
        patterns.forEach(pattern -> subscriber.sendPart(
                Text.of(new Reply(false).strings(List.of("psubscribe", pattern)).bytes())));
        subscriber.replies();

        ProgramClient program = new ProgramClient(leader.node);
        Stream.generate(text)
                .limit(200)
                .forEach(channel -> assertThat(program.ask("publish", channel, "x"))
                        .as(channel)
                        .isEqualTo(":"
                                + patterns.stream()
                                        .filter(pattern ->
                                                ChannelPattern.matches(Text.bytes(pattern), Text.bytes(channel)))
                                        .count()));
    }
}
