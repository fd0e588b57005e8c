package io.quorate.client;

import io.quorate.admin.wire.GroupMessages;
import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.FeedEvent;
import io.quorate.api.FeedPlace;
import io.quorate.api.PlaceGoneException;
import io.quorate.client.group.ClientHost;
import io.quorate.client.group.FeedReader;
import io.quorate.client.group.GroupClient;
import io.quorate.group.v1.FeedEntry;
import io.quorate.support.SerialSubscription;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One subscriber of a remote feed. It holds the reply that it is handing out, and at most one more. Thread-safe. */
final class RemoteSubscription extends SerialSubscription<FeedEvent<Bytes, Bytes>> implements FeedReader.Sink {

    private final ClientHost host;
    private final AtomicReference<@Nullable List<FeedEntry>> fetched = new AtomicReference<>();

    /** Why the reader has ended. The subscriber hears it after the entries before it. */
    private volatile @Nullable RuntimeException ending;

    /** Only for the subscriber's thread. */
    private Iterator<FeedEntry> entries = Collections.emptyIterator();

    /** Only for the loop. */
    private @Nullable FeedReader reader;

    RemoteSubscription(ClientHost host, Flow.Subscriber<? super FeedEvent<Bytes, Bytes>> subscriber) {
        super(subscriber, host::runCallback);
        this.host = host;
    }

    void start(Supplier<GroupClient> group, FeedPlace after) {
        host.execute(() -> {
            reader = group.get().follow(after, this);
            reader.request();
        });
        wake();
    }

    @Override
    public void onEntries(List<FeedEntry> next) {
        fetched.set(next);
        onNews();
    }

    @Override
    public void onFailure(RuntimeException failure) {
        if (failure instanceof PlaceGoneException) {
            ending = failure;
            onNews();
        } else {
            end(failure);
        }
    }

    @Override
    protected @Nullable FeedEvent<Bytes, Bytes> next() {
        if (!entries.hasNext()) {
            RuntimeException failure = ending;
            List<FeedEntry> next = fetched.getAndSet(null);
            if (next == null) {
                if (failure != null) {
                    end(failure);
                }
                return null;
            }
            entries = next.iterator();
            onLoop(FeedReader::request);
        }
        try {
            return eventOf(entries.next());
        } catch (IllegalArgumentException e) {
            end(new ConsensusException(
                    new ConsensusError.Invalid("a replica has sent a wrong place: " + e.getMessage()), e));
            return null;
        }
    }

    private static FeedEvent<Bytes, Bytes> eventOf(FeedEntry entry) {
        FeedPlace place = FeedPlace.parse(entry.getPlace());
        return switch (entry.getCauseCase()) {
            case COMMAND ->
                new FeedEvent.Command<>(
                        place,
                        GroupMessages.bytesOf(entry.getCommand()),
                        GroupMessages.resultOf(entry.getResult()).stored());
            case TIMER -> new FeedEvent.Timer<>(place, entry.getTimer());
            case CAUSE_NOT_SET -> new FeedEvent.Advance<>(place);
        };
    }

    private void onLoop(Consumer<FeedReader> action) {
        host.execute(() -> action.accept(Objects.requireNonNull(reader)));
    }

    @Override
    protected void onEnd() {
        onLoop(FeedReader::cancel);
    }

    @Override
    protected void onThrown(Throwable thrown) {
        Thread thread = Thread.currentThread();
        thread.getUncaughtExceptionHandler().uncaughtException(thread, thrown);
    }
}
