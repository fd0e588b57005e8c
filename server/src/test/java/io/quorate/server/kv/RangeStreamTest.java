package io.quorate.server.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.ReadMode;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvOperation;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.state.KeptWindow;
import io.quorate.kv.state.VersionedStore;
import io.quorate.kv.v1.RangeReply;
import io.quorate.server.node.TestNodes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A stream reads only as much as its client has room for. */
class RangeStreamTest {

    /** A client whose room the test sets. Everything runs in the caller's thread. */
    private static final class Room implements KvSink<RangeReply> {
        private final List<RangeReply> parts = new ArrayList<>();
        private int capacity;
        private boolean ended;
        private Runnable afterSend = () -> {};

        @Override
        public boolean hasRoom() {
            return capacity > 0;
        }

        @Override
        public void send(RangeReply reply) {
            assertThat(capacity).isPositive();
            capacity--;
            parts.add(reply);
            afterSend.run();
        }

        @Override
        public void end() {
            ended = true;
        }

        @Override
        public void fail(KvFailure failure) {
            throw failure;
        }
    }

    private final FakeKvStore store = new FakeKvStore();
    private final StandaloneStore standalone =
            StandaloneStore.of(new VersionedStore(store, new KeptWindow(100, 1 << 20)), KvLimits.DEFAULT);
    private final ReplicatedDatabase database = standalone.database();
    private final Room sink = new Room();
    private final AtomicLong clock = new AtomicLong();

    @BeforeEach
    void write() {
        write(2_500);
    }

    private void write(int count) {
        for (int i = 0; i < count; i++) {
            database.write(new KvOperation.Put("default", Bytes.utf8("k" + i), Bytes.EMPTY))
                    .toCompletableFuture()
                    .join();
        }
    }

    @AfterEach
    void close() {
        standalone.close();
    }

    private RangeStream stream() {
        return stream(new HoldDeadline(clock::get));
    }

    private RangeStream stream(HoldDeadline deadline) {
        return new RangeStream(
                database,
                new RangeQuery("default", Bytes.EMPTY, Optional.empty(), 1, false, true),
                Long.MAX_VALUE,
                OptionalLong.empty(),
                ReadMode.LINEARIZABLE,
                sink,
                new Failures(member -> ""),
                deadline,
                Runnable::run);
    }

    @Test
    void onePartIsReadForEachThatThereIsCapacityFor() {
        RangeStream stream = stream();
        stream.wake();
        assertThat(sink.parts).isEmpty();
        sink.capacity = 1;
        stream.wake();
        stream.wake();
        assertThat(sink.parts).hasSize(1);
        sink.capacity = 5;
        stream.wake();
        assertThat(sink.parts).hasSize(3);
        assertThat(sink.ended).isTrue();
        assertThat(sink.parts).extracting(RangeReply::getVersion).containsOnly(2_500L);
        assertThat(sink.parts).extracting(RangeReply::getHasMore).containsExactly(true, true, false);
        stream.wake();
        assertThat(sink.parts).hasSize(3);
    }

    @Test
    void streamThatTakesLongerThanVersionsAreKeptGoesOn() {
        RangeStream stream = stream();
        sink.capacity = 1;
        stream.wake();
        for (int i = 0; i < 2_500; i++) {
            database.write(new KvOperation.Delete("default", Bytes.utf8("k" + i)))
                    .toCompletableFuture()
                    .join();
        }
        assertThat(store.held).hasValue(1);
        sink.capacity = 5;
        stream.wake();

        assertThat(sink.ended).isTrue();
        assertThat(sink.parts).extracting(RangeReply::getEntriesCount).containsExactly(1_000, 1_000, 500);
        assertThat(sink.parts).extracting(RangeReply::getVersion).containsOnly(2_500L);
        assertThat(store.held).hasValue(0);
    }

    /** The state ends when another is restored. */
    @Test
    void streamGoesOnWhenWhatItHoldsHasEnded() {
        RangeStream stream = stream();
        sink.capacity = 1;
        stream.wake();
        store.beforeHeldRead = () -> {
            throw new UncheckedIOException(new IOException("it has ended"));
        };
        requireTheRest(stream);
    }

    @Test
    void streamGoesOnWhenItHasHeldItsVersionForTooLong() {
        RangeStream stream = stream();
        sink.capacity = 1;
        stream.wake();
        checkAtSecond(stream, 600);
        assertThat(store.held).hasValue(0);
        requireTheRest(stream);
    }

    @Test
    void eachPartExtendsTheHoldByASecond() {
        RangeStream stream = stream();
        sink.capacity = 1;
        stream.wake();
        checkAtSecond(stream, 599);
        sink.capacity = 1;
        stream.wake();
        checkAtSecond(stream, 600);
        assertThat(store.held).hasValue(1);
        checkAtSecond(stream, 601);
        assertThat(store.held).hasValue(0);
    }

    /** Each look at this clock takes a nanosecond, so the real timer comes back at once. */
    @Test
    void timerChecksAgainUntilTheDeadlineHasPassed() {
        RangeStream stream = stream(new HoldDeadline(clock::getAndIncrement));
        long deadline = TimeUnit.SECONDS.toNanos(601);
        clock.set(deadline - 20);
        sink.capacity = 1;
        stream.wake();
        TestNodes.await(() -> store.held.get() == 0);
        assertThat(clock).hasValue(deadline + 1);
    }

    private void checkAtSecond(RangeStream stream, int second) {
        clock.set(TimeUnit.SECONDS.toNanos(second));
        stream.checkHold();
    }

    private void requireTheRest(RangeStream stream) {
        sink.capacity = 5;
        stream.wake();
        assertThat(sink.ended).isTrue();
        assertThat(sink.parts).extracting(RangeReply::getEntriesCount).containsExactly(1_000, 1_000, 500);
        assertThat(store.held).hasValue(0);
    }

    /** As over Thrift, where each part is a stream of its own. */
    @Test
    void nothingIsHeldForAClientThatTakesOnePart() {
        RangeStream stream = stream();
        sink.afterSend = stream::cancel;
        sink.capacity = 1;
        stream.wake();
        assertThat(sink.parts).hasSize(1);
        assertThat(store.held).hasValue(0);
    }

    @Test
    void versionIsLetGoWithItsClient() {
        RangeStream stream = stream();
        sink.capacity = 1;
        stream.wake();
        assertThat(store.held).hasValue(1);
        stream.cancel();
        assertThat(store.held).hasValue(0);
    }

    @Test
    void nothingIsReadForAClientThatHasGone() {
        RangeStream stream = stream();
        sink.capacity = 1;
        stream.wake();
        stream.cancel();
        sink.capacity = 1;
        stream.wake();
        assertThat(sink.parts).hasSize(1);
        assertThat(sink.ended).isFalse();
    }
}
