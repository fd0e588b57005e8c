package io.quorate.testkit.transport;

import static io.quorate.testkit.transport.TransportRig.CLUSTER;
import static io.quorate.testkit.transport.TransportRig.LIMITS;
import static io.quorate.testkit.transport.TransportRig.ONE;
import static io.quorate.testkit.transport.TransportRig.THREE;
import static io.quorate.testkit.transport.TransportRig.TWO;
import static io.quorate.testkit.transport.TransportRig.await;
import static io.quorate.testkit.transport.TransportRig.handshake;
import static io.quorate.testkit.transport.TransportRig.link;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.Channel;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.NodeId;
import io.quorate.api.Transport;
import io.quorate.testkit.transport.TransportRig.Arrivals;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Tests the delivery of envelopes, and the limits on their size and number. */
abstract class TransportDeliveryTck extends TransportFixture {

    @Test
    void anEnvelopeArrivesAsItWasSentOnBothChannels() {
        Arrivals atOne = new Arrivals();
        Arrivals atTwo = new Arrivals();
        Transport one = started(ONE, atOne);
        Transport two = started(TWO, atTwo);
        introduce(one, two);
        for (Channel channel : Channel.values()) {
            Envelope there = envelope(ONE, TWO, "to two by " + channel);
            Envelope back = envelope(TWO, ONE, "to one by " + channel);
            sendUntilItArrives(one, channel, there, atTwo);
            sendUntilItArrives(two, channel, back, atOne);
            assertThat(atTwo.all).contains(there);
            assertThat(atOne.all).contains(back);
        }
        assertThat(link(one, TWO).connected()).isTrue();
        await("the sender to count both", () -> link(one, TWO).sent() >= 2);
        await("the receiver to count them", () -> link(two, ONE).receivedBytes() > 0);
        assertThat(link(one, TWO).problem()).isEmpty();
    }

    @Test
    void promptListenersThatAnswerAreNotCalledFromWithin() {
        Transport[] ends = new Transport[2];
        int rounds = 1_000;
        AtomicInteger answers = new AtomicInteger();
        AtomicInteger within = new AtomicInteger();
        for (int end = 0; end < 2; end++) {
            int mine = end;
            NodeId self = NodeId.of(end + 1);
            NodeId other = NodeId.of(2 - end);
            ThreadLocal<Boolean> busy = ThreadLocal.withInitial(() -> false);
            Envelope answer = envelope(self, other, "again");
            ends[end] = create(handshake(self));
            ends[end].listen(0, EnvelopeListener.prompt((channel, envelope) -> {
                within.addAndGet(busy.get() ? 1 : 0);
                busy.set(true);
                if (answers.incrementAndGet() < rounds) {
                    ends[mine].send(channel, answer);
                }
                busy.set(false);
            }));
            ends[end].start();
        }
        introduce(ends);
        await("an envelope to arrive", () -> {
            ends[0].send(Channel.MESSAGES, envelope(ONE, TWO, "first"));
            return answers.get() > 0;
        });
        while (answers.get() < rounds) {
            int before = answers.get();
            // Any envelope may be lost, and then the rounds end.
            AtomicInteger polls = new AtomicInteger();
            await("answers to answers", () -> {
                if (polls.incrementAndGet() % 100 == 0) {
                    ends[0].send(Channel.MESSAGES, envelope(ONE, TWO, "first"));
                }
                return answers.get() > before || before >= rounds;
            });
        }
        assertThat(within).hasValue(0);
    }

    @Test
    void senderAndReceiverShareNoBytes() {
        Arrivals atTwo = new Arrivals();
        Transport one = started(ONE, new Arrivals());
        Transport two = started(TWO, atTwo);
        introduce(one, two);
        sendUntilItArrives(one, Channel.MESSAGES, envelope(ONE, TWO, "hello"), atTwo);
        byte[] mine = {1, 2, 3};
        Bytes expected = Bytes.copyOf(mine);
        await("an envelope to arrive", () -> {
            byte[] used = mine.clone();
            one.send(Channel.MESSAGES, envelope(ONE, TWO, Bytes.wrap(used)));
            await("it to leave", () -> link(one, TWO).queued() == 0);
            return atTwo.all.stream().anyMatch(e -> e.payload().equals(expected));
        });
        Envelope arrived = atTwo.all.get(atTwo.all.size() - 1);
        assertThat(arrived.payload().asByteBuffer().isReadOnly()).isTrue();
    }

    @Test
    void deliveryIsNeverOnTheStackOfTheSend() {
        AtomicInteger depth = new AtomicInteger();
        AtomicBoolean nested = new AtomicBoolean();
        AtomicInteger count = new AtomicInteger();
        Thread sender = Thread.currentThread();
        Transport one = create(handshake(ONE));
        Transport two = create(handshake(TWO));
        AtomicBoolean onSender = new AtomicBoolean();
        two.listen(0, (channel, envelope) -> {
            onSender.compareAndSet(false, Thread.currentThread() == sender);
            nested.compareAndSet(false, depth.incrementAndGet() > 1);
            if (count.incrementAndGet() < 100) {
                two.send(Channel.MESSAGES, envelope(TWO, ONE, "ping"));
            }
            depth.decrementAndGet();
        });
        one.listen(0, (channel, envelope) -> one.send(Channel.MESSAGES, envelope(ONE, TWO, "pong")));
        one.start();
        two.start();
        introduce(one, two);
        // Any envelope may be lost, as while the way back still connects, and then the rounds end.
        AtomicInteger polls = new AtomicInteger();
        await("fifty rounds", () -> {
            if (polls.getAndIncrement() % 100 == 0) {
                one.send(Channel.MESSAGES, envelope(ONE, TWO, "first"));
            }
            return count.get() >= 50;
        });
        assertThat(onSender).isFalse();
        assertThat(nested).isFalse();
    }

    @Test
    void oneSendersEnvelopesAreDeliveredOneAtATime() {
        AtomicInteger inside = new AtomicInteger();
        AtomicBoolean together = new AtomicBoolean();
        AtomicInteger count = new AtomicInteger();
        Transport one = started(ONE, new Arrivals());
        Transport two = create(handshake(TWO));
        two.listen(0, (channel, envelope) -> {
            together.compareAndSet(false, inside.incrementAndGet() > 1);
            Thread.onSpinWait();
            count.incrementAndGet();
            inside.decrementAndGet();
        });
        two.start();
        introduce(one, two);
        await("a thousand envelopes", () -> {
            one.send(Channel.MESSAGES, envelope(ONE, TWO, "x"));
            return count.get() >= 1_000;
        });
        assertThat(together).isFalse();
    }

    @Test
    void envelopesForAGroupWithoutListenerAreDropped() {
        Arrivals atTwo = new Arrivals();
        Transport one = started(ONE, new Arrivals());
        Transport two = started(TWO, atTwo);
        introduce(one, two);
        sendUntilItArrives(one, Channel.MESSAGES, envelope(ONE, TWO, "a"), atTwo);
        Envelope forNobody = new Envelope(CLUSTER, 9, 0, ONE, TWO, 0, Bytes.utf8("for nobody"));
        await("the drop to be counted", () -> {
            one.send(Channel.MESSAGES, forNobody);
            return link(two, ONE).dropped() > 0;
        });
        sendUntilItArrives(one, Channel.MESSAGES, envelope(ONE, TWO, "b"), atTwo);
        assertThat(atTwo.contains("for nobody")).isFalse();
    }

    @Test
    void nothingIsDeliveredAfterUnlisten() throws InterruptedException {
        CountDownLatch inside = new CountDownLatch(1);
        CountDownLatch mayLeave = new CountDownLatch(1);
        AtomicInteger calls = new AtomicInteger();
        Transport one = started(ONE, new Arrivals());
        Transport two = create(handshake(TWO));
        two.listen(0, (channel, envelope) -> {
            calls.incrementAndGet();
            inside.countDown();
            awaitQuietly(mayLeave);
        });
        two.start();
        introduce(one, two);
        await("a call", () -> {
            one.send(Channel.MESSAGES, envelope(ONE, TWO, "x"));
            return inside.getCount() == 0;
        });
        Thread ender = new Thread(() -> two.unlisten(0));
        ender.start();
        ender.join(50);
        assertThat(ender.isAlive())
                .as("unlisten waits for the call in progress")
                .isTrue();
        mayLeave.countDown();
        ender.join();
        int before = calls.get();
        for (int i = 0; i < 10; i++) {
            one.send(Channel.MESSAGES, envelope(ONE, TWO, "late"));
        }
        Arrivals again = new Arrivals();
        two.listen(0, again);
        sendUntilItArrives(one, Channel.MESSAGES, envelope(ONE, TWO, "again"), again);
        assertThat(calls.get()).isEqualTo(before);
    }

    @Test
    void aListenerThatThrowsDoesNotStopTheNextDelivery() {
        AtomicInteger calls = new AtomicInteger();
        Transport one = started(ONE, new Arrivals());
        Transport two = create(handshake(TWO));
        two.listen(0, (channel, envelope) -> {
            calls.incrementAndGet();
            throw new IllegalStateException("on purpose");
        });
        two.start();
        introduce(one, two);
        await("several deliveries", () -> {
            one.send(Channel.MESSAGES, envelope(ONE, TWO, "x"));
            return calls.get() >= 3;
        });
    }

    @Test
    void aGroupHasOneListener() {
        Transport one = create(handshake(ONE));
        one.listen(0, new Arrivals());
        assertThatThrownBy(() -> one.listen(0, new Arrivals())).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void aListenerMayEndItself() {
        AtomicInteger calls = new AtomicInteger();
        Transport one = started(ONE, new Arrivals());
        Transport two = create(handshake(TWO));
        two.listen(0, (channel, envelope) -> {
            two.unlisten(0);
            calls.incrementAndGet();
        });
        two.start();
        introduce(one, two);
        await("the call to end", () -> {
            one.send(Channel.MESSAGES, envelope(ONE, TWO, "x"));
            return calls.get() == 1;
        });
        Arrivals again = new Arrivals();
        two.listen(0, again);
        sendUntilItArrives(one, Channel.MESSAGES, envelope(ONE, TWO, "again"), again);
        assertThat(calls.get()).isEqualTo(1);
    }

    @Test
    void theNumbersOfAnEnvelopeArriveAtTheirBounds() {
        int group = Integer.MAX_VALUE;
        Arrivals low = new Arrivals();
        Arrivals high = new Arrivals();
        Transport one = started(ONE, new Arrivals());
        Transport two = started(TWO, low);
        two.listen(group, high);
        introduce(one, two);
        Envelope least = new Envelope(CLUSTER, 0, 0, ONE, TWO, 0, Bytes.EMPTY);
        Envelope most = new Envelope(CLUSTER, group, Integer.MAX_VALUE, ONE, TWO, 255, Bytes.utf8("x"));
        sendUntilItArrives(one, Channel.MESSAGES, least, low);
        sendUntilItArrives(one, Channel.MESSAGES, most, high);
        assertThat(low.all).containsOnly(least);
        assertThat(high.all).containsOnly(most);
    }

    @Test
    void envelopesOfManyThreadsArriveIntact() throws InterruptedException {
        Arrivals atTwo = new Arrivals();
        Transport one = started(ONE, new Arrivals());
        Transport two = started(TWO, atTwo);
        introduce(one, two);
        Set<Envelope> sent = ConcurrentHashMap.newKeySet();
        List<Thread> senders = new ArrayList<>();
        for (int sender = 0; sender < 4; sender++) {
            byte fill = (byte) sender;
            senders.add(new Thread(() -> {
                for (int i = 0; i < 200; i++) {
                    byte[] bytes = new byte[i * 5];
                    Arrays.fill(bytes, fill);
                    Envelope next = envelope(ONE, TWO, Bytes.wrap(bytes));
                    sent.add(next);
                    await("queue capacity", () -> one.send(Channel.MESSAGES, next));
                }
            }));
        }
        senders.forEach(Thread::start);
        for (Thread sender : senders) {
            sender.join();
        }
        sendUntilItArrives(one, Channel.MESSAGES, envelope(ONE, TWO, "the last"), atTwo);
        sent.add(envelope(ONE, TWO, "the last"));
        assertThat(sent).containsAll(atTwo.all);
    }

    @Test
    void payloadsAreMeasuredAtTheLimit() {
        Arrivals atTwo = new Arrivals();
        Transport one = started(ONE, new Arrivals());
        Transport two = started(TWO, atTwo);
        introduce(one, two);
        int max = LIMITS.payloadBytesMax();
        assertThat(one.payloadBytesMax()).isEqualTo(max);
        sendUntilItArrives(one, Channel.BULK, envelope(ONE, TWO, Bytes.wrap(new byte[max - 1])), atTwo);
        sendUntilItArrives(one, Channel.BULK, envelope(ONE, TWO, Bytes.wrap(new byte[max])), atTwo);
        sendUntilItArrives(one, Channel.BULK, envelope(ONE, TWO, Bytes.EMPTY), atTwo);
        int carried = one.carriedBytesMax();
        assertThat(carried).isGreaterThanOrEqualTo(max);
        Bytes beyondQueue = Bytes.wrap(new byte[(int) Math.min(carried, LIMITS.queueBytesMax() + 1)]);
        sendUntilItArrives(one, Channel.BULK, envelope(ONE, TWO, beyondQueue), atTwo);
        Envelope tooLarge = envelope(ONE, TWO, Bytes.wrap(new byte[carried + 1]));
        assertThatThrownBy(() -> one.send(Channel.BULK, tooLarge))
                .isInstanceOfSatisfying(
                        ConsensusException.class,
                        e -> assertThat(e.error()).isInstanceOf(ConsensusError.TooLarge.class));
    }

    @Test
    void aPeerThatDoesNotReadFillsItsQueueAndNobodyElsesAndTheOtherChannelStaysFree() {
        CountDownLatch mayRead = new CountDownLatch(1);
        AtomicInteger bulk = new AtomicInteger();
        Arrivals atThree = new Arrivals();
        AtomicBoolean urgent = new AtomicBoolean();
        Transport one = started(ONE, new Arrivals());
        Transport two = create(handshake(TWO));
        two.listen(0, (channel, envelope) -> {
            if (channel == Channel.BULK) {
                bulk.incrementAndGet();
                awaitQuietly(mayRead);
            } else {
                urgent.set(true);
            }
        });
        two.start();
        Transport three = started(THREE, atThree);
        introduce(one, two, three);
        try {
            Envelope large = envelope(ONE, TWO, noise(50_000));
            await("a full queue", () -> {
                boolean taken = one.send(Channel.BULK, large);
                return !taken && bulk.get() > 0 && link(one, TWO).dropped() > 0;
            });
            await("an urgent message past the full queue", () -> {
                one.send(Channel.MESSAGES, envelope(ONE, TWO, "urgent"));
                return urgent.get();
            });
            sendUntilItArrives(one, Channel.BULK, envelope(ONE, THREE, "aside"), atThree);
        } finally {
            mayRead.countDown();
        }
    }
}
