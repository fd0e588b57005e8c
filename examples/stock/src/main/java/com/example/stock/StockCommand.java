package com.example.stock;

import io.quorate.api.Command;
import io.quorate.codec.records.RecordCodec;
import io.quorate.codec.records.Since;
import io.quorate.codec.records.StoredAs;

/** The commands of {@link Stock}. */
sealed interface StockCommand<R> extends Command<R> {

    RecordCodec<StockCommand<?>> CODEC = RecordCodec.of(StockCommand.class);

    record Take(String article, int count) implements StockCommand<Boolean> {
        public Take {
            if (count < 1) {
                throw new IllegalArgumentException("take at least one");
            }
        }
    }

    record Deliver(String article, int count, @Since(2) String shelf) implements StockCommand<Level> {}

    @Since(2)
    record Discontinue(String article) implements StockCommand<Void> {}

    @StoredAs("Inventory")
    record Level(String article, @StoredAs("amount") long count) {}
}
