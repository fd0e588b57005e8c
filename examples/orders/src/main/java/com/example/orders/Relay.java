package com.example.orders;

import com.example.orders.Command.Delivered;
import io.quorate.api.TypedReplica;
import java.util.SortedMap;
import java.util.function.BiConsumer;

/**
 * Takes the orders from the outbox to the warehouse.
 *
 * @param warehouse returns once it has stored an order, and ignores a number that it knows
 */
record Relay(
        TypedReplica<Command, Long> replica, Orders orders, BiConsumer<Long, String> warehouse) {

    /** Returns whether there was anything to deliver. */
    boolean deliverSome() {
        SortedMap<Long, String> due =
                replica.read(orders::undelivered).toCompletableFuture().join();
        if (due.isEmpty()) {
            return false;
        }
        due.forEach(warehouse);
        replica.submit(new Delivered(due.lastKey())).toCompletableFuture().join();
        return true;
    }
}
