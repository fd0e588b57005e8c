package io.quorate.runtime.feed;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.Decision;
import io.quorate.api.FeedEvent;
import io.quorate.api.FeedPlace;
import io.quorate.runtime.host.ManualLanes;
import io.quorate.runtime.position.HistoryNames;
import io.quorate.runtime.position.ReplicaPositions;
import io.quorate.runtime.support.StateWithCommands;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Flow;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How readers of a backlog yield to commands, in virtual time. */
class ReaderPaceTest {
    private static final int BACKLOG = 200;
    private static final long MILLI_NANOS = 1_000_000;

    /** Each is a slice. */
    private static final Bytes COMMAND = Bytes.wrap(new byte[ReaderPace.SLICE_BYTES]);

    private final ManualLanes lanes = new ManualLanes();
    private final Feed feed = new Feed(64 << 20, false);
    private final ReplicaPositions positions = new ReplicaPositions(
            new StateWithCommands.Writer(OutputStream.nullOutputStream()),
            new HistoryNames(() -> List.of("history"), () -> 0),
            lanes,
            Duration.ofSeconds(1),
            1,
            feed);
    private long applied;

    @BeforeEach
    void fill() {
        feed.start(lanes);
        apply(BACKLOG);
    }

    private void apply(int count) {
        for (int i = 0; i < count; i++) {
            feed.onExecuted(List.of(new Decision(++applied, 1, COMMAND)), List.of(Bytes.EMPTY));
            feed.onApplied(applied);
        }
        lanes.runAll();
    }

    private Reader readAfter(long index) {
        Reader reader = new Reader();
        feed.subscribe(FeedPlace.after(positions.at(index)), reader, lanes::loop, positions);
        lanes.runAll();
        return reader;
    }

    @Test
    void anIdleGroupServesItsBacklogAtOnce() {
        lanes.pass(ReaderPace.IDLE_NANOS);

        assertThat(readAfter(0).index).isEqualTo(BACKLOG);
    }

    @Test
    void theReadersOfABusyGroupShareOneRate() {
        Reader one = readAfter(0);
        Reader other = readAfter(0);
        for (int millis = 0; millis < 100; millis++) {
            lanes.pass(MILLI_NANOS);
        }

        long slices = ReaderPace.BYTES_PER_SECOND / 10 / ReaderPace.SLICE_BYTES;
        assertThat(List.of(one.index, other.index))
                .allSatisfy(index -> assertThat(index).isBetween(slices / 2 - 3, slices / 2 + 3));
    }

    @Test
    void aReaderThatKeepsUpNeverWaits() {
        Reader reader = readAfter(BACKLOG);
        apply(100);

        assertThat(reader.index).isEqualTo(applied);
    }

    @Test
    void manyReadersCatchUpWithWritersThatExceedTheRate() {
        List<Reader> readers = Stream.generate(() -> readAfter(0)).limit(10).toList();
        for (int millis = 0; millis < 100; millis++) {
            apply(4);
            lanes.pass(MILLI_NANOS);
        }

        assertThat(readers).allSatisfy(reader -> assertThat(reader.index).isEqualTo(applied));
    }

    @Test
    void aReplicaThatClosesServesTheRestWithoutPauses() {
        Reader reader = readAfter(0);
        assertThat(reader.index).isLessThan(BACKLOG);
        feed.endAll(new ConsensusError.Closed());
        lanes.runAll();

        assertThat(reader.index).isEqualTo(BACKLOG);
    }

    private static final class Reader implements Flow.Subscriber<FeedEvent<Bytes, Bytes>> {
        long index;

        @Override
        public void onSubscribe(Flow.Subscription subscription) {
            subscription.request(Long.MAX_VALUE);
        }

        @Override
        public void onNext(FeedEvent<Bytes, Bytes> event) {
            index = event.place().position().index();
        }

        @Override
        public void onError(Throwable error) {}

        @Override
        public void onComplete() {}
    }
}
