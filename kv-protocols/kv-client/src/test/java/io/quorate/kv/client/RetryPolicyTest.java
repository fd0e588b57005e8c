package io.quorate.kv.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.api.ReadMode;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.OutcomeUnknownException;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.client.RetryPolicy.Operation;
import io.quorate.kv.protocol.Backoff;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvSecurity;
import io.quorate.kv.protocol.KvStream;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Each retry loop follows the backoff and the attempt limit that the config sets for it. */
@Timeout(60)
class RetryPolicyTest {

    private static final int ATTEMPTS = 3;

    /** Longer than the first delays of every default. */
    private static final Duration DELAY = Duration.ofMillis(250);

    private static KvFailure noLeader() {
        return KvFailure.answer(KvErrorCode.NOT_LEADER, "no leader", false);
    }

    private static KvClientConfig config(ScriptedNode node, Operation operation) {
        Backoff backoff = Backoff.fixed(DELAY).withAttemptsMax(ATTEMPTS);
        return new KvClientConfig(List.of(node.address()), Duration.ofSeconds(50), true, "scripted")
                .withRetryPolicy(RetryPolicy.DEFAULT.with(operation, backoff));
    }

    private static void assertBacksOffAndFails(Class<? extends Throwable> failure, Action action) {
        long start = System.nanoTime();
        assertThatThrownBy(action::run).isInstanceOf(failure);
        assertThat(Duration.ofNanos(System.nanoTime() - start))
                .isGreaterThanOrEqualTo(DELAY.multipliedBy(ATTEMPTS - 1));
    }

    private interface Action {
        void run() throws InterruptedException;
    }

    private static void withAdmin(ScriptedNode node, Consumer<KvAdmin> test) {
        try (KvAdmin admin = KvAdmin.create(config(node, Operation.ADMIN))) {
            test.accept(admin);
        }
    }

    @Test
    void governsCalls() {
        try (ScriptedNode node = new ScriptedNode("policy:1", sink -> {});
                KvClient client = KvClient.create(config(node, Operation.CALL))) {
            node.refusal = noLeader();
            assertBacksOffAndFails(KvClientException.class, () -> client.now().readVersion(ReadMode.LINEARIZABLE));
            assertThat(node.versions).hasValue(ATTEMPTS);
        }
    }

    @Test
    void governsAdministrativeCalls() {
        try (ScriptedNode node = new ScriptedNode("policy:2", sink -> {})) {
            node.refusal = noLeader();
            withAdmin(
                    node,
                    admin -> assertBacksOffAndFails(
                            KvClientException.class, () -> admin.transferLeadership(Optional.empty())));
            assertThat(node.versions).hasValue(ATTEMPTS);
        }
    }

    @Test
    void governsChangesOfMembers() {
        try (ScriptedNode node = new ScriptedNode("policy:3", sink -> {})) {
            node.members.fates.addAll(Collections.nCopies(9, ScriptedMembers.Fate.REQUEST_LOST));
            withAdmin(
                    node,
                    admin -> assertBacksOffAndFails(
                            OutcomeUnknownException.class, () -> admin.remove(NodeId.of(3), OptionalLong.empty())));
            assertThat(node.members.requests()).isEqualTo(ATTEMPTS);
        }
    }

    @Test
    void governsScans() {
        ScriptedNode.Scans refusing = (request, sink) -> {
            sink.fail(noLeader());
            return KvStream.NOTHING;
        };
        try (ScriptedNode node = ScriptedNode.scanned("policy:4", refusing);
                KvClient client = KvClient.create(config(node, Operation.SCAN));
                KvScan scan = client.scan(RangeQuery.prefix("default", Bytes.EMPTY, 9), ReadMode.LINEARIZABLE)) {
            assertBacksOffAndFails(KvClientException.class, () -> KvNow.of(scan.next()));
            assertThat(node.calls).hasValue(ATTEMPTS);
        }
    }

    @Test
    void governsWatches() {
        try (ScriptedNode node = new ScriptedNode("policy:5", sink -> sink.fail(noLeader()));
                KvClient client = KvClient.create(config(node, Operation.WATCH));
                KvWatch watch = client.watch("default", Bytes.EMPTY, 1)) {
            assertBacksOffAndFails(KvClientException.class, watch::next);
            assertThat(node.calls).hasValue(ATTEMPTS);
        }
    }

    @Test
    void governsTransactions() {
        AtomicInteger runs = new AtomicInteger();
        try (ScriptedNode node = new ScriptedNode("policy:6", sink -> {});
                KvClient client = KvClient.create(config(node, Operation.TRANSACTION))) {
            assertBacksOffAndFails(KvClientException.class, () -> KvNow.of(client.run(transaction -> conflict(runs))));
            assertThat(runs).hasValue(ATTEMPTS);
        }
    }

    private static CompletableFuture<String> conflict(AtomicInteger runs) {
        runs.incrementAndGet();
        return CompletableFuture.failedFuture(new KvClientException(KvErrorCode.CONFLICT, "lost"));
    }

    @Test
    void interruptStopsTheRetriesOfAnAdministrativeCall() {
        // The retries run on other threads, and must not be used up before this one sees its interrupt.
        RetryPolicy endless = RetryPolicy.of(Backoff.fixed(DELAY));
        try (ScriptedNode node = new ScriptedNode("policy:7", sink -> {});
                KvAdmin admin = KvAdmin.create(config(node, Operation.ADMIN).withRetryPolicy(endless))) {
            node.refusal = noLeader();
            Thread.currentThread().interrupt();
            assertThatThrownBy(() -> admin.transferLeadership(Optional.empty())).hasMessage("the client is closed");
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    @Test
    void survivesCopiesOfItsConfig() {
        RetryPolicy policy = RetryPolicy.of(Backoff.fixed(DELAY));
        KvClientConfig config = KvClientConfig.of(List.of("h:1")).withRetryPolicy(policy);
        assertThat(config.onlyAt("h:1").over("thrift").as(KvSecurity.NONE).retryPolicy())
                .isEqualTo(policy);
        assertThat(Operation.values()).extracting(policy::backoff).containsOnly(Backoff.fixed(DELAY));
    }
}
