package com.example.orders;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.api.Codec;

/** A command of {@link Orders}. */
sealed interface Command {

    /** Orders one item. */
    record Order(String item) implements Command {
        public Order {
            if (item.length() > 100) {
                throw new IllegalArgumentException("an item has at most 100 characters");
            }
        }
    }

    /** Says that the warehouse has all orders up to a number. */
    record Delivered(long number) implements Command {}

    Codec<Command> CODEC = Codec.of(Command::encode, Command::decode);

    private static byte[] encode(Command command) {
        String text =
                command instanceof Order order
                        ? "order " + order.item()
                        : "delivered " + ((Delivered) command).number();
        return text.getBytes(UTF_8);
    }

    private static Command decode(byte[] bytes) {
        String[] words = new String(bytes, UTF_8).split(" ", 2);
        return words[0].equals("order")
                ? new Order(words[1])
                : new Delivered(Long.parseLong(words[1]));
    }
}
