package com.example.orders;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.api.Codec;

/** Orders one item. */
record Order(String item) {

    static final Codec<Order> CODEC =
            Codec.of(
                    order -> order.item().getBytes(UTF_8),
                    bytes -> new Order(new String(bytes, UTF_8)));

    Order {
        if (item.length() > 100) {
            throw new IllegalArgumentException("an item has at most 100 characters");
        }
    }
}
