package com.example.shop;

import io.quorate.api.Command;
import io.quorate.codec.records.RecordCodec;
import io.quorate.codec.records.Since;
import java.time.Instant;

/** What changes the {@link Shop}. */
sealed interface ShopCommand<R> extends Command<R> {

    RecordCodec<ShopCommand<?>> CODEC = RecordCodec.of(ShopCommand.class);

    /** Holds a free seat, and returns when the hold expires. */
    record Hold(String seat, String customer) implements ShopCommand<Instant> {
        public Hold {
            if (!seat.matches("[A-Z][1-9][0-9]?")) {
                throw new IllegalArgumentException("the seats are A1 to Z99, and not " + seat);
            }
        }
    }

    /** Buys a seat that the customer holds. The guest is null unless the ticket is a gift. */
    record Buy(String seat, String customer, @Since(2) String guest) implements ShopCommand<Ticket> {}

    /** Takes a ticket back, and returns whether the seat was sold. */
    @Since(2)
    record Refund(String seat) implements ShopCommand<Boolean> {}
}
