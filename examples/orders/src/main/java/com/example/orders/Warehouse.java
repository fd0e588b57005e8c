package com.example.orders;

import io.quorate.api.FeedEvent;
import io.quorate.api.FeedFollower;
import io.quorate.api.FeedPlace;
import io.quorate.api.TypedGroup;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Ships each order once. Its two fields stand for a database, which would store them in one
 * transaction.
 */
final class Warehouse {

    final List<String> shipped = new CopyOnWriteArrayList<>();
    private volatile String storedPlace = FeedPlace.START.toString();

    FeedFollower follow(TypedGroup<Order, Long> orders) {
        return orders.follow(FeedPlace.parse(storedPlace), this::handle);
    }

    private void handle(FeedEvent<Order, Long> event) {
        if (event instanceof FeedEvent.Command<Order, Long> ordered) {
            shipped.add(ordered.result() + ": " + ordered.command().item());
        }
        storedPlace = event.place().toString();
    }
}
