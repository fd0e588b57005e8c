package io.quorate.runtime.feed;

import io.quorate.api.AbstractTypedStateMachine;
import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.Decision;
import io.quorate.api.EncodedResult;
import io.quorate.api.FeedEvent;
import io.quorate.api.FeedPlace;
import io.quorate.api.FeedSource;
import io.quorate.api.ReplicaRuntime;
import io.quorate.api.StateMachine;
import io.quorate.runtime.position.ReplicaPositions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The feed of one replica. The apply thread records the events of a batch, and they reach the
 * readers once queries can see that batch. It never waits for a reader. Any thread may subscribe.
 */
public final class Feed implements ReplicaPositions.Listener {
    private static final ConsensusError NO_FEED =
            new ConsensusError.Invalid(
                    "this replica keeps no feed; let its state machine implement FeedSource");

    private final boolean isKept;

    /** Whether results say if a command was rejected. */
    private final boolean isTyped;

    private final FeedRing ring;
    private final Set<FeedSubscription> subscriptions = new CopyOnWriteArraySet<>();

    /** The events of the batch that is being applied. Apply thread only. */
    private final List<Entry> batch = new ArrayList<>();

    /** The timers at the index of the last event. Apply thread only. */
    private int timers;

    /**
     * @param bytesMax 0 for a feed that records nothing
     */
    public Feed(long bytesMax, boolean isTyped) {
        this.isKept = bytesMax > 0;
        this.isTyped = isTyped;
        this.ring = new FeedRing(bytesMax);
    }

    /** The feed that a state machine asks for. */
    public static Feed of(StateMachine state) {
        long bytesMax = state instanceof FeedSource source ? source.feedBytesMax() : 0;
        if (bytesMax < 0) {
            throw new ConsensusError.Invalid("feedBytesMax() must be 0 or more, not " + bytesMax)
                    .asException();
        }
        return new Feed(bytesMax, state instanceof AbstractTypedStateMachine<?, ?>);
    }

    // ---- the apply thread ----

    /** Records commands that the state machine has executed, without those that it rejected. */
    public void onExecuted(List<Decision> commands, List<Bytes> results) {
        // The caller reports a wrong number of results.
        if (!isKept || results.size() != commands.size()) {
            return;
        }
        for (int i = 0; i < commands.size(); i++) {
            if (!(isTyped
                    && EncodedResult.parse(results.get(i)).kind() == EncodedResult.Kind.THROWN)) {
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

    @Override
    public void onApplied(long index) {
        if (isKept) {
            ring.append(batch, index);
            batch.clear();
            subscriptions.forEach(FeedSubscription::onNews);
        }
    }

    @Override
    public void onRestored(long index) {
        ring.restartAt(index);
        batch.clear();
        subscriptions.forEach(FeedSubscription::onNews);
    }

    // ---- any thread ----

    /**
     * Adds a reader.
     *
     * @param executor runs the subscriber's code
     * @param refusal why the replica serves no reader now, or null. It is asked once the reader is
     *     known to {@link #endAll}
     */
    public void subscribe(
            FeedPlace after,
            Flow.Subscriber<? super FeedEvent<Bytes, Bytes>> subscriber,
            Executor executor,
            ReplicaRuntime.Positions positions,
            Supplier<@Nullable ConsensusError> refusal) {
        FeedSubscription subscription =
                new FeedSubscription(ring, positions, subscriber, executor, subscriptions::remove);
        subscriptions.add(subscription);
        ConsensusError error = isKept ? refusal.get() : NO_FEED;
        if (error == null) {
            subscription.start(after);
        } else {
            subscription.end(error.asException());
        }
    }

    /** Ends the present subscriptions. */
    public void endAll(ConsensusError error) {
        subscriptions.forEach(subscription -> subscription.end(error.asException()));
    }
}
