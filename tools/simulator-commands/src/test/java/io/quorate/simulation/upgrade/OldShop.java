package io.quorate.simulation.upgrade;

import io.quorate.api.Codec;
import io.quorate.api.NamedQuery;
import io.quorate.api.TypedStateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** Version 1 of a shop, in which a sold item comes back after a while. */
class OldShop extends TypedStateMachine<OldShop.Order, Long> {

    sealed interface Order {}

    record Stock(String item, int count) implements Order {}

    record Sell(String item) implements Order {}

    static final class SoldOut extends RuntimeException {
        private static final long serialVersionUID = 1L;

        SoldOut() {
            super(null, null, false, false);
        }
    }

    static final Codec<Order> STRICT = Codec.of(OldShop::encode, bytes -> decode(bytes, true));
    static final Codec<Order> LENIENT = Codec.of(OldShop::encode, bytes -> decode(bytes, false));
    static final NamedQuery<String, Long> LEFT = NamedQuery.of("left", Codec.STRING, Codec.LONG);

    final Map<String, Integer> stock = new TreeMap<>();
    int sales;
    int returns;

    OldShop() {
        this(STRICT);
    }

    OldShop(Codec<Order> codec) {
        super(codec, Codec.LONG);
        declareQuery(LEFT, item -> (long) stock.getOrDefault(item, 0));
    }

    static Order draw(Random random) {
        return random.nextBoolean() ? new Stock(item(random), 1) : new Sell(item(random));
    }

    static String item(Random random) {
        return "item" + random.nextInt(8);
    }

    private static byte[] encode(Order order) {
        return Codec.STRING
                .encode(
                        switch (order) {
                            case Stock(String item, int count) -> "stock " + item + " " + count;
                            case Sell(String item) -> "sell " + item;
                        })
                .toByteArray();
    }

    private static Order decode(byte[] bytes, boolean isStrict) {
        String[] words = NewShop.words(bytes);
        if (isStrict && words.length > 3) {
            throw new IllegalArgumentException("an unknown field");
        }
        return switch (words[0]) {
            case "stock" -> new Stock(words[1], Integer.parseInt(words[2]));
            case "sell" -> new Sell(words[1]);
            default -> throw new IllegalArgumentException("an unknown kind");
        };
    }

    @Override
    public int stateMachineVersion() {
        return 1;
    }

    @Override
    protected Long execute(Order order) {
        return switch (order) {
            case Stock(String item, int count) -> (long) stock.merge(item, count, Integer::sum);
            case Sell(String item) -> sell(item);
        };
    }

    private long sell(String item) {
        if (stock.getOrDefault(item, 0) == 0) {
            throw new SoldOut();
        }
        sales++;
        awaitReturn(item);
        return stock.merge(item, -1, Integer::sum);
    }

    void awaitReturn(String item) {
        groupContext().setTimer(item, Duration.ofMinutes(15));
    }

    @Override
    protected void onGroupTimer(String item) {
        returns++;
    }

    @Override
    protected void save(DataOutputStream out) throws IOException {
        out.writeInt(sales);
        out.writeInt(returns);
        out.writeInt(stock.size());
        for (Map.Entry<String, Integer> entry : stock.entrySet()) {
            out.writeUTF(entry.getKey());
            out.writeInt(entry.getValue());
        }
    }

    @Override
    protected void load(DataInputStream in) throws IOException {
        sales = in.readInt();
        returns = in.readInt();
        stock.clear();
        for (int left = in.readInt(); left > 0; left--) {
            stock.put(in.readUTF(), in.readInt());
        }
    }
}
