package com.example.inventory;

import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.TransactionalStateMachine;
import io.quorate.store.rocksdb.KeyValues;
import io.quorate.store.rocksdb.RocksStore;
import java.io.IOException;
import java.nio.file.Path;

/** The stock of items, in RocksDB. Each command changes a stock, and returns the new one. */
final class Inventory extends TransactionalStateMachine<Inventory.Change, Long, KeyValues> {

    record Change(long amount, String item) {

        static Change parse(String text) {
            String[] parts = text.split(" ", 2);
            return new Change(Long.parseLong(parts[0]), parts[1]);
        }

        @Override
        public String toString() {
            return amount + " " + item;
        }
    }

    Inventory(Path folder) throws IOException {
        super(RocksStore.open(folder), Codec.text(Change::parse), Codec.LONG);
    }

    @Override
    protected Long execute(KeyValues data, Change change) {
        long stock = Math.addExact(stockOf(change.item()), change.amount());
        if (stock < 0) {
            throw new IllegalArgumentException("not enough " + change.item());
        }
        data.put(Bytes.utf8(change.item()), Codec.LONG.encode(stock));
        return stock;
    }

    long stockOf(String item) {
        return query(data -> data.get(Bytes.utf8(item)).map(Codec.LONG::decode).orElse(0L));
    }
}
