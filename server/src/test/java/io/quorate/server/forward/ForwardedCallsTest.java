package io.quorate.server.forward;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Channel;
import io.quorate.api.ClusterId;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.NodeId;
import io.quorate.api.Transport;
import io.quorate.runtime.forward.ForwardLink;
import io.quorate.runtime.peer.HandDelivered;
import io.quorate.runtime.peer.PeerCalls;
import io.quorate.support.Burst;
import io.quorate.support.ReservedGroups;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ForwardedCallsTest {
    private static final NodeId FOLLOWER = NodeId.of(1);
    private static final NodeId LEADER = NodeId.of(2);
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final int OPEN_BYTES_MAX = 100_000;

    private final Map<NodeId, EnvelopeListener> listeners = new TreeMap<>();
    private final Map<NodeId, Long> connectedBoots = new TreeMap<>();
    private final List<Envelope> travelling = new ArrayList<>();
    private final List<Channel> channels = new ArrayList<>();
    private final List<Runnable> polls = new ArrayList<>();
    private final List<String> handled = new ArrayList<>();
    private Predicate<Envelope> isRefused = envelope -> false;
    private CompletableFuture<Void> served = CompletableFuture.completedFuture(null);
    private long connection;
    private long nanos;
    private long lastBoot;

    private ForwardedCalls follower = boot(FOLLOWER);

    ForwardedCallsTest() {
        boot(LEADER);
    }

    private ForwardedCalls boot(NodeId self) {
        long boot = ++lastBoot;
        connectedBoots.put(self, boot);
        Transport transport = new HandDelivered(self, listeners, (channel, envelope) -> {
            channels.add(channel);
            return !isRefused.test(envelope) && travelling.add(envelope);
        });
        ForwardLink link = new ForwardLink(
                new PeerCalls.Route(new ClusterId("test"), self, transport, ReservedGroups.FORWARDED_CALLS),
                new ForwardLink.Sizes(1 << 20, 1 << 10));
        ForwardedCalls calls = new ForwardedCalls(link, new Host(boot), OPEN_BYTES_MAX, (from, request) -> {
            handled.add(request.toUtf8());
            return served.thenApply(now -> request);
        });
        calls.start();
        return calls;
    }

    private final class Host implements ForwardedCalls.Host {
        private final long boot;

        Host(long boot) {
            this.boot = boot;
        }

        @Override
        public long boot() {
            return boot;
        }

        @Override
        public Optional<ForwardedCalls.Connection> connectionTo(NodeId peer) {
            return Optional.ofNullable(connectedBoots.get(peer))
                    .map(its -> new ForwardedCalls.Connection(its, connection));
        }

        @Override
        public long nanoTime() {
            return nanos;
        }

        @Override
        public void poll(Runnable task) {
            polls.add(task);
        }
    }

    private CompletableFuture<Bytes> call(String request) {
        return follower.call(LEADER, Bytes.utf8(request), TIMEOUT_NANOS);
    }

    private void deliver(Envelope envelope) {
        listeners.get(envelope.to()).onEnvelope(Channel.MESSAGES, envelope);
    }

    private void deliverAll() {
        while (!travelling.isEmpty()) {
            deliver(travelling.remove(0));
        }
    }

    private void pass(long more) {
        nanos += more;
        List<Runnable> due = List.copyOf(polls);
        polls.clear();
        due.forEach(Runnable::run);
    }

    private static Throwable failureOf(CompletableFuture<Bytes> answer) {
        assertThat(answer).isCompletedExceptionally();
        return answer.handle((bytes, failure) -> failure).join();
    }

    private static boolean wasSent(CompletableFuture<Bytes> answer) {
        return ((NoAnswer) failureOf(answer)).wasSent();
    }

    @Test
    void callsThatAreReorderedAndDuplicatedRunOnce() {
        CompletableFuture<Bytes> first = call("a");
        CompletableFuture<Bytes> second = call("b");
        List<Envelope> copies = List.copyOf(travelling);
        Collections.reverse(travelling);
        travelling.addAll(copies);
        deliverAll();
        call("c");
        deliverAll();
        copies.forEach(this::deliver);

        assertThat(first).isCompletedWithValue(Bytes.utf8("a"));
        assertThat(second).isCompletedWithValue(Bytes.utf8("b"));
        assertThat(handled).containsExactly("b", "a", "c");
    }

    @Test
    void aCopyDoesNotRunAtTheNextBootOfTheLeader() {
        CompletableFuture<Bytes> answer = call("a");
        Envelope request = travelling.remove(0);
        deliver(request);
        travelling.clear();

        boot(LEADER);
        deliver(request);
        pass(TIMEOUT_NANOS / 100);

        assertThat(handled).containsExactly("a");
        assertThat(wasSent(answer)).isTrue();
    }

    @Test
    void theBootsOfAFollowerAreKeptApart() {
        call("old");
        Envelope request = travelling.remove(0);
        deliver(request);
        Envelope oldAnswer = travelling.remove(0);

        follower = boot(FOLLOWER);
        CompletableFuture<Bytes> answer = call("new");
        deliver(oldAnswer);
        deliverAll();
        deliver(request);

        assertThat(answer).isCompletedWithValue(Bytes.utf8("new"));
        assertThat(handled).containsExactly("old", "new");
    }

    @Test
    void aCallThatHasTimedOutDoesNotRunAfterALaterOne() {
        CompletableFuture<Bytes> late = call("late");
        Envelope delayed = travelling.remove(0);
        pass(TIMEOUT_NANOS - 1);
        assertThat(late).isNotDone();
        pass(1);
        call("next");
        deliverAll();
        deliver(delayed);

        assertThat(wasSent(late)).isTrue();
        assertThat(handled).containsExactly("next");
        pass(1);
        assertThat(polls).isEmpty();
    }

    @Test
    void aLostConnectionEndsTheOpenCallsAndSendsNoFurtherOnes() {
        CompletableFuture<Bytes> open = call("a");
        connectedBoots.remove(LEADER);
        pass(TIMEOUT_NANOS / 100);

        assertThat(wasSent(open)).isTrue();
        assertThat(wasSent(call("b"))).isFalse();
        assertThat(travelling).hasSize(1);
    }

    @Test
    void aNewConnectionEndsTheOpenCallsAndTakesFurtherOnesAtOnce() {
        CompletableFuture<Bytes> open = call("a");
        travelling.clear();
        connection++;
        pass(TIMEOUT_NANOS / 100);
        CompletableFuture<Bytes> next = call("b");
        deliverAll();

        assertThat(wasSent(open)).isTrue();
        assertThat(next).isCompletedWithValue(Bytes.utf8("b"));
    }

    @Test
    void whatTheTransportRefusesFailsAtOnce() {
        isRefused = envelope -> true;
        assertThat(wasSent(call("a"))).isFalse();

        isRefused =
                envelope -> envelope.from().equals(LEADER) && envelope.payload().size() > 100;
        CompletableFuture<Bytes> large = call("x".repeat(100));
        deliverAll();
        assertThat(wasSent(large)).isTrue();
    }

    @Test
    void aSlowCallIsProbedEverLessOftenAndNotSentAgain() {
        served = new CompletableFuture<>();
        CompletableFuture<Bytes> answer = call("x".repeat(10_000));
        deliverAll();

        for (int i = 0; i < 90; i++) {
            pass(TIMEOUT_NANOS / 100);
        }
        assertThat(travelling).hasSize(5).allMatch(probe -> probe.payload().size() == ForwardLink.ITEM_HEADER_BYTES);
        assertThat(channels).as("behind the call").containsOnly(Channel.BULK);
        deliverAll();
        assertThat(answer).isNotDone();

        served.complete(null);
        deliverAll();
        assertThat(answer).isCompleted().isNotCompletedExceptionally();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aProbeEndsACallThatWasLostOrWhoseAnswerWas(boolean hasArrived) {
        CompletableFuture<Bytes> answer = call("a");
        if (hasArrived) {
            deliver(travelling.remove(0));
        }
        travelling.clear();

        pass(TIMEOUT_NANOS / 10);
        deliverAll();

        assertThat(wasSent(answer)).isTrue();
        assertThat(handled).hasSize(hasArrived ? 1 : 0);
    }

    @Test
    void theAnswerToAProbeDoesNotOvertakeALargeAnswer() {
        call("x".repeat(10_000));
        deliver(travelling.remove(0));
        pass(TIMEOUT_NANOS / 10);
        deliver(travelling.remove(1));

        assertThat(channels).hasSize(4).containsOnly(Channel.BULK);
    }

    @Test
    void aCallEndsOnceItsReceiverNoLongerLeads() {
        AtomicBoolean isReplaced = new AtomicBoolean();
        CompletableFuture<Bytes> answer = follower.call(LEADER, Bytes.utf8("a"), TIMEOUT_NANOS, isReplaced::get);
        pass(1);
        assertThat(answer).isNotDone();

        isReplaced.set(true);
        pass(1);

        assertThat(wasSent(answer)).isTrue();
    }

    @Test
    void callsBeyondTheLimitsAreRefusedUntilOthersHaveEnded() {
        String large = "x".repeat(OPEN_BYTES_MAX / 2 + 1);
        call(large);

        assertThat(failureOf(call(large))).hasMessageContaining("the size of forwarded calls");
        deliverAll();
        assertThat(failureOf(call("x".repeat(follower.bytesMax() + 1)))).hasMessageContaining("a forwarded call");
        CompletableFuture<Bytes> largest = call("x".repeat(follower.bytesMax()));
        deliverAll();
        assertThat(largest).isCompleted().isNotCompletedExceptionally();
        assertThat(channels).containsOnly(Channel.BULK);
    }

    @Test
    void theCallsOfABurstShareAnEnvelope() {
        Burst.run(() -> List.of("a", "b", "c").forEach(this::call));
        deliver(travelling.remove(0));

        assertThat(handled).containsExactly("a", "b", "c");
        assertThat(channels).containsExactly(Channel.MESSAGES, Channel.MESSAGES);
    }

    @Test
    void closingEndsTheOpenCalls() {
        CompletableFuture<Bytes> open = call("a");
        follower.close();

        assertThat(wasSent(open)).isTrue();
        assertThat(wasSent(call("b"))).isFalse();
    }
}
