package io.quorate.runtime.feed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Decision;
import io.quorate.api.FeedEvent;
import io.quorate.api.FeedPlace;
import io.quorate.api.PlaceGoneException;
import io.quorate.api.Position;
import io.quorate.api.ReadResult;
import io.quorate.runtime.host.ManualLanes;
import io.quorate.runtime.position.HistoryNames;
import io.quorate.runtime.position.ReplicaPositions;
import io.quorate.runtime.support.StateWithCommands;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The feed and the waits for positions, step by step. */
class FeedTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    /** An event with a command of one byte, and an empty result. */
    private static final int EVENT_BYTES = 97;

    private final List<String> ids = new ArrayList<>(List.of("own"));
    private final ManualLanes lanes = new ManualLanes();
    private final Feed feed = new Feed(3 * EVENT_BYTES, false);
    private final StateWithCommands.Writer state = new StateWithCommands.Writer(OutputStream.nullOutputStream());
    private final ReplicaPositions positions = new ReplicaPositions(
            state, new HistoryNames(() -> List.copyOf(ids), lanes::nanoTime), lanes, TIMEOUT, 2, feed);

    private void apply(long index, String command) {
        List<Decision> batch = List.of(new Decision(index, 1, Bytes.utf8(command)));
        feed.onExecuted(batch, List.of(Bytes.EMPTY));
        positions.stateMachine().apply(batch);
    }

    private Reader follow(FeedPlace after) {
        return follow(after, new Reader());
    }

    private Reader follow(FeedPlace after, Reader reader) {
        feed.subscribe(after, reader, reader.tasks::add, positions);
        reader.signals();
        return reader;
    }

    private static Position of(String history, long index) {
        return new ReplicaPositions(
                        new StateWithCommands.Writer(OutputStream.nullOutputStream()),
                        new HistoryNames(() -> List.of(history), () -> 0),
                        new ManualLanes(),
                        TIMEOUT,
                        1,
                        new Feed(0, false))
                .at(index);
    }

    private CompletableFuture<ReadResult> await(Position position) {
        return positions.await(position).toCompletableFuture();
    }

    private static ConsensusError refusalOf(CompletableFuture<ReadResult> read) {
        return ((ReadResult.Refused) read.getNow(null)).error();
    }

    @Test
    void aReaderGetsNoMoreThanItHasRequested() {
        Reader reader = follow(FeedPlace.START);
        apply(1, "a");
        apply(2, "b");
        apply(4, "c");
        assertThat(reader.tasks).as("without demand, it is not even woken").isEmpty();

        assertThat(reader.request(2)).containsExactly("1 a", "2 b");
        reader.subscription.request(Long.MAX_VALUE);
        assertThat(reader.request(Long.MAX_VALUE)).containsExactly("4 c");

        reader.subscription.cancel();
        apply(5, "d");
        feed.endAll(new ConsensusError.Closed());
        assertThat(reader.request(0)).isEmpty();
    }

    @Test
    void aRequestThatIsNotPositiveEndsTheFeed() {
        Reader reader = follow(FeedPlace.START);
        apply(1, "a");

        assertThat(reader.request(0)).containsExactly("error");
        assertThat(reader.error).isInstanceOf(IllegalArgumentException.class);
        assertThat(reader.request(1)).isEmpty();
    }

    @Test
    void aReaderThatThrowsIsCancelled() {
        Reader reader = follow(FeedPlace.START, new Reader() {
            @Override
            public void onNext(FeedEvent<Bytes, Bytes> event) {
                super.onNext(event);
                throw new IllegalStateException("thrown on purpose");
            }
        });
        apply(1, "a");
        apply(2, "b");

        assertThat(reader.request(2)).containsExactly("1 a");
        assertThat(reader.request(2)).isEmpty();
    }

    @Test
    void eventsReachReadersOnlyWithTheirBatch() {
        Reader reader = follow(FeedPlace.START);
        feed.onTimer(1, Bytes.utf8("x"));
        assertThat(reader.request(9)).isEmpty();

        feed.onApplied(1);
        assertThat(reader.signals()).containsExactly("1 x");
    }

    @Test
    void aReaderResumesAmongTheTimersOfOnePosition() {
        List.of("x", "y", "z").forEach(name -> feed.onTimer(7, Bytes.utf8(name)));
        feed.onApplied(7);

        assertThat(follow(FeedPlace.START).request(9)).containsExactly("7.1 x", "7.2 y", "7 z");
        assertThat(follow(new FeedPlace(of("own", 7), 1)).request(9)).containsExactly("7.2 y", "7 z");
        assertThat(follow(FeedPlace.after(of("own", 7))).request(9)).isEmpty();
    }

    @Test
    void aQuietGroupAdvancesThePlace() {
        Reader reader = follow(FeedPlace.START);
        apply(1, "a");
        positions.stateMachine().skipTo(2);
        positions.stateMachine().skipTo(3);

        assertThat(reader.request(9)).containsExactly("1 a", "3");
    }

    @Test
    void aPlaceIsGoneOnceTheNextEventHasMadeRoom() {
        for (int index = 1; index <= 40; index++) {
            apply(index, "a");
        }
        Reader late = follow(FeedPlace.after(of("own", 36)));

        assertThat(follow(FeedPlace.after(of("own", 37))).request(9)).hasSize(3);
        assertThat(late.request(1)).containsExactly("error");
        assertThat(((PlaceGoneException) late.error).oldest().position().index())
                .isEqualTo(37);
    }

    @Test
    void anEventThatExceedsTheFeedIsNoSilentGap() {
        Reader reader = follow(FeedPlace.START);
        apply(1, "a".repeat(3 * EVENT_BYTES));

        assertThat(reader.request(1)).containsExactly("error");
        assertThat(reader.error).isInstanceOf(PlaceGoneException.class);
    }

    @Test
    void aSnapshotEndsOnlyTheReadersBeforeIt() {
        Reader behind = follow(FeedPlace.after(of("own", 4)));
        Reader ahead = follow(FeedPlace.after(of("own", 6)));
        assertThat(behind.request(9)).isEmpty();

        feed.onRestored(5);
        apply(6, "a");
        apply(7, "b");

        assertThat(behind.signals()).containsExactly("error");
        assertThat(ahead.request(9)).containsExactly("7 b");
    }

    @Test
    void aReplicaWithoutAHistoryJudgesPositionsOnceItHasOne() {
        ids.clear();
        apply(1, "a");
        Reader foreign = follow(FeedPlace.after(of("other", 1)));
        Reader own = follow(FeedPlace.START);
        lanes.pass(TIMEOUT.multipliedBy(3).toNanos());
        assertThat(own.request(1)).isEmpty();
        assertThat(foreign.signals()).isEmpty();

        ids.add("own");
        lanes.pass(TIMEOUT.toNanos());

        assertThat(own.signals()).containsExactly("1 a");
        assertThat(foreign.signals()).containsExactly("error");
        assertThat(((ConsensusException) foreign.error).error()).isInstanceOf(ConsensusError.Mismatch.class);
    }

    @Test
    void aPositionStaysValidWhenItsHistoryGetsAnotherId() {
        apply(1, "a");
        Position before = positions.at(1);
        ids.add(0, "merged");

        assertThat(await(before).getNow(null)).isInstanceOf(ReadResult.Ready.class);
        assertThat(await(of("merged", 1)).getNow(null)).isInstanceOf(ReadResult.Ready.class);
        assertThat(refusalOf(await(of("other", 1)))).isInstanceOf(ConsensusError.Mismatch.class);
    }

    @Test
    void theTextOfAPositionNeverChanges() {
        assertThat(of("own", 1042)).hasToString("11c22bd036144433-1042");
    }

    @Test
    void readsWaitForTheirPositionsWithinLimits() {
        CompletableFuture<ReadResult> far = await(of("own", 9));
        CompletableFuture<ReadResult> near = await(of("own", 2));
        assertThat(refusalOf(await(of("own", 1)))).isInstanceOf(ConsensusError.Overloaded.class);

        apply(1, "a");
        assertThat(near).isNotDone();
        apply(2, "b");
        assertThat(near.getNow(null)).isInstanceOf(ReadResult.Ready.class);

        lanes.pass(TIMEOUT.dividedBy(2).toNanos());
        CompletableFuture<ReadResult> last = await(of("own", 9));
        lanes.pass(TIMEOUT.dividedBy(2).toNanos());
        assertThat(refusalOf(far)).isEqualTo(new ConsensusError.Timeout(TIMEOUT));

        positions.fail(new ConsensusError.Closed());
        assertThat(refusalOf(last)).isEqualTo(new ConsensusError.Closed());
    }

    @Test
    void aRestoreThatFailsLateServesNoStateUnderTheOldPosition() {
        InputStream failsLate = new InputStream() {
            @Override
            public int read() throws IOException {
                state.skipTo(9);
                throw new IOException("on purpose");
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                return read();
            }
        };
        assertThatThrownBy(() -> positions.stateMachine().restore(9, failsLate)).hasMessage("on purpose");

        assertThat(positions.query(() -> true, Runnable::run)).isCompletedExceptionally();
    }

    @Test
    void aReplicaThatIsClosedFirstServesTheRequestedEvents() {
        Reader eager = follow(FeedPlace.START);
        Reader modest = follow(FeedPlace.START);
        eager.request(9);
        modest.request(1);
        apply(1, "a");
        positions.stateMachine().skipTo(2);

        feed.endAll(new ConsensusError.Closed());

        assertThat(eager.signals()).containsExactly("1 a", "2", "error");
        assertThat(modest.signals()).containsExactly("1 a", "error");
    }

    @Test
    void aReplicaThatHasDivergedServesNoFurtherEvent() {
        Reader reader = follow(FeedPlace.START);
        reader.request(9);
        apply(1, "a");

        feed.endAll(new ConsensusError.Diverged(1, Bytes.utf8("own"), Bytes.utf8("other")));
        feed.endAll(new ConsensusError.Closed());

        assertThat(reader.signals()).containsExactly("error");
    }

    @Test
    void feedsShrinkOnlyWhenTheirHeapIsFullAndTheLargestFirst() {
        FeedHeap heap = new FeedHeap(32 * EVENT_BYTES);
        List<FeedRing> rings =
                Stream.generate(() -> new FeedRing(Long.MAX_VALUE)).limit(100).toList();
        rings.forEach(heap::add);
        FeedRing small = rings.get(0);
        FeedRing quiet = rings.get(1);
        FeedRing later = rings.get(2);
        fill(heap, small, 1, 4);
        fill(heap, quiet, 1, 26);
        assertThat(quiet.floor().index()).as("beside empty feeds").isZero();

        fill(heap, later, 1, 99);
        assertThat(small.floor().index()).isZero();
        assertThat(quiet.bytes()).isEqualTo(13 * EVENT_BYTES);
        assertThat(quiet.next(quiet.floor()).index()).isEqualTo(14);
        assertThat(later.bytes() / EVENT_BYTES).isBetween(13L, 15L);

        heap.remove(quiet);
        fill(heap, later, 100, 199);
        assertThat(later.bytes() / EVENT_BYTES).isBetween(26L, 28L);
    }

    private static void fill(FeedHeap heap, FeedRing ring, long first, long last) {
        for (long index = first; index <= last; index++) {
            heap.makeRoomFor(EVENT_BYTES);
            ring.append(List.of(Entry.timer(index, Bytes.utf8("x"))), index);
        }
    }

    @Test
    void readersAreWokenOffTheApplyThreadAlsoIfOneGetsNoThread() {
        feed.start(lanes);
        Reader starved = new Reader();
        AtomicBoolean lacksThreads = new AtomicBoolean();
        Executor pool = task -> {
            starved.tasks.add(task);
            if (lacksThreads.get()) {
                throw new OutOfMemoryError("no thread, on purpose");
            }
        };
        feed.subscribe(FeedPlace.START, starved, pool, positions);
        starved.signals();
        starved.request(1);
        Reader other = follow(FeedPlace.START);
        other.request(1);
        lacksThreads.set(true);

        apply(1, "a");
        assertThat(other.tasks).isEmpty();
        lanes.runLoop();

        assertThat(other.signals()).containsExactly("1 a");
        assertThat(starved.signals()).containsExactly("1 a");
    }

    @Test
    void aSuspendedReplicaRefusesReadsAndReadersUntilItResumes() {
        ConsensusError removed = new ConsensusError.Invalid("removed");
        CompletableFuture<ReadResult> waiting = await(of("own", 9));

        positions.suspend(removed);
        assertThat(refusalOf(waiting)).isEqualTo(removed);
        assertThat(refusalOf(await(Position.START))).isEqualTo(removed);
        assertThat(follow(FeedPlace.START).error).hasMessageContaining("removed");

        positions.suspend(null);
        assertThat(await(Position.START).getNow(null)).isInstanceOf(ReadResult.Ready.class);
    }

    private static class Reader implements Flow.Subscriber<FeedEvent<Bytes, Bytes>> {
        final Queue<Runnable> tasks = new ArrayDeque<>();
        private final List<String> signals = new ArrayList<>();
        Flow.Subscription subscription;
        Throwable error;

        List<String> request(long count) {
            subscription.request(count);
            return signals();
        }

        /** Runs the callbacks, and returns what has arrived since the last call. */
        List<String> signals() {
            while (!tasks.isEmpty()) {
                tasks.remove().run();
            }
            List<String> taken = List.copyOf(signals);
            signals.clear();
            return taken;
        }

        @Override
        public void onSubscribe(Flow.Subscription given) {
            subscription = given;
        }

        @Override
        public void onNext(FeedEvent<Bytes, Bytes> event) {
            String place = event.place().toString().substring(17);
            if (event instanceof FeedEvent.Command<Bytes, Bytes> applied) {
                signals.add(place + " " + applied.command().toUtf8());
            } else if (event instanceof FeedEvent.Timer<Bytes, Bytes> timer) {
                signals.add(place + " " + timer.name());
            } else {
                signals.add(place);
            }
        }

        @Override
        public void onError(Throwable thrown) {
            error = thrown;
            signals.add("error");
        }

        @Override
        public void onComplete() {
            signals.add("complete");
        }
    }
}
