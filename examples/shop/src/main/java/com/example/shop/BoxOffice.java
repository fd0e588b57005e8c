package com.example.shop;

import com.example.shop.ShopCommand.Buy;
import com.example.shop.ShopCommand.Hold;
import io.quorate.api.TypedGroup;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Serves customers, in the same way in a test, beside a replica and in another process. */
record BoxOffice(TypedGroup<ShopCommand<?>, Object> shop) {

    /** Sells a seat. Repeating an order returns its first ticket. */
    CompletionStage<Ticket> sell(String order, String seat, String customer) {
        return shop.call(order + "/hold", new Hold(seat, customer))
                .thenCompose(_ -> shop.call(order + "/buy", new Buy(seat, customer, null)));
    }

    CompletionStage<List<Ticket>> ticketsOf(String customer) {
        return shop.query(Shop.TICKETS, customer);
    }
}
