package io.quorate.support.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.support.ThreadSet;
import io.quorate.support.net.AddressRace.Order;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The test plays the name server and the attempts, so no socket is opened. */
@Timeout(30)
class AddressRaceTest {

    private static final Duration LONG = Duration.ofMinutes(5);
    private static final InetAddress A = loopback(1);
    private static final InetAddress B = loopback(2);
    private static final InetAddress C = loopback(3);

    private record Attempt(InetAddress address, CompletableFuture<String> outcome) {}

    private final BlockingQueue<List<InetAddress>> answers = new LinkedBlockingQueue<>();
    private final AtomicInteger asked = new AtomicInteger();
    private final HostLookups lookups = new HostLookups(this::answer);
    private final ScheduledExecutorService loop = new ThreadSet().newTimer("race");
    private final BlockingQueue<Attempt> attempts = new LinkedBlockingQueue<>();
    private final List<String> closed = new CopyOnWriteArrayList<>();

    private static InetAddress loopback(int last) {
        try {
            return InetAddress.getByAddress(new byte[] {127, 0, 0, (byte) last});
        } catch (UnknownHostException e) {
            throw new AssertionError(e);
        }
    }

    private List<InetAddress> answer(String host) throws UnknownHostException {
        asked.incrementAndGet();
        try {
            return answers.take();
        } catch (InterruptedException e) {
            throw new UnknownHostException(host);
        }
    }

    @AfterEach
    void close() {
        loop.shutdownNow();
        lookups.close();
    }

    private AddressRace<String> race(Duration timeout) {
        return new AddressRace<>(
                lookups,
                "db",
                1,
                timeout.toNanos(),
                loop,
                address -> {
                    Attempt attempt = new Attempt(address.getAddress(), new CompletableFuture<>());
                    attempts.add(attempt);
                    return attempt.outcome;
                },
                closed::add);
    }

    private CompletableFuture<String> attemptAt(InetAddress expected) throws InterruptedException {
        Attempt next = attempts.take();
        assertThat(next.address).isEqualTo(expected);
        return next.outcome;
    }

    private void learn(String host, InetAddress... addresses) throws InterruptedException {
        CountDownLatch ended = new CountDownLatch(1);
        lookups.lookUp(host, ended::countDown);
        answers.add(List.of(addresses));
        ended.await();
    }

    private static void await(BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
            if (Thread.interrupted()) {
                throw new InterruptedException("the test has timed out");
            }
        }
    }

    @Test
    void theFirstToSucceedWinsAndTheOthersEnd() throws Exception {
        answers.add(List.of(A, B));
        AddressRace<String> race = race(LONG);
        CompletableFuture<String> result = race.start();
        CompletableFuture<String> silent = attemptAt(A);
        attemptAt(B).complete("b");
        assertThat(result.get()).isEqualTo("b");
        assertThat(race.winner()).contains(B);
        await(silent::isCancelled);
        assertThat(closed).isEmpty();
    }

    @Test
    void aConnectionThatComesTooLateIsClosed() throws Exception {
        answers.add(List.of(A));
        CompletableFuture<String> result = race(LONG).start();
        CompletableFuture<String> attempt = attemptAt(A);
        // The latest callback runs first, so the race ends just as the attempt succeeds.
        loop.submit(() -> attempt.thenRun(() -> result.cancel(false))).get();
        attempt.complete("a");
        await(() -> closed.contains("a"));
    }

    @Test
    void aLateAnswerJoinsTheRaceThatHasBegunWithTheLastGoodAddress() throws Exception {
        learn("db", A);
        CompletableFuture<String> result = race(LONG).start();
        attemptAt(A);
        answers.add(List.of(B));
        attemptAt(B).complete("b");
        assertThat(result.get()).isEqualTo("b");
    }

    @Test
    void aLongRaceLooksUpAgain() throws Exception {
        answers.addAll(List.of(List.of(A), List.of(B)));
        race(LONG).start();
        attemptAt(A);
        attemptAt(B);
    }

    @Test
    void theLastAddressesComeAfterAllOthersButDoNotWaitForASilentOne() throws Exception {
        answers.add(List.of(A, C));
        race(LONG).start(named -> new Order(List.of(A), List.of(B), List.of(C)));

        attemptAt(A);
        attemptAt(B);
        attemptAt(C);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLastGoodAddressThatWinsIsOutdatedByAnAnswerWithoutIt(boolean hasMoved) throws Exception {
        learn("db", A);
        AddressRace<String> race = race(LONG);
        CompletableFuture<String> result = race.start();
        attemptAt(A).complete("a");
        assertThat(result.get()).isEqualTo("a");
        AtomicInteger outdated = new AtomicInteger();
        race.whenOutdated(outdated::incrementAndGet);
        assertThat(outdated).hasValue(0);

        learn("db", hasMoved ? B : A);

        assertThat(outdated).hasValue(hasMoved ? 1 : 0);
    }

    @Test
    void aClosedPortDoesNotHideAMoreTellingFailure() throws Exception {
        answers.add(List.of(A, B));
        CompletableFuture<String> result = race(LONG).start();
        attemptAt(A).completeExceptionally(new ConnectException("refused"));
        attemptAt(B).completeExceptionally(new IOException("a wrong certificate"));
        assertThatThrownBy(result::get).cause().hasMessage("a wrong certificate");
    }

    @Test
    void failuresTellAnUnknownHostFromASilentNameServer() throws Exception {
        answers.add(List.of());
        assertThatThrownBy(race(LONG).start()::get).cause().hasMessage("the host 'db' is not known");
        assertThatThrownBy(race(Duration.ofMillis(50)).start()::get)
                .cause()
                .hasMessage("the name server has not answered for 'db'");
        learn("db", A);
        assertThatThrownBy(race(Duration.ofMillis(50)).start()::get)
                .cause()
                .isInstanceOf(SocketTimeoutException.class)
                .hasMessage("no handshake within 50 ms at 127.0.0.1, and the name server has not answered");
    }

    @Test
    void aLookupThatNeverEndsIsTheOnlyOneAndHoldsNoRace() throws Exception {
        WeakReference<?> first = new WeakReference<>(lostRace());
        for (int i = 0; i < 200; i++) {
            lostRace();
        }
        await(() -> asked.get() > 0);
        assertThat(asked).hasValue(1);
        await(() -> {
            System.gc();
            return first.refersTo(null);
        });
    }

    private AddressRace<String> lostRace() {
        AddressRace<String> race = race(Duration.ofMillis(1));
        assertThatThrownBy(race.start()::get).hasCauseInstanceOf(UnknownHostException.class);
        return race;
    }

    @Test
    void theLeastRecentlyUsedNamesAreForgotten() throws InterruptedException {
        for (int i = 0; i <= HostLookups.NAMES_MAX; i++) {
            learn("db" + i, A);
            assertThat(lookups.addresses("db0")).containsExactly(A);
        }
        assertThat(lookups.addresses("db1")).isEmpty();
    }
}
