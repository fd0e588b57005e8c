package com.example.orders;

import io.quorate.api.FeedEvent;
import io.quorate.api.FeedFollower;
import io.quorate.api.FeedPlace;
import io.quorate.api.Positioned;
import io.quorate.api.TypedReplica;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A copy of the totals that follows the feed, as a cache or a search index would. */
final class Totals {

    private final Map<String, Long> copy = new ConcurrentHashMap<>();

    long of(String item) {
        return copy.getOrDefault(item, 0L);
    }

    FeedFollower follow(TypedReplica<Order, Long> replica, Orders orders) {
        Positioned<Map<String, Long>> state =
                replica.readWithPosition(orders::totals).toCompletableFuture().join();
        copy.clear();
        copy.putAll(state.value());
        return replica.follow(FeedPlace.after(state.position()), this::handle);
    }

    private void handle(FeedEvent<Order, Long> event) {
        if (event instanceof FeedEvent.Command<Order, Long> ordered) {
            copy.merge(ordered.command().item(), 1L, Long::sum);
        }
    }
}
