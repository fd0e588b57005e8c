package io.quorate.simulation.upgrade;

import io.quorate.api.Codec;
import io.quorate.api.TypedStateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;

/**
 * A correct version 2 of {@link OldShop}, with other types and other fields. It has a new kind of command and a new
 * field, and once its version is in use, a sale counts twice and snapshots have a new form.
 */
class NewShop extends TypedStateMachine<NewShop.Order, Long> {

    sealed interface Order {}

    /** @param memo empty if there is none */
    record Stock(String item, int count, String memo) implements Order {}

    record Sell(String item) implements Order {}

    record Clear(String item) implements Order {}

    static final class SoldOut extends RuntimeException {
        private static final long serialVersionUID = 1L;

        SoldOut() {
            super(null, null, false, false);
        }
    }

    record Shelf(int count, String memo) {}

    static final Codec<Order> CODEC = Codec.of(order -> bytes(text(order)), NewShop::decode);

    final Map<String, Shelf> shelves = new HashMap<>();
    int sales;
    int returns;

    NewShop() {
        this(CODEC, Codec.LONG);
    }

    NewShop(Codec<Order> orders, Codec<Long> results) {
        super(orders, results);
        declareQuery(OldShop.LEFT, this::left);
    }

    static Order draw(Random random) {
        return switch (random.nextInt(8)) {
            case 0 -> new Clear(OldShop.item(random));
            case 1 -> new Stock(OldShop.item(random), 1, "fragile");
            default -> drawOld(random);
        };
    }

    static Order drawOld(Random random) {
        return random.nextBoolean() ? new Stock(OldShop.item(random), 1, "") : new Sell(OldShop.item(random));
    }

    static String text(Order order) {
        return switch (order) {
            case Stock(String item, int count, String memo) -> ("stock " + item + " " + count + " " + memo).strip();
            case Sell(String item) -> "sell " + item;
            case Clear(String item) -> "clear " + item;
        };
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    static String[] words(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8).split(" ");
    }

    static Order decode(byte[] bytes) {
        String[] words = words(bytes);
        return switch (words[0]) {
            case "stock" -> new Stock(words[1], Integer.parseInt(words[2]), words.length > 3 ? words[3] : "");
            case "sell" -> new Sell(words[1]);
            case "clear" -> new Clear(words[1]);
            default -> throw new IllegalArgumentException("an unknown kind");
        };
    }

    @Override
    public int stateMachineVersion() {
        return 2;
    }

    @Override
    protected int versionRequiredBy(Order order) {
        return order instanceof Clear || (order instanceof Stock stock && !stock.memo.isEmpty()) ? 2 : 0;
    }

    final boolean isInUse() {
        return groupContext().versionInUse() >= 2;
    }

    long left(String item) {
        return shelves.getOrDefault(item, new Shelf(0, "")).count;
    }

    @Override
    protected Long execute(Order order) {
        return switch (order) {
            case Stock(String item, int count, String memo) -> put(item, left(item) + count, memo);
            case Sell(String item) -> sell(item);
            case Clear(String item) -> put(item, 0, "");
        };
    }

    private long put(String item, long count, String memo) {
        shelves.put(item, new Shelf((int) count, memo));
        return count;
    }

    private long sell(String item) {
        if (left(item) == 0) {
            throw new SoldOut();
        }
        sales += isInUse() ? 2 : 1;
        awaitReturn(item);
        return put(item, left(item) - 1, "");
    }

    void awaitReturn(String item) {
        groupContext().setTimer(item, Duration.ofMinutes(15));
    }

    @Override
    protected void onGroupTimer(String item) {
        returns++;
    }

    boolean savesMemos() {
        return isInUse();
    }

    boolean loadsMemos() {
        return isInUse();
    }

    @Override
    protected void save(DataOutputStream out) throws IOException {
        out.writeInt(sales);
        out.writeInt(returns);
        out.writeInt(shelves.size());
        for (Map.Entry<String, Shelf> entry : shelves.entrySet()) {
            out.writeUTF(entry.getKey());
            out.writeInt(entry.getValue().count);
            if (savesMemos()) {
                out.writeUTF(entry.getValue().memo);
            }
        }
    }

    @Override
    protected void load(DataInputStream in) throws IOException {
        sales = in.readInt();
        returns = in.readInt();
        shelves.clear();
        for (int left = in.readInt(); left > 0; left--) {
            shelves.put(in.readUTF(), new Shelf(in.readInt(), loadsMemos() ? in.readUTF() : ""));
        }
    }
}
