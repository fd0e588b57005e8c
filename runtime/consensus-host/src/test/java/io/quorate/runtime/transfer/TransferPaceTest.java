package io.quorate.runtime.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import io.quorate.api.internal.FastestAnswers;
import io.quorate.api.internal.RateLimit;
import io.quorate.api.internal.TransferBudget;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Transfers in virtual time, over a link with one unbounded queue, as a router has it. */
class TransferPaceTest {

    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1_000 * MILLI;
    private static final NodeId SENDER = NodeId.of(1);
    private static final Bytes ZEROS = Bytes.wrap(new byte[ChunkRange.BYTES_MAX]);

    private record Event(long nanos, long number, Runnable task) {}

    private record Request(long position, long offset) implements ChunkRequest {}

    private record Chunk(long position, long offset, Bytes bytes) implements SnapshotChunk {}

    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::nanos).thenComparingLong(Event::number));
    private final SplittableRandom random = new SplittableRandom(1);

    /** How long a small message would have waited for the link, at regular times. */
    private final List<Long> waits = new ArrayList<>();

    private TransferBudget senders = budget(0);
    private TransferBudget receivers = budget(0);
    private long roundTripNanos;
    private long bytesPerSecond;
    private long jitterNanos;
    private long numbers;
    private long now;
    private long senderFreeNanos;
    private long linkFreeNanos;
    private long lastArrivalNanos;
    private long carriedBytes;
    private int running;

    @ParameterizedTest
    @CsvSource({
        "0.2, 10",
        "0.2, 100",
        "0.2, 1000",
        "5, 100",
        "40, 1",
        "40, 10",
        "40, 100",
        "100, 100",
        "100, 1000",
        "600, 10",
        "600, 100"
    })
    void fillsTheLinkAndKeepsItsQueueShort(double roundTripMillis, int megabits) {
        link(roundTripMillis, megabits);
        long size = bytesPerSecond * Math.max(5, 200 * roundTripNanos / SECOND);
        at(SECOND, waits::clear);

        long took = transfer(1, size);

        assertThat(took).isLessThan(nanosFor(size) * 112 / 100);
        assertThat(carriedBytes).isEqualTo(size);
        assertThat(wait99()).isLessThan(roundTripNanos + 2 * MILLI + nanosFor(12 << 10));
    }

    @Test
    void reachesTheRateOfALongLinkInAFewRoundTrips() {
        link(100, 10_000);

        assertThat(transfer(1, 100 << 20)).isLessThan(7 * roundTripNanos);
    }

    @ParameterizedTest
    @CsvSource({"0.2, 100", "40, 100"})
    void severalTransfersKeepTheQueueShortTogether(double roundTripMillis, int megabits) {
        link(roundTripMillis, megabits);
        long size = 15 * bytesPerSecond;
        at(3 * SECOND, waits::clear);

        assertThat(transfer(4, size)).isLessThan(nanosFor(4 * size) * 112 / 100);
        assertThat(wait99()).isLessThan(2 * roundTripNanos + 8 * MILLI);
    }

    /** Busy processors, or a link whose delay varies. */
    @ParameterizedTest
    @CsvSource({"0.2, 1000, 10", "40, 100, 30"})
    void doesNotStarveUnderDelaysThatItDoesNotCause(double millis, int megabits, int jitter) {
        link(millis, megabits);
        jitterNanos = jitter * MILLI;
        long size = 30 * bytesPerSecond;

        assertThat(transfer(1, size)).isLessThan(5 * nanosFor(size));
    }

    /** After a pause, the sender answers all open requests at once. Each third second has many. */
    @ParameterizedTest
    @CsvSource({"5, 75", "10, 60", "20, 50"})
    void pausesOfABusySenderLeaveTheQueueShort(int pauseMillisMax, int percentOfLink) {
        link(0.2, 100);
        pauseSender(pauseMillisMax * MILLI);
        long size = 20 * bytesPerSecond;

        long took = transfer(1, size);

        assertThat(wait99()).isLessThan(3 * MILLI);
        assertThat(took).isLessThan(nanosFor(size) * 100 / percentOfLink);
    }

    @Test
    void theWindowOfASlowFirstAnswerIsSoonGone() {
        link(0.2, 100);
        senderFreeNanos = 40 * MILLI;

        transfer(1, 20 * bytesPerSecond);

        assertThat(wait99()).isLessThan(3 * MILLI);
    }

    @ParameterizedTest
    @CsvSource({"5, 100", "1000, 1000"})
    void fillsALinkThatHasBecomeLonger(int afterMillis, int megabits) {
        link(1, megabits);
        at(afterMillis * MILLI, () -> link(50, megabits));
        long size = 30 * bytesPerSecond;

        assertThat(transfer(1, size)).isLessThan(nanosFor(size) + 20 * SECOND);
        assertThat(wait99()).isLessThan(roundTripNanos);
    }

    @Test
    void followsALinkThatBecomesLongerAndThinner() {
        link(1, 1_000);
        at(SECOND, () -> link(50, 100));
        at(20 * SECOND, waits::clear);

        assertThat(transfer(1, 1_000_000_000)).isLessThan(90 * SECOND);
        assertThat(wait99()).isLessThan(roundTripNanos);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theRateOfEitherNodeLimitsAllItsTransfersTogether(boolean isAtSender) {
        link(10, 1_000);
        senders = budget(isAtSender ? 1 << 20 : 0);
        receivers = budget(isAtSender ? 0 : 1 << 20);

        assertThat(transfer(3, 10 << 20)).isBetween(29 * SECOND, 32 * SECOND);
        assertThat(carriedBytes).isEqualTo(30 << 20);
    }

    @Test
    void theBudgetBoundsWhatIsInFlight() {
        link(100, 10_000);
        receivers = new TransferBudget(receivers.sent(), receivers.requested(), 1 << 20, receivers.answers());

        assertThat(transfer(1, 100 << 20)).isBetween(80 * roundTripNanos, 110 * roundTripNanos);
    }

    private static TransferBudget budget(long rate) {
        Duration burst = Duration.ofMillis(250);
        return new TransferBudget(
                new RateLimit(rate, burst), new RateLimit(rate, burst), 200 << 20, new FastestAnswers());
    }

    private void link(double roundTripMillis, int megabits) {
        roundTripNanos = (long) (roundTripMillis * MILLI);
        bytesPerSecond = megabits * 125_000L;
    }

    private long nanosFor(long bytes) {
        return (long) ((double) bytes * SECOND / bytesPerSecond);
    }

    private long wait99() {
        Collections.sort(waits);
        return waits.get(waits.size() * 99 / 100);
    }

    private void at(long nanos, Runnable task) {
        events.add(new Event(nanos, numbers++, task));
    }

    /** Runs transfers that begin 100 ms apart, and returns when the last has ended. */
    private long transfer(int count, long size) {
        running = count;
        for (int i = 0; i < count; i++) {
            at(i * 100L * MILLI, () -> new Transfer(size).tick());
        }
        watchQueue();
        while (running > 0) {
            Event next = events.remove();
            now = next.nanos;
            next.task.run();
        }
        return now;
    }

    private void pauseSender(long nanosMax) {
        senderFreeNanos = now + random.nextLong(nanosMax);
        boolean isVeryBusy = now / SECOND % 3 == 0;
        long runNanos = random.nextLong(isVeryBusy ? 2 * MILLI : 50 * MILLI);
        at(senderFreeNanos + runNanos, () -> pauseSender(nanosMax));
    }

    private void watchQueue() {
        waits.add(Math.max(0, linkFreeNanos - now));
        at(now + random.nextLong(2 * MILLI), this::watchQueue);
    }

    private final class Transfer {
        private final SnapshotStore from;
        private final SnapshotSource source =
                new SnapshotSource(ChunkRange.BYTES_MAX, senders, () -> now, (delay, task) -> at(now + delay, task));
        private final SnapshotFetcher fetcher;
        private boolean isDone;

        Transfer(long size) {
            SnapshotInfo snapshot = new SnapshotInfo(1, Bytes.EMPTY, size, 0);
            from = new Zeros(snapshot);
            try {
                fetcher = new SnapshotFetcher(SENDER, snapshot, from, new TransferTimer(now), receivers, this::request);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        void tick() {
            step(open -> {});
            at(now + 100 * MILLI, this::tick);
        }

        private void request(long position, long offset) {
            at(
                    Math.max(now + roundTripNanos / 2, senderFreeNanos),
                    () -> source.serve(SENDER, 0, from, new Request(position, offset), this::reply));
        }

        private void reply(long offset, Bytes bytes) {
            carriedBytes += bytes.size();
            linkFreeNanos = Math.max(linkFreeNanos, now) + nanosFor(bytes.size());
            long delay = roundTripNanos / 2 + random.nextLong(jitterNanos + 1);
            lastArrivalNanos = Math.max(lastArrivalNanos, linkFreeNanos + delay);
            at(lastArrivalNanos, () -> step(open -> open.onChunk(SENDER, new Chunk(1, offset, bytes))));
        }

        private void step(SnapshotFetcher.Step step) {
            try {
                step.run(fetcher);
                if (!isDone && fetcher.poll(now)) {
                    isDone = true;
                    running--;
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Has a snapshot of zeros, and only counts the bytes that it receives. */
    private static final class Zeros extends OutputStream implements SnapshotStore, SnapshotStore.Draft {
        private final SnapshotInfo snapshot;
        private long size;

        Zeros(SnapshotInfo snapshot) {
            this.snapshot = snapshot;
        }

        @Override
        public Optional<SnapshotInfo> current() {
            return Optional.of(snapshot);
        }

        @Override
        public Draft create(long position, Bytes header) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Draft receive(SnapshotInfo info) {
            return this;
        }

        @Override
        public Bytes read(SnapshotInfo info, long offset, int bytesMax) {
            return ZEROS.slice(0, bytesMax);
        }

        @Override
        public InputStream open(SnapshotInfo info) {
            throw new UnsupportedOperationException();
        }

        @Override
        public OutputStream out() {
            return this;
        }

        @Override
        public long size() {
            return size;
        }

        @Override
        public SnapshotInfo publish() {
            return snapshot;
        }

        @Override
        public void write(int value) {
            size++;
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            size += length;
        }

        @Override
        public void close() {}
    }
}
