package com.example.orders;

import com.example.orders.Command.Order;
import io.quorate.api.FeedEvent;
import io.quorate.api.FeedPlace;
import io.quorate.api.PlaceGoneException;
import io.quorate.api.Positioned;
import io.quorate.api.TypedReplica;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Flow;

/** A copy of the totals that follows the feed, as a cache or a search index would. */
final class Totals implements Flow.Subscriber<FeedEvent<Command, Long>> {

    /** Completes with the reason why the copy no longer follows. */
    final CompletableFuture<Throwable> stopped = new CompletableFuture<>();

    private final TypedReplica<Command, Long> replica;
    private final Orders orders;
    private final Map<String, Long> copy = new ConcurrentHashMap<>();
    private volatile FeedPlace place = FeedPlace.START;
    private Flow.Subscription subscription;

    Totals(TypedReplica<Command, Long> replica, Orders orders) {
        this.replica = replica;
        this.orders = orders;
    }

    long of(String item) {
        return copy.getOrDefault(item, 0L);
    }

    void follow() {
        replica.feed(place).subscribe(this);
    }

    @Override
    public void onSubscribe(Flow.Subscription given) {
        subscription = given;
        subscription.request(1);
    }

    @Override
    public void onNext(FeedEvent<Command, Long> event) {
        if (event instanceof FeedEvent.Command<Command, Long> applied
                && applied.command() instanceof Order order) {
            copy.merge(order.item(), 1L, Long::sum);
        }
        place = event.place();
        subscription.request(1);
    }

    @Override
    public void onError(Throwable error) {
        if (error instanceof PlaceGoneException) {
            replica.readWithPosition(orders::totals).whenComplete(this::beginAgain);
        } else {
            stopped.complete(error);
        }
    }

    private void beginAgain(Positioned<Map<String, Long>> state, Throwable failure) {
        if (failure != null) {
            stopped.complete(failure);
            return;
        }
        copy.clear();
        copy.putAll(state.value());
        place = FeedPlace.after(state.position());
        follow();
    }

    @Override
    public void onComplete() {}
}
