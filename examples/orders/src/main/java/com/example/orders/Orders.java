package com.example.orders;

import io.quorate.api.Codec;
import io.quorate.api.FeedSource;
import io.quorate.api.TypedStateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/** Counts the orders of each item, and gives each order a number. */
final class Orders extends TypedStateMachine<Order, Long> implements FeedSource {

    private final Map<String, Long> totals = new TreeMap<>();
    private long lastNumber;

    Orders() {
        super(Order.CODEC, Codec.LONG);
    }

    @Override
    public Duration feedAgeMax() {
        return Duration.ofDays(14);
    }

    long totalOf(String item) {
        return totals.getOrDefault(item, 0L);
    }

    Map<String, Long> totals() {
        return Map.copyOf(totals);
    }

    @Override
    protected Long execute(Order order) {
        totals.merge(order.item(), 1L, Long::sum);
        return ++lastNumber;
    }

    @Override
    protected void save(DataOutputStream out) throws IOException {
        out.writeLong(lastNumber);
        out.writeInt(totals.size());
        for (Map.Entry<String, Long> total : totals.entrySet()) {
            out.writeUTF(total.getKey());
            out.writeLong(total.getValue());
        }
    }

    @Override
    protected void load(DataInputStream in) throws IOException {
        totals.clear();
        lastNumber = in.readLong();
        for (int left = in.readInt(); left > 0; left--) {
            totals.put(in.readUTF(), in.readLong());
        }
    }
}
