package io.quorate.runtime.feed;

import io.quorate.api.AbstractTypedStateMachine;
import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.Decision;
import io.quorate.api.EncodedResult;
import io.quorate.api.FeedEvent;
import io.quorate.api.FeedPlace;
import io.quorate.api.FeedSource;
import io.quorate.api.StateMachine;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.position.ReplicaPositions;
import io.quorate.runtime.support.Attempt;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The feed of one replica. The apply thread records the events of a batch, and they reach the readers once queries can
 * see that batch. It never waits for a reader. Any thread may subscribe.
 */
public final class Feed implements ReplicaPositions.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(Feed.class);

    private static final ConsensusError NO_FEED =
            new ConsensusError.Invalid("this replica keeps no feed; let its state machine implement FeedSource");

    private final boolean isKept;

    /** Whether results say if a command was rejected. */
    private final boolean isTyped;

    private final FeedRing ring;
    private final Set<FeedSubscription> subscriptions = new CopyOnWriteArraySet<>();

    /** Wakes the readers, so that their number costs the apply thread nothing. */
    private volatile Executor waker = Runnable::run;

    private final AtomicBoolean isWakeQueued = new AtomicBoolean();
    private volatile boolean mayHaveInitialData;
    private volatile boolean sharesHeap;

    /** The events of the batch that is being applied. Apply thread only. */
    private final List<Entry> batch = new ArrayList<>();

    /** The timers at the index of the last event. Apply thread only. */
    private int timers;

    /** @param bytesMax 0 for a feed that records nothing */
    public Feed(long bytesMax, boolean isTyped) {
        this.isKept = bytesMax > 0;
        this.isTyped = isTyped;
        this.ring = new FeedRing(bytesMax);
    }

    /** The feed that a state machine asks for. */
    public static Feed of(StateMachine state) {
        long bytesMax = state instanceof FeedSource source ? source.feedBytesMax() : 0;
        if (bytesMax < 0) {
            throw new ConsensusError.Invalid("feedBytesMax() must be 0 or more, not " + bytesMax).asException();
        }
        return new Feed(bytesMax, state instanceof AbstractTypedStateMachine<?, ?>);
    }

    /** Takes its share of the process's heap until {@link #close}, unless it is simulated. */
    public void start(Lanes lanes) {
        waker = lanes::loop;
        if (isKept && lanes.hasThreads()) {
            sharesHeap = true;
            FeedHeap.OF_PROCESS.add(ring);
        }
    }

    public void close() {
        FeedHeap.OF_PROCESS.remove(ring);
    }

    /** Refuses {@link FeedPlace#START}, since the state may begin with data that no event has. */
    public void onInitialData() {
        mayHaveInitialData = true;
    }

    // ---- the apply thread ----

    /** Records commands that the state machine has executed, without those that it rejected. */
    public void onExecuted(List<Decision> commands, List<Bytes> results) {
        // The caller reports a wrong number of results.
        if (!isKept || results.size() != commands.size()) {
            return;
        }
        for (int i = 0; i < commands.size(); i++) {
            if (!(isTyped && EncodedResult.parse(results.get(i)).kind() == EncodedResult.Kind.THROWN)) {
                Decision command = commands.get(i);
                batch.add(Entry.command(command.position(), command.command(), results.get(i)));
            }
        }
    }

    public void onTimer(long index, Bytes name) {
        if (!isKept) {
            return;
        }
        int last = batch.size() - 1;
        if (last >= 0 && batch.get(last).index() == index) {
            batch.set(last, batch.get(last).asStep(timers++));
        } else {
            timers = 1;
        }
        batch.add(Entry.timer(index, name));
    }

    /** Forgets the events of a batch that is undone. */
    public void discardBatch() {
        batch.clear();
    }

    @Override
    public void onApplied(long index) {
        if (isKept) {
            if (sharesHeap) {
                FeedHeap.OF_PROCESS.makeRoomFor(
                        batch.stream().mapToLong(Entry::heapBytes).sum());
            }
            ring.append(batch, index);
            batch.clear();
            wakeReaders();
        }
    }

    @Override
    public void onRestored(long index) {
        ring.restartAt(index);
        batch.clear();
        wakeReaders();
    }

    private void wakeReaders() {
        if (!subscriptions.isEmpty() && !isWakeQueued.getAndSet(true)) {
            waker.execute(() -> {
                isWakeQueued.set(false);
                tellAll(FeedSubscription::onNews);
            });
        }
    }

    // ---- any thread ----

    /** If no thread can be started for a reader, its task stays queued for the next free one. */
    private void tellAll(Consumer<FeedSubscription> news) {
        for (FeedSubscription subscription : subscriptions) {
            Attempt.run(
                    () -> news.accept(subscription),
                    failure -> LOG.warn("a subscriber of the feed must wait for a thread", failure));
        }
    }

    /**
     * Adds a reader.
     *
     * @param executor runs the subscriber's code
     */
    public void subscribe(
            FeedPlace after,
            Flow.Subscriber<? super FeedEvent<Bytes, Bytes>> subscriber,
            Executor executor,
            ReplicaPositions positions) {
        FeedSubscription subscription =
                new FeedSubscription(ring, positions, subscriber, executor, subscriptions::remove);
        subscriptions.add(subscription);
        if (isKept) {
            subscription.start(after, !(mayHaveInitialData && after.equals(FeedPlace.START)));
        } else {
            subscription.end(NO_FEED.asException());
        }
    }

    /**
     * Ends the present subscriptions. Only a replica that is closed first serves the events that their readers go on
     * requesting: those of one that has failed may be wrong.
     */
    public void endAll(ConsensusError error) {
        if (error instanceof ConsensusError.Closed) {
            tellAll(subscription -> subscription.endAfterItems(error.asException()));
        } else {
            tellAll(subscription -> subscription.end(error.asException()));
        }
    }
}
