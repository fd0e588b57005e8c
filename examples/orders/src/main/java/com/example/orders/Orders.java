package com.example.orders;

import com.example.orders.Command.Delivered;
import com.example.orders.Command.Order;
import io.quorate.api.Codec;
import io.quorate.api.FeedSource;
import io.quorate.api.TypedStateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Counts the orders of each item, and keeps each order until the warehouse has it. */
final class Orders extends TypedStateMachine<Command, Long> implements FeedSource {

    private static final int OUTBOX_MAX = 100_000;

    private final Map<String, Long> totals = new TreeMap<>();
    private final TreeMap<Long, String> outbox = new TreeMap<>();
    private long lastNumber;

    Orders() {
        super(Command.CODEC, Codec.LONG);
    }

    long totalOf(String item) {
        return totals.getOrDefault(item, 0L);
    }

    Map<String, Long> totals() {
        return Map.copyOf(totals);
    }

    /** The oldest orders that the warehouse may lack, by their numbers. */
    SortedMap<Long, String> undelivered() {
        long first = outbox.isEmpty() ? 0 : outbox.firstKey();
        return new TreeMap<>(outbox.headMap(first + 100));
    }

    @Override
    protected Long execute(Command command) {
        if (command instanceof Order order) {
            if (outbox.size() >= OUTBOX_MAX) {
                throw new IllegalStateException("the warehouse is too far behind");
            }
            totals.merge(order.item(), 1L, Long::sum);
            outbox.put(++lastNumber, order.item());
        } else if (command instanceof Delivered delivered) {
            outbox.headMap(delivered.number(), true).clear();
        }
        return lastNumber;
    }

    @Override
    protected void save(DataOutputStream out) throws IOException {
        out.writeLong(lastNumber);
        out.writeInt(totals.size());
        for (Map.Entry<String, Long> total : totals.entrySet()) {
            out.writeUTF(total.getKey());
            out.writeLong(total.getValue());
        }
        out.writeInt(outbox.size());
        for (Map.Entry<Long, String> order : outbox.entrySet()) {
            out.writeLong(order.getKey());
            out.writeUTF(order.getValue());
        }
    }

    @Override
    protected void load(DataInputStream in) throws IOException {
        totals.clear();
        outbox.clear();
        lastNumber = in.readLong();
        for (int left = in.readInt(); left > 0; left--) {
            totals.put(in.readUTF(), in.readLong());
        }
        for (int left = in.readInt(); left > 0; left--) {
            outbox.put(in.readLong(), in.readUTF());
        }
    }
}
