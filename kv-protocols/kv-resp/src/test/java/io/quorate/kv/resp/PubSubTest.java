package io.quorate.kv.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.wire.Role;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.ServingState;
import io.quorate.kv.resp.TestFrontEnd.Peer;
import io.quorate.kv.v1.MemberStatus;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PubSubTest {

    private final TestFrontEnd frontEnd = new TestFrontEnd();
    private final FakeNode node = frontEnd.node;
    private final Peer subscriber = frontEnd.connect();
    private final Peer second = frontEnd.connect();
    private final Peer publisher = frontEnd.connect();

    private static String message(String channel, String payload) {
        return "*3 $7 message $%d %s $%d %s".formatted(channel.length(), channel, payload.length(), payload);
    }

    private static String publish(String channel, String payload) {
        return message(channel, payload).replaceFirst("message", "publish").replace(" ", "\r\n");
    }

    @Test
    void deliversToChannelsPatternsAndShardChannels() {
        assertThat(subscriber.ask("subscribe a b a", "psubscribe a*", "ssubscribe a"))
                .isEqualTo(
                        "*3 $9 subscribe $1 a :1 *3 $9 subscribe $1 b :2 *3 $9 subscribe $1 a :2 *3 $10 psubscribe $2 a* :3 *3 $10 ssubscribe $1 a :1");
        assertThat(publisher.ask("publish a 1", "publish ab 2", "publish c 3", "spublish a 4", "spublish b 5"))
                .isEqualTo(":2 :1 :0 :1 :0");
        assertThat(subscriber.replies())
                .isEqualTo(message("a", "1")
                        + " *4 $8 pmessage $2 a* $1 a $1 1 *4 $8 pmessage $2 a* $2 ab $1 2 *3 $8 smessage $1 a $1 4");
        assertThat(publisher.ask(
                        "pubsub channels",
                        "pubsub channels b*",
                        "pubsub numsub a c",
                        "pubsub numpat",
                        "pubsub shardchannels",
                        "pubsub shardnumsub a"))
                .isEqualTo("*2 $1 a $1 b *1 $1 b *4 $1 a :1 $1 c :0 :1 *1 $1 a *2 $1 a :1");
        assertThat(publisher.ask("client list type pubsub", "info"))
                .contains("flags=P db=0 sub=2 psub=1 ssub=1", "pubsub_channels:2")
                .doesNotContain("id=2 ");

        assertThat(subscriber.ask("unsubscribe", "unsubscribe", "punsubscribe a*"))
                .isEqualTo(
                        "*3 $11 unsubscribe $1 a :2 *3 $11 unsubscribe $1 b :1 *3 $11 unsubscribe $-1 :1 *3 $12 punsubscribe $2 a* :0");
        assertThat(publisher.ask("publish a 6", "client kill type pubsub", "pubsub shardchannels"))
                .startsWith(":0 :1");
        assertThat(subscriber.replies()).isEmpty();
        assertThat(publisher.ask("pubsub shardchannels")).isEqualTo("*0");
    }

    @Test
    void resp2AllowsFewCommandsAndResp3All() {
        assertThat(subscriber.ask("subscribe a", "get k", "ping", "ping x", "reset", "get k"))
                .contains("-ERR Can't execute 'get': only")
                .endsWith("*2 $4 pong $0  *2 $4 pong $1 x +RESET $-1");
        assertThat(second.ask("hello 3", "subscribe a", "ping", "get k")).endsWith(">3 $9 subscribe $1 a :1 +PONG _");
        assertThat(publisher.ask("publish a 1")).isEqualTo(":1");
        assertThat(second.ask("blpop k 0")).isEqualTo(">3 $7 message $1 a $1 1");
        publisher.ask("publish a 2");
        assertThat(second.replies()).isEqualTo(">3 $7 message $1 a $1 2");
    }

    @Test
    void transactionsAndScriptsPublishOnlyIfTheyTakeEffect() {
        subscriber.ask("subscribe a");
        assertThat(publisher.ask("multi", "publish a 1", "exec")).endsWith("*1 :1");
        assertThat(publisher.ask("eval \"return redis.call('publish','a','2')\" 0"))
                .isEqualTo(":1");
        assertThat(publisher.ask("watch k", "set k v", "multi", "publish a 3", "exec"))
                .endsWith("*-1");
        publisher.ask("setrange big 1048575 x");
        assertThat(publisher.ask("multi", "publish a 4", "mget" + " big".repeat(65), "exec"))
                .contains("a reply needs more");
        assertThat(publisher.ask("multi", "publish a 5", "subscribe b", "exec")).contains("-EXECABORT");
        assertThat(subscriber.replies()).isEqualTo(message("a", "1") + " " + message("a", "2"));
    }

    @Test
    void aLaggingNodeDeliversNothingFromBeforeTheSubscription() {
        subscriber.ask("subscribe a");
        node.lags = true;
        publisher.ask("publish a old");
        subscriber.ask("subscribe a");
        second.ask("subscribe a");
        publisher.ask("publish a new");
        node.catchUp();
        assertThat(subscriber.replies()).isEqualTo(message("a", "old") + " " + message("a", "new"));
        assertThat(second.replies()).isEqualTo(message("a", "new"));
    }

    @Test
    void aPublishThatIsRetriedArrivesOnce() {
        subscriber.ask("subscribe a");
        node.faults.add(run -> run.get().thenCompose(lost -> FakeNode.failed(KvErrorCode.OUTCOME_UNKNOWN)));
        publisher.ask("publish a 1");
        frontEnd.passMillis(100);
        assertThat(publisher.replies()).isEqualTo(":1");
        assertThat(subscriber.replies()).isEqualTo(message("a", "1"));
    }

    @Test
    void aGapClosesTheSubscribersThatItConcerns() {
        subscriber.ask("subscribe a");
        node.lags = true;
        publisher.ask("publish a lost");
        node.skipEvents();
        second.ask("subscribe a");
        publisher.ask("publish a next");
        assertThat(subscriber.replies()).isEmpty();
        assertThat(subscriber.channel.isOpen()).isFalse();
        assertThat(second.replies()).isEqualTo(message("a", "next"));
    }

    @Test
    void anEventLoopThatFallsFarBehindClosesItsSubscribers() {
        subscriber.ask("subscribe a");
        second.ask("subscribe b");
        node.lags = true;
        IntStream.range(0, 40).forEach(i -> publisher.ask(publish("c", "x".repeat(100_000))));
        publisher.ask("publish b dropped");
        node.catchUp();
        assertThat(second.replies()).isEmpty();
        assertThat(second.channel.isOpen()).isFalse();
    }

    @Test
    void aSlowSubscriberIsClosedAndHarmsNoOther() {
        subscriber.ask("subscribe a");
        second.ask("subscribe a");
        subscriber.reads = false;
        String payload = "x".repeat(100_000);
        for (int i = 0; i < 20; i++) {
            assertThat(publisher.ask(publish("a", payload))).startsWith(":");
            assertThat(second.replies()).isEqualTo(message("a", payload));
            assertThat(subscriber.channel.isOpen()).isEqualTo(i < 10);
        }
        subscriber.replies();
        assertThat(frontEnd.buffers.heldBytes()).isZero();
    }

    @Test
    void slowSubscribersShareAMessageAndGetRepliesBehindIt() {
        List<Peer> peers = Stream.generate(frontEnd::connect).limit(50).toList();
        for (Peer peer : peers) {
            peer.ask("subscribe a");
            peer.reads = false;
        }
        String payload = "x".repeat(900_000);
        publisher.ask(publish("a", payload));
        assertThat(frontEnd.buffers.heldBytes()).isBetween(900_000L, 3_000_000L);
        for (Peer peer : peers) {
            peer.ask("unsubscribe", "quit");
            peer.reads = true;
            assertThat(peer.replies()).isEqualTo(message("a", payload) + " *3 $11 unsubscribe $1 a :0 +OK");
            assertThat(peer.channel.isOpen()).isFalse();
        }
        assertThat(frontEnd.buffers.heldBytes()).isZero();
    }

    @Test
    void slowSubscribersTogetherDoNotUseUpTheMemory() {
        List<Peer> peers = Stream.generate(frontEnd::connect).limit(10).toList();
        for (int i = 0; i < peers.size(); i++) {
            peers.get(i).ask("subscribe c" + i);
            peers.get(i).reads = false;
            assertThat(publisher.ask(publish("c" + i, "x".repeat(900_000)))).isEqualTo(":1");
            assertThat(frontEnd.buffers.heldBytes()).isLessThan(frontEnd.buffers.bytesMax() / 4 * 3);
        }
    }

    @Test
    void aCostlyPatternClosesOnlyItsSubscriber() {
        subscriber.ask("psubscribe *" + "a".repeat(2_000) + "b");
        second.ask("psubscribe *a");
        assertThat(publisher.ask("publish " + "a".repeat(4_000) + " x")).isEqualTo(":1");
        assertThat(subscriber.channel.isOpen()).isFalse();
        assertThat(second.replies()).contains("pmessage");
    }

    @Test
    void subscriptionsCountTowardsTheMemory() {
        String many = IntStream.range(0, 5_000).mapToObj(i -> " #" + i).collect(Collectors.joining());
        IntStream.range(0, 4).forEach(i -> {
            subscriber.ask("subscribe" + many.replace("#", i + "-"));
            frontEnd.passMillis(50);
        });
        subscriber.replies();
        assertThat(subscriber.ask("subscribe more")).startsWith("-OOM");
        subscriber.send("unsubscribe");
        frontEnd.passMillis(50);
        assertThat(subscriber.replies()).endsWith(":0");
        assertThat(frontEnd.buffers.heldBytes()).isZero();
    }

    @Test
    void aSubscriberIsNeverIdleButNeedsItsRole() {
        publisher.ask("config set timeout 5");
        node.tokens.putAll(Map.of("r", Role.READ, "w", Role.WRITE));
        assertThat(second.ask("subscribe a")).startsWith("-NOAUTH");
        assertThat(subscriber.ask("auth r", "publish a 1", "subscribe a"))
                .startsWith("+OK -NOPERM publish needs the role write, and default has read *3");
        subscriber.idle(100);
        subscriber.reads = false;
        publisher.ask("auth w", "publish a 1");
        subscriber.idle(1);
        assertThat(subscriber.channel.isOpen()).isTrue();
        node.tokens.remove("r");
        subscriber.idle(1);
        assertThat(subscriber.channel.isOpen()).isFalse();
    }

    @Test
    void aSubscriptionThatIsConfirmedTooLateLeavesNothingBehind() {
        subscriber.send("subscribe a");
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        node.faults.add(run -> released.thenCompose(go -> run.get()));
        subscriber.replies();
        subscriber.channel.close();
        released.complete(true);
        frontEnd.passMillis(1);
        assertThat(publisher.ask("pubsub numsub a")).isEqualTo("*2 $1 a :0");
    }

    @Test
    void keySpaceEventsFollowTheReplicatedSetting() {
        subscriber.ask("subscribe __keyspace@0__:k __keyevent@0__:expired");
        publisher.ask("set k v");
        assertThat(publisher.ask("config set notify-keyspace-events xEK$")).isEqualTo("+OK");
        publisher.ask("del k", "set k v px 5");
        node.tick(5);
        assertThat(subscriber.replies())
                .isEqualTo(message("__keyspace@0__:k", "set")
                        + " "
                        + message("__keyspace@0__:k", "expired")
                        + " "
                        + message("__keyevent@0__:expired", "k"));
    }

    @Test
    void sentinelClientsHearOfANewLeader() {
        for (int id = 1; id <= 2; id++) {
            node.status.addMembers(
                    MemberStatus.newBuilder().setNode(id).setVotes(true).setClientAddress("host" + id + ":6379"));
        }
        subscriber.ask("subscribe +switch-master");
        second.ask("psubscribe *");
        node.state = ServingState.ELECTING;
        subscriber.idle(1);
        node.state = ServingState.SERVING;
        node.status.setLeader(2);
        subscriber.idle(1);
        subscriber.idle(1);
        second.idle(1);
        assertThat(subscriber.replies())
                .isEqualTo(message("+switch-master", "test host1 6379 host2 6379")
                        + " "
                        + message("+switch-master", "mymaster host1 6379 host2 6379"));
        assertThat(second.replies()).isEmpty();
    }

    @Test
    void laterSubscriptionsOfAConnectionBeginBeforeTheirConfirmationIsRead() {
        subscriber.ask("subscribe a");
        int calls = node.programCalls;
        subscriber.send("subscribe b", "subscribe c");
        assertThat(node.programCalls).isEqualTo(calls);
        assertThat(publisher.ask("publish c 1")).isEqualTo(":1");
        assertThat(subscriber.replies()).endsWith(":3 " + message("c", "1"));
    }

    @Test
    void aLargeMessageForManyPatternsClosesOnlyTheirSlowSubscriber() {
        subscriber.ask("psubscribe"
                + IntStream.range(1, 200).mapToObj(i -> " a" + "*".repeat(i)).collect(Collectors.joining()));
        second.ask("subscribe a");
        subscriber.reads = false;
        publisher.ask(publish("a", "x".repeat(900_000)));
        assertThat(subscriber.channel.isOpen()).isFalse();
        assertThat(second.channel.isOpen()).isTrue();
    }

    @Test
    void aStalledSubscriberOfAQuietChannelShieldsNoOther() {
        subscriber.ask("subscribe quiet");
        subscriber.reads = false;
        publisher.ask(publish("quiet", "x".repeat(1_000_000)));
        for (int i = 0; i < 12; i++) {
            Peer slow = frontEnd.connect();
            slow.ask("subscribe c" + i);
            slow.reads = false;
            assertThat(publisher.ask(publish("c" + i, "x".repeat(450_000)))).isEqualTo(":1");
        }
        assertThat(subscriber.channel.isOpen()).isFalse();
    }

    @Test
    void aClientWithoutTheRoleAdminListsOnlyItself() {
        node.tokens.put("w", Role.WRITE);
        assertThat(second.ask("auth w", "client list")).contains("id=2 ").doesNotContain("id=1 ");
    }
}
