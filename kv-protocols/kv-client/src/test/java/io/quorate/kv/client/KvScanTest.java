package io.quorate.kv.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.quorate.api.ReadMode;
import io.quorate.kv.KvEntry;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.v1.Entry;
import io.quorate.kv.v1.ErrorDetail;
import io.quorate.kv.v1.RangeReply;
import io.quorate.kv.v1.RangeRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Scans during which nodes fail. */
@Timeout(120)
class KvScanTest {

    private static final Duration LONG = Duration.ofSeconds(30);

    /** The sink of the stream that was opened last. */
    private final AtomicReference<KvSink<RangeReply>> sink = new AtomicReference<>();

    private KvStream held(RangeRequest request, KvSink<RangeReply> opened) {
        sink.set(opened);
        return KvStream.NOTHING;
    }

    /** Holds a stream that has sent parts at once, so that no timeout can come before them. */
    private ScriptedNode.Scans heldAfter(RangeReply... parts) {
        return (request, opened) -> {
            List.of(parts).forEach(opened::send);
            return held(request, opened);
        };
    }

    private static KvStream last(RangeRequest request, KvSink<RangeReply> sink) {
        sink.send(part(false, "z"));
        return KvStream.NOTHING;
    }

    private static KvFailure gone() {
        return KvFailure.silence("UNAVAILABLE", "gone", false);
    }

    private static KvFailure answer(String code) {
        return KvFailure.answer(
                ErrorDetail.newBuilder().setCode(code).setMessage(code).build());
    }

    private static RangeReply part(boolean hasMore, String... keys) {
        RangeReply.Builder part = RangeReply.newBuilder().setHasMore(hasMore).setVersion(7);
        for (String key : keys) {
            part.addEntries(Entry.newBuilder().setKey(ByteString.copyFromUtf8(key)));
        }
        return part.build();
    }

    private static Calls calls(Duration timeout, ScriptedNode... nodes) {
        return new Calls(config(timeout, nodes));
    }

    /** No check for silence runs during a retry, so a node that answers at once never looks silent. */
    private static Calls callsWithOneWorker(ScriptedNode... nodes) {
        return new Calls(
                config(LONG, nodes),
                () -> LONG,
                new ScriptedProtocol()::connectionTo,
                Optional.empty(),
                Executors.newSingleThreadScheduledExecutor(),
                Executors.newSingleThreadExecutor());
    }

    private static KvClientConfig config(Duration timeout, ScriptedNode... nodes) {
        List<String> addresses =
                List.of(nodes).stream().map(ScriptedNode::address).toList();
        return new KvClientConfig(addresses, timeout, true, "scripted");
    }

    private static KvScan scan(Calls calls, Duration silenceTimeout) {
        RangeRequest request = RangeRequest.newBuilder()
                .setColumnFamily("default")
                .setOffset(3)
                .setLimit(9)
                .build();
        return new KvScan(calls, request, ReadMode.LINEARIZABLE, silenceTimeout.toNanos());
    }

    private static List<String> keys(CompletableFuture<List<KvEntry>> part) {
        assertThat(part).succeedsWithin(LONG);
        return part.join().stream().map(entry -> entry.key().toUtf8()).toList();
    }

    private static void assertEnds(KvScan scan, String code) {
        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(() -> scan.next().get(30, TimeUnit.SECONDS))
                    .cause()
                    .isInstanceOfSatisfying(
                            KvClientException.class, e -> assertThat(e.code()).isEqualTo(code));
        }
    }

    private static void passTime(Duration time) {
        long until = System.nanoTime() + time.toNanos();
        while (System.nanoTime() < until) {
            LockSupport.parkNanos(until - System.nanoTime());
        }
    }

    /** Doubles a timeout for as long as it is too short for a scenario on this machine. */
    private static void withGrowingTimeout(Predicate<Duration> hadEnoughTime) {
        Duration timeout = Duration.ofMillis(400);
        while (!hadEnoughTime.test(timeout)) {
            timeout = timeout.multipliedBy(2);
        }
    }

    /** Expects the other node's part; false if the wait took so long that it may time out. */
    private boolean resumesElsewhere(Supplier<CompletableFuture<List<KvEntry>>> wait, Duration timeout) {
        long start = System.nanoTime();
        CompletableFuture<List<KvEntry>> part = wait.get();
        part.exceptionally(failure -> List.of()).join();
        if (System.nanoTime() - start > timeout.toNanos() / 2) {
            return false;
        }
        assertThat(keys(part)).containsExactly("z");
        return true;
    }

    @Test
    void anotherNodeIsAskedForWhatHasNotCome() throws Exception {
        try (ScriptedNode dies = ScriptedNode.scanned("dies:1", this::held);
                ScriptedNode other = ScriptedNode.scanned("other:1", KvScanTest::last);
                Calls calls = calls(LONG, dies, other);
                KvScan scan = scan(calls, LONG)) {
            CompletableFuture<List<KvEntry>> first = scan.next();
            sink.get().send(part(true, "a", "b"));
            assertThat(keys(first)).containsExactly("a", "b");
            CompletableFuture<List<KvEntry>> second = scan.next();
            sink.get().fail(gone());
            sink.get().send(part(true, "b", "c"));
            assertThat(keys(second)).containsExactly("z");
            assertThat(keys(scan.next())).isEmpty();
            RangeRequest rest = other.requests.get(0);
            assertThat(rest.getBegin().toStringUtf8()).isEqualTo("b\0");
            assertThat(rest.getVersion()).isEqualTo(7);
            assertThat(rest.getLimit()).isEqualTo(7);
            assertThat(rest.getOffset()).isZero();
        }
    }

    @Test
    void silentNodeIsLeftForAnotherOneWithinTheTimeout() throws Exception {
        try (ScriptedNode silent = ScriptedNode.scanned("silent:1", this::held);
                ScriptedNode other = ScriptedNode.scanned("other:1", KvScanTest::last);
                Calls calls = callsWithOneWorker(silent, other);
                KvScan scan = scan(calls, Duration.ofMillis(200))) {
            assertThat(keys(scan.next())).containsExactly("z");
            assertThat(silent.calls).hasValue(1);
            sink.get().send(part(false, "late"));
            assertThat(keys(scan.next())).isEmpty();
        }
    }

    /** The timeout counts while the user waits, and not while it is busy with a part. */
    @Test
    void timeThatTheUserTakesDoesNotCount() {
        withGrowingTimeout(this::failWhileTheUserIsBusy);
    }

    private boolean failWhileTheUserIsBusy(Duration timeout) {
        try (ScriptedNode dies = ScriptedNode.scanned("dies:1", heldAfter(part(true, "a"), part(true, "b")));
                ScriptedNode other = ScriptedNode.scanned("other:1", KvScanTest::last);
                Calls calls = calls(timeout, dies, other);
                KvScan scan = scan(calls, LONG)) {
            assertThat(keys(scan.next())).containsExactly("a");
            passTime(timeout.plusMillis(50));
            sink.get().fail(gone());
            assertThat(keys(scan.next())).as("it was here").containsExactly("b");
            return resumesElsewhere(scan::next, timeout);
        }
    }

    @Test
    void eachWaitHasItsOwnTime() {
        withGrowingTimeout(this::failDuringALateWait);
    }

    private boolean failDuringALateWait(Duration timeout) {
        try (ScriptedNode dies = ScriptedNode.scanned("dies:1", heldAfter(part(true, "a")));
                ScriptedNode other = ScriptedNode.scanned("other:1", KvScanTest::last);
                Calls calls = calls(timeout, dies, other);
                KvScan scan = scan(calls, LONG)) {
            keys(scan.next());
            passTime(timeout.plusMillis(50));
            return resumesElsewhere(
                    () -> {
                        CompletableFuture<List<KvEntry>> second = scan.next();
                        sink.get().fail(gone());
                        return second;
                    },
                    timeout);
        }
    }

    @Test
    void nodesAreLeftAloneUntilSomebodyAsksForMore() throws Exception {
        try (ScriptedNode dies = ScriptedNode.scanned("dies:1", this::held);
                ScriptedNode other = ScriptedNode.scanned("other:1", KvScanTest::last);
                Calls calls = calls(LONG, dies, other);
                KvScan scan = scan(calls, LONG)) {
            CompletableFuture<List<KvEntry>> first = scan.next();
            sink.get().send(part(true, "a"));
            keys(first);
            sink.get().fail(gone());
            passTime(Duration.ofMillis(200));
            assertThat(other.calls).hasValue(0);
            assertThat(keys(scan.next())).containsExactly("z");
        }
    }

    @Test
    void timeoutEndsTheScanWithTheLastRefusal() {
        withGrowingTimeout(timeout -> isRefused(Integer.MAX_VALUE, timeout));
    }

    @Test
    void attemptThatTheTimeoutCutsShortDoesNotHideARefusal() {
        withGrowingTimeout(timeout -> isRefused(1, timeout));
    }

    /** Scans at a node that refuses so many streams, and is then silent; false if there was no time for a retry. */
    private static boolean isRefused(int refusals, Duration timeout) {
        AtomicInteger left = new AtomicInteger(refusals);
        try (ScriptedNode node = ScriptedNode.scanned("node:1", (request, opened) -> {
                    if (left.getAndDecrement() > 0) {
                        opened.fail(answer("NO_QUORUM"));
                    }
                    return KvStream.NOTHING;
                });
                Calls calls = calls(timeout, node);
                KvScan scan = scan(calls, LONG)) {
            scan.next().exceptionally(failure -> List.of()).join();
            if (node.calls.get() < 2) {
                return false;
            }
            assertEnds(scan, "NO_QUORUM");
            return true;
        }
    }

    @Test
    void silenceOfAllNodesEndsTheScanWithinTheTimeout() {
        try (ScriptedNode node = ScriptedNode.scanned("node:1", this::held);
                Calls calls = calls(Duration.ofMillis(300), node);
                KvScan scan = scan(calls, LONG)) {
            assertEnds(scan, "UNAVAILABLE");
        }
    }

    @Test
    // It waits for another object, whatever that contains.
    @SuppressWarnings("ReferenceEquality")
    void nodeThatDoesNotKnowTheVersionYetIsAskedAgain() throws Exception {
        try (ScriptedNode node = ScriptedNode.scanned("node:1", this::held);
                Calls calls = calls(LONG, node);
                KvScan scan = scan(calls, LONG)) {
            CompletableFuture<List<KvEntry>> first = scan.next();
            sink.get().send(part(true, "a"));
            keys(first);
            CompletableFuture<List<KvEntry>> second = scan.next();
            KvSink<RangeReply> before = sink.get();
            before.fail(answer("VERSION_AHEAD"));
            long deadline = System.nanoTime() + LONG.toNanos();
            while (sink.get() == before && System.nanoTime() < deadline) {
                LockSupport.parkNanos(1_000_000);
            }
            sink.get().send(part(false, "b"));
            assertThat(keys(second)).containsExactly("b");
        }
    }

    @Test
    void finalErrorsEndTheScan() {
        for (String code : List.of("VERSION_AHEAD", "TOO_OLD", "INVALID_CF", "PERMISSION_DENIED")) {
            try (ScriptedNode node = ScriptedNode.scanned("node:1", this::held);
                    Calls calls = calls(LONG, node);
                    KvScan scan = scan(calls, LONG)) {
                CompletableFuture<List<KvEntry>> first = scan.next();
                sink.get().fail(answer(code));
                assertThat(first).isCompletedExceptionally();
                assertEnds(scan, code);
                assertThat(node.calls).hasValue(1);
            }
        }
    }

    @Test
    void noMoreThanTwoPartsAreHeldOrOnTheWay() throws Exception {
        try (ScriptedNode node = ScriptedNode.scanned("node:1", this::held);
                Calls calls = calls(LONG, node);
                KvScan scan = scan(calls, LONG)) {
            CompletableFuture<List<KvEntry>> first = scan.next();
            assertThat(node.asked).hasValue(2);
            sink.get().send(part(true, "a"));
            keys(first);
            assertThat(node.asked).hasValue(3);
            sink.get().send(part(true, "b"));
            sink.get().send(part(true, "c"));
            assertThat(node.asked).hasValue(3);
            sink.get().fail(gone());
            assertThat(keys(scan.next())).containsExactly("b");
            assertThat(node.asked).as("one of a new stream").hasValue(4);
            assertThat(node.requests.get(1).getBegin().toStringUtf8()).isEqualTo("c\0");
        }
    }

    /** The thread that brings parts may hold a lock that is needed to ask for more. */
    @Test
    void moreIsAskedForWithoutALock() throws Exception {
        KvStream waits = new KvStream() {
            @Override
            public void wake() {
                elsewhere(() -> sink.get().send(part(true, "c")));
            }

            @Override
            public void cancel() {}
        };
        try (ScriptedNode node = ScriptedNode.scanned("node:1", (request, opened) -> {
                    sink.set(opened);
                    return waits;
                });
                Calls calls = calls(LONG, node);
                KvScan scan = scan(calls, LONG)) {
            CompletableFuture<List<KvEntry>> first = scan.next();
            sink.get().send(part(true, "a"));
            keys(first);
            sink.get().send(part(true, "b"));
            assertThat(keys(scan.next())).isNotEmpty();
        }
    }

    private static void elsewhere(Runnable task) {
        try {
            CompletableFuture.runAsync(task).get(60, TimeUnit.SECONDS);
        } catch (Exception e) {
            throw new AssertionError("another thread is held up", e);
        }
    }
}
