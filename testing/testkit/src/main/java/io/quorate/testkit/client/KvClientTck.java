package io.quorate.testkit.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.ReadMode;
import io.quorate.kv.OutcomeUnknownException;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.client.KvClientException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests how a client handles single calls over any protocol: it finds the leader, retries what is safe to retry, and
 * reports the outcome of each write. Extend this class, name the protocol, and run it as a test.
 */
@Timeout(180)
public abstract class KvClientTck extends KvClientFixture {

    private static final Duration LONG = Duration.ofSeconds(50);

    /** A port without a server: tcpmux, which is no longer in use. */
    private static final String NOBODY = "localhost:1";

    private static final FakeNode.Answer OVERLOADED = FakeNode.failure("OVERLOADED", "too much");

    private final AtomicInteger values = new AtomicInteger();
    private FakeNode first;
    private FakeNode second;

    @BeforeEach
    void start() {
        first = new FakeNode(protocol());
        second = new FakeNode(protocol());
    }

    @AfterEach
    void stop() {
        first.close();
        second.close();
    }

    private void replaceNodes() {
        stop();
        start();
    }

    @Test
    void writeGoesOnToTheLeaderThatIsNamedAndStaysThere() throws Exception {
        first.always(FakeNode.notLeader(second.address()));
        try (KvClient client = client(LONG, first.address())) {
            assertThat(get(put(client))).isEqualTo(7);
            assertThat(get(put(client))).isEqualTo(7);
        }
        assertThat(first.calls()).hasValue(1);
        assertThat(second.calls()).hasValue(2);
    }

    @Test
    void leaderWithoutAUsableAddressIsNoReasonToHang() throws Exception {
        for (String address : List.of("nonsense", "host:", ":1", "host:99999", "host:0")) {
            first.then(FakeNode.notLeader(address));
            try (KvClient client = client(LONG, first.address(), second.address())) {
                assertThat(get(put(client))).as(address).isEqualTo(7);
            }
        }
        assertThat(second.calls()).hasValue(5);
    }

    @Test
    void nodesThatNameEachOtherAreAskedUntilTheTimeout() throws Exception {
        withGrowingTimeout(this::askNodesThatNameEachOther);
    }

    private boolean askNodesThatNameEachOther(Duration timeout) {
        replaceNodes();
        first.always(FakeNode.notLeader(second.address()));
        second.always(FakeNode.notLeader(first.address()));
        try (KvClient client = client(timeout, first.address())) {
            // Use a read: a write whose last attempt times out would fail with an unknown outcome
            // instead.
            var failure = assertFailure(read(client), KvClientException.class);
            if (second.calls().get() == 0) {
                return false;
            }
            failure.hasMessageStartingWith("another node leads");
        }
        return first.calls().get() > 1;
    }

    @Test
    void refusedWriteIsRepeated() throws Exception {
        first.then(OVERLOADED).then(OVERLOADED);
        try (KvClient client = client(LONG, first.address())) {
            assertThat(get(put(client))).isEqualTo(7);
        }
        assertThat(first.calls()).hasValue(3);
    }

    @Test
    void writeOfUnknownOutcomeIsNeverRepeated() {
        first.then(FakeNode.DOUBT);
        try (KvClient client = client(LONG, first.address(), second.address())) {
            assertFailure(put(client), OutcomeUnknownException.class).hasMessageContaining("who knows");
        }
        assertThat(first.calls()).hasValue(1);
        assertThat(second.calls()).hasValue(0);
    }

    @Test
    void readLeavesANodeThatIsSilent() throws Exception {
        withGrowingTimeout(this::readBesideASilentNode);
    }

    /** An attempt gets a quarter of the timeout of a read, and at least a second. */
    private boolean readBesideASilentNode(Duration margin) throws Exception {
        replaceNodes();
        first.always(FakeNode.SILENCE);
        Duration attempt = margin.plusSeconds(1);
        try (KvClient client = client(attempt.multipliedBy(4), first.address(), second.address())) {
            long start = System.nanoTime();
            CompletableFuture<?> reads = read(client).thenCompose(value -> read(client));
            await(reads::isDone);
            if (first.calls().get() == 0 || System.nanoTime() - start > 2 * attempt.toNanos()) {
                return false;
            }
            get(reads);
        }
        assertThat(first.calls()).hasValue(1);
        assertThat(second.calls()).hasValue(2);
        return true;
    }

    @Test
    void writesLeaveANodeThatIsSilentWhileOthersStillWaitForIt() throws Exception {
        first.always(FakeNode.SILENCE);
        try (KvClient client = client(LONG, first.address(), second.address())) {
            CompletableFuture<Long> pending = put(client);
            await(() -> first.calls().get() == 1);
            List<CompletableFuture<Long>> puts = new ArrayList<>(List.of(pending));
            await(() -> puts.add(put(client)) && second.calls().get() > 0);
            // With a write under way, the second node would count as silent too after a pause.
            await(() -> puts.stream().filter(CompletableFuture::isDone).count()
                    == puts.size() - first.calls().get());

            assertThat(puts).anyMatch(put -> put.getNow(0L) == 7);
            assertThat(pending).isNotDone();
            assertThat(get(put(client))).isEqualTo(7);
            assertThat(first.writes()).doesNotContainAnyElementsOf(second.writes());
        }
    }

    @Test
    void leaderThatIsNamedButSilentIsNotAskedAgain() throws Exception {
        first.always(FakeNode.SILENCE);
        second.then(FakeNode.notLeader(first.address()));
        try (KvClient client = client(LONG, first.address(), second.address())) {
            CompletableFuture<Long> pending = put(client);
            await(() -> first.calls().get() == 1);
            await(() -> {
                put(client);
                return second.calls().get() > 0;
            });
            await(() -> hasReceivedAWriteTwice(second));
            assertThat(first.writes()).doesNotContainAnyElementsOf(second.writes());
            assertThat(pending).isNotDone();
        }
    }

    @Test
    void theClientLeavesANodeAtWhichAWriteTimedOut() throws Exception {
        withGrowingTimeout(this::writeAfterATimeout);
    }

    private boolean writeAfterATimeout(Duration timeout) {
        replaceNodes();
        first.always(FakeNode.SILENCE);
        try (KvClient client = client(timeout, first.address(), second.address())) {
            CompletableFuture<Long> unanswered = put(client);
            await(unanswered::isDone);
            if (first.writes().isEmpty()) {
                return false;
            }
            assertFailure(unanswered, OutcomeUnknownException.class);

            CompletableFuture<Long> next = put(client);
            await(next::isDone);
            assertThat(first.calls()).hasValue(1);
            return !next.isCompletedExceptionally();
        }
    }

    @Test
    void invalidRequestIsNotRepeated() {
        first.then(FakeNode.failure("INVALID_KEY", "the key is empty"));
        try (KvClient client = client(LONG, first.address(), second.address())) {
            CompletableFuture<Long> put = put(client);
            assertFailure(put, KvClientException.class).hasMessage("the key is empty");
            assertThat(failureOf(put)).isInstanceOfSatisfying(KvClientException.class, e -> {
                assertThat(e.code()).isEqualTo("INVALID_KEY");
                assertThat(e.isInvalid()).isTrue();
            });
        }
        assertThat(first.calls().get() + second.calls().get()).isEqualTo(1);
    }

    @Test
    void writeThatNeverLeftGoesToAnotherNode() throws Exception {
        try (KvClient client = client(LONG, NOBODY, second.address())) {
            assertThat(get(put(client))).isEqualTo(7);
        }
    }

    @Test
    void writeThatNeverLeftIsNotUnknownWhenTimeIsUp() throws Exception {
        try (KvClient client = client(Duration.ofMillis(900), NOBODY)) {
            assertFailure(put(client), KvClientException.class).satisfies(mentions("did not answer"));
        }
    }

    @Test
    void writeThatANodeTookAndDiedWithIsUnknown() throws Exception {
        first.then(FakeNode.SILENCE);
        try (KvClient client = client(LONG, first.address(), second.address())) {
            CompletableFuture<Long> put = put(client);
            await(() -> first.calls().get() == 1);
            first.close();
            assertFailure(put, OutcomeUnknownException.class);
        }
        assertThat(second.calls()).hasValue(0);
    }

    @Test
    void readThatANodeTookAndDiedWithIsAskedElsewhere() throws Exception {
        first.then(FakeNode.SILENCE);
        try (KvClient client = client(LONG, first.address(), second.address())) {
            CompletableFuture<?> read = read(client);
            await(() -> first.calls().get() == 1);
            first.close();
            assertThat(get(read)).isEqualTo(java.util.Optional.of(Bytes.EMPTY));
        }
    }

    @Test
    void writeWithoutAnAnswerInTimeIsUnknownAndAReadIsNot() throws Exception {
        withGrowingTimeout(this::callASilentNode);
    }

    private boolean callASilentNode(Duration timeout) {
        replaceNodes();
        first.always(FakeNode.SILENCE);
        try (KvClient client = client(timeout, first.address())) {
            CompletableFuture<Long> put = put(client);
            assertFailure(read(client), KvClientException.class);
            await(put::isDone);
            if (first.writes().isEmpty() || first.calls().get() < 2) {
                return false;
            }
            assertFailure(put, OutcomeUnknownException.class);
            return true;
        }
    }

    @Test
    void nodeByItselfIsAskedOnceAndAnswersForItself() {
        first.always(FakeNode.notLeader(second.address()));
        KvClientConfig config = KvClientConfig.of(List.of(second.address(), first.address()))
                .over(protocol().name());
        try (KvClient client = KvClient.create(config.onlyAt(first.address()))) {
            assertFailure(put(client), KvClientException.class).hasMessage("another node leads");
        }
        assertThat(first.calls()).hasValue(1);
        assertThat(second.calls()).hasValue(0);
    }

    @Test
    void closingEndsCallsThatWaitToBeRepeated() {
        first.always(OVERLOADED);
        KvClient client = client(LONG, first.address());
        List<CompletableFuture<Long>> puts = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            puts.add(put(client));
        }
        await(() -> first.calls().get() >= 6 * 50);
        client.close();
        // A write that was waiting for a retry fails; one that was in flight has an unknown
        // outcome.
        puts.forEach(put ->
                assertThat(failureOf(put)).isInstanceOfAny(KvClientException.class, OutcomeUnknownException.class));
    }

    @Test
    void closingEndsCallsThatANodeHas() {
        first.always(FakeNode.SILENCE);
        KvClient client = client(LONG, first.address());
        CompletableFuture<Long> put = put(client);
        CompletableFuture<?> read = client.status(false);
        await(() -> first.calls().get() == 2);
        client.close();
        assertFailure(put, OutcomeUnknownException.class);
        assertFailure(read, KvClientException.class);
        assertFailure(put(client), KvClientException.class).satisfies(hasExactly("the client is closed"));
    }

    private static boolean hasReceivedAWriteTwice(FakeNode node) {
        List<?> writes = List.copyOf(node.writes());
        return Set.copyOf(writes).size() < writes.size();
    }

    private static CompletableFuture<?> read(KvClient client) {
        return client.get("default", Bytes.utf8("k"), ReadMode.LINEARIZABLE);
    }

    /** Each write has its own value, so that a test can tell which nodes have received it. */
    private CompletableFuture<Long> put(KvClient client) {
        return client.put("default", Bytes.utf8("k"), Bytes.utf8("v" + values.incrementAndGet()));
    }

    private static AbstractThrowableAssert<?, ? extends Throwable> assertFailure(
            CompletableFuture<?> future, Class<? extends Throwable> type) {
        return assertThat(failureOf(future)).isInstanceOf(type);
    }
}
