package io.quorate.kv.resp.subscriber;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.concurrent.EventExecutor;
import io.quorate.api.Bytes;
import io.quorate.kv.protocol.BufferLimit;
import io.quorate.kv.protocol.ClientBudget;
import io.quorate.kv.protocol.FrontEndLimits;
import io.quorate.kv.resp.FakeNode;
import io.quorate.kv.resp.batch.Batchers;
import io.quorate.kv.resp.batch.LargeGate;
import io.quorate.kv.resp.enrolment.Enrolment;
import io.quorate.kv.resp.program.data.Event;
import io.quorate.kv.resp.program.pubsub.ChannelPattern;
import io.quorate.kv.resp.program.pubsub.SubscriptionKind;
import io.quorate.kv.resp.program.wire.Text;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SubscriptionsTest {
    private static final Bytes NEWS = Text.bytes("news");

    private final ClientBudget budget =
            ClientBudget.of(new FrontEndLimits(100, 100, 2 << 20, 6 << 20, Duration.ZERO, Duration.ZERO));
    private final Channels node = new Channels(budget, unstoredCounts());
    private final List<Subscriptions> loops = List.of(node.addLoop(Runnable::run), node.addLoop(Runnable::run));

    private static final class Peer implements Subscriber.Output {
        final Subscriber subscriber;
        final List<SharedBytes> frames = new ArrayList<>();
        boolean usesResp3;
        int flushes;
        boolean isClosed;

        Peer(Subscriptions loop, long afterVersion) {
            subscriber = new Subscriber(loop, this);
            subscriber.beginAfter(afterVersion);
        }

        List<String> takeMessages() {
            List<String> messages = frames.stream()
                    .map(frame -> Text.of(frame.bytes())
                            .replaceAll("[*>$]\\d+\r\n", "")
                            .replace("\r\n", " ")
                            .strip())
                    .toList();
            frames.clear();
            return messages;
        }

        @Override
        public boolean mayReceive(Bytes channel, Bytes payload) {
            return true;
        }

        @Override
        public boolean isResp3() {
            return usesResp3;
        }

        @Override
        public void push(SharedBytes message) {
            frames.add(message);
        }

        @Override
        public void flush() {
            flushes++;
        }

        @Override
        public long backlogBytes() {
            return 0;
        }

        @Override
        public void disconnect(String reason) {
            isClosed = true;
            subscriber.close();
        }
    }

    private record Subscription(Peer peer, SubscriptionKind kind, String name) {
        /** Patterns are a letter with a star. */
        boolean covers(String channel, boolean isShard) {
            return isShard == (kind == SubscriptionKind.SHARD_CHANNEL)
                    && (kind == SubscriptionKind.PATTERN ? channel.charAt(0) == name.charAt(0) : channel.equals(name));
        }

        String message(String channel) {
            return switch (kind) {
                        case CHANNEL -> "message ";
                        case PATTERN -> "pmessage " + name + " ";
                        case SHARD_CHANNEL -> "smessage ";
                    }
                    + channel
                    + " text";
        }
    }

    @Test
    void deliversAndCountsAcrossEventLoopsWhileSubscriptionsComeAndGo() {
        Random random = new Random(1);
        List<Peer> peers = IntStream.range(0, 6)
                .mapToObj(i -> new Peer(loops.get(i % 2), 0))
                .toList();
        List<String> names = List.of("a*", "b*", "a1", "b1");
        Set<Subscription> model = new HashSet<>();
        for (int version = 1; version < 400; version++) {
            Peer peer = peers.get(random.nextInt(peers.size()));
            SubscriptionKind kind = List.of(SubscriptionKind.values()).get(random.nextInt(3));
            String name = names.get(random.nextInt(kind == SubscriptionKind.PATTERN ? 2 : 4));
            if (random.nextBoolean()) {
                peer.subscriber.add(kind, Text.bytes(name));
                model.add(new Subscription(peer, kind, name));
            } else {
                peer.subscriber.remove(kind, Text.bytes(name));
                model.remove(new Subscription(peer, kind, name));
            }
            assertThat(node.names(kind))
                    .isEqualTo(model.stream()
                            .filter(each -> each.kind() == kind)
                            .map(each -> Text.bytes(each.name()))
                            .collect(Collectors.toSet()));
            publishAndCheck(version, names.get(random.nextInt(4)), random.nextBoolean(), peers, model);
        }

        peers.forEach(peer -> peer.subscriber.close());
        assertThat(loops).noneMatch(Subscriptions::isListening);
        assertThat(peers).allMatch(peer -> peer.subscriber.heldBytes() == 0 && !peer.subscriber.isSubscribed());
    }

    private void publishAndCheck(
            long version, String channel, boolean isShard, List<Peer> peers, Set<Subscription> model) {
        Bytes name = Text.bytes(channel);
        Bytes text = Text.bytes("text");
        loops.forEach(loop ->
                loop.onEvent(version, isShard ? new Event.ShardMessage(name, text) : new Event.Message(name, text)));
        List<Subscription> reached = model.stream()
                .filter(each -> each.covers(channel, isShard))
                .sorted(Comparator.comparing(Subscription::kind))
                .toList();
        assertThat(node.receivers(isShard ? SubscriptionKind.SHARD_CHANNEL : SubscriptionKind.CHANNEL, name))
                .isEqualTo(reached.size());
        for (Peer peer : peers) {
            assertThat(peer.takeMessages())
                    .isEqualTo(reached.stream()
                            .filter(each -> each.peer().equals(peer))
                            .map(each -> each.message(channel))
                            .toList());
        }
    }

    @Test
    void aRepeatedSubscriptionGetsEachMessageAfterItsVersionOnce() {
        Peer peer = subscribe(10);
        peer.subscriber.add(SubscriptionKind.CHANNEL, NEWS);

        publish(10);
        publish(11);

        assertThat(peer.takeMessages()).containsExactly("message news 11");
    }

    @Test
    void aMessageIsEncodedOnceForEachProtocolAndFlushedOnceForABatch() {
        List<Peer> peers = List.of(subscribe(0), subscribe(0), subscribe(0), subscribe(9));
        peers.get(2).usesResp3 = true;

        publish(1);
        publish(2);
        loops.get(0).flush();
        loops.get(0).flush();

        assertThat(peers.get(0).frames.get(0)).isSameAs(peers.get(1).frames.get(0));
        assertThat(Text.of(peers.get(0).frames.get(0).bytes())).startsWith("*3");
        assertThat(Text.of(peers.get(2).frames.get(0).bytes())).startsWith(">3");
        assertThat(peers).map(peer -> peer.flushes).containsExactly(1, 1, 1, 0);
    }

    @Test
    void aGapSparesTheSubscriptionsThatBeginAtItsEnd() {
        List<Peer> peers = List.of(subscribe(9), subscribe(10), subscribe(11));

        loops.get(0).onGap(10);

        assertThat(peers).map(peer -> peer.isClosed).containsExactly(true, false, false);
    }

    @Test
    void aFrameHoldsMemoryOnceUntilItsLastHolderReleasesIt() {
        BufferLimit buffers = budget.buffers();
        SharedBytes frame = new SharedBytes(Bytes.wrap(new byte[1 << 16]), buffers.open(() -> {}));

        frame.retain();
        frame.retain();
        assertThat(buffers.heldBytes()).isEqualTo(1 << 16);
        frame.release();
        assertThat(buffers.heldBytes()).isEqualTo(1 << 16);
        frame.release();
        assertThat(buffers.heldBytes()).isZero();
    }

    @Test
    void aLongChannelIsCostlyOnlyForAPatternThatBacktracks() {
        Bytes channel = Text.bytes("a".repeat(200_000));

        assertThat(ChannelPattern.match(Text.bytes("*a"), channel)).isEqualTo(ChannelPattern.Outcome.MATCH);
        assertThat(ChannelPattern.match(Text.bytes("*:done"), channel)).isEqualTo(ChannelPattern.Outcome.MISMATCH);
        assertThat(ChannelPattern.match(Text.bytes("*" + "a".repeat(1_000) + "b"), channel))
                .isEqualTo(ChannelPattern.Outcome.TOO_COSTLY);
    }

    private Peer subscribe(long afterVersion) {
        Peer peer = new Peer(loops.get(0), afterVersion);
        peer.subscriber.add(SubscriptionKind.CHANNEL, NEWS);
        return peer;
    }

    private void publish(long version) {
        loops.get(0).onEvent(version, new Event.Message(NEWS, Text.bytes(Long.toString(version))));
    }

    /** Counts on an event loop that never runs. */
    private static SubscriberCounts unstoredCounts() {
        FakeNode fake = new FakeNode();
        EventExecutor loop = new EmbeddedChannel().eventLoop();
        return new SubscriberCounts(
                new Enrolment(fake, loop, Batchers.settling(fake, loop, new LargeGate(() -> true))));
    }
}
