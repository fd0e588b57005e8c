package io.quorate.it;

import static io.quorate.it.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.FeedEvent;
import io.quorate.api.FeedPlace;
import io.quorate.api.Position;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;

/** Collects a feed, without a limit on its demand. */
class FeedReader<C, R> implements Flow.Subscriber<FeedEvent<C, R>> {
    /** The commands and timers. */
    final List<FeedEvent<C, R>> events = new CopyOnWriteArrayList<>();

    private final CompletableFuture<Throwable> failure = new CompletableFuture<>();
    volatile FeedPlace place = FeedPlace.START;

    static <C, R> FeedReader<C, R> of(Flow.Publisher<FeedEvent<C, R>> feed) {
        FeedReader<C, R> reader = new FeedReader<>();
        feed.subscribe(reader);
        return reader;
    }

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
        subscription.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(FeedEvent<C, R> event) {
        if (!(event instanceof FeedEvent.Advance<C, R>)) {
            events.add(event);
        }
        place = event.place();
    }

    @Override
    public void onError(Throwable error) {
        failure.complete(error);
    }

    @Override
    public void onComplete() {
        failure.complete(new AssertionError("a feed never completes"));
    }

    /** The events once the reader has passed a position, as {@code command=result} or a name. */
    List<String> upTo(Position position) {
        await(
                "the feed to reach " + position,
                () -> failure.isDone() || !FeedPlace.after(position).isAfter(place));
        assertThat(failure).isNotDone();
        return events.stream().map(FeedReader::textOf).toList();
    }

    private static String textOf(FeedEvent<?, ?> event) {
        return event instanceof FeedEvent.Command<?, ?> applied
                ? applied.command() + "=" + applied.result()
                : ((FeedEvent.Timer<?, ?>) event).name();
    }

    Throwable awaitFailure() {
        return failure.orTimeout(60, TimeUnit.SECONDS).join();
    }
}
