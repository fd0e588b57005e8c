package io.quorate.microbench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.Command;
import io.quorate.codec.records.Since;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The commands of {@link RecordsBench}, with the fastest codecs that one would write for them by hand. */
sealed interface SampleCommand extends Command<SampleCommand.Receipt> {

    record Transfer(
            String from,
            String to,
            long cents,
            @Since(2) @Nullable String memo) implements SampleCommand {}

    record Order(String customer, List<Line> lines) implements SampleCommand {}

    record Upload(String name, Bytes content) implements SampleCommand {}

    record Line(String article, int count, long cents) {}

    record Receipt(long number, long total) {}

    static SampleCommand named(String name) {
        return switch (name) {
            case "small" -> new Transfer("account-1042", "account-77", 12_500, null);
            case "lines" ->
                new Order(
                        "customer-1042",
                        IntStream.range(0, 200)
                                .mapToObj(i -> new Line("article-" + (1_000 + i), 1 + i % 5, 199 + 50L * i))
                                .toList());
            case "bytes" -> new Upload("invoice-1042.pdf", Bytes.wrap(new byte[16 << 10]));
            default -> throw new IllegalArgumentException("the commands are small, lines and bytes, not " + name);
        };
    }

    /** Fields of fixed widths in a buffer, without names or checks. */
    final class ByHand implements Codec<SampleCommand> {

        @Override
        public Bytes encode(SampleCommand command) {
            ByteBuffer out;
            switch (command) {
                case Transfer transfer -> {
                    out = ByteBuffer.allocate(64).put((byte) 0);
                    put(put(out, transfer.from()), transfer.to()).putLong(transfer.cents());
                }
                case Order order -> {
                    out = ByteBuffer.allocate(32 + 28 * order.lines().size()).put((byte) 1);
                    put(out, order.customer()).putInt(order.lines().size());
                    for (Line line : order.lines()) {
                        put(out, line.article()).putInt(line.count()).putLong(line.cents());
                    }
                }
                case Upload upload -> {
                    out = ByteBuffer.allocate(32 + upload.content().size()).put((byte) 2);
                    upload.content().copyTo(put(out, upload.name()));
                }
            }
            return Bytes.wrap(out.array(), 0, out.position());
        }

        @Override
        public SampleCommand decode(Bytes bytes) {
            ByteBuffer in = bytes.asByteBuffer();
            return switch (in.get()) {
                case 0 -> new Transfer(text(in), text(in), in.getLong(), null);
                case 1 -> new Order(text(in), lines(in));
                default -> new Upload(text(in), Bytes.copyOf(in));
            };
        }

        private static List<Line> lines(ByteBuffer in) {
            int count = in.getInt();
            List<Line> lines = new ArrayList<>(count);
            for (int i = 0; i < count; i++) {
                lines.add(new Line(text(in), in.getInt(), in.getLong()));
            }
            return lines;
        }

        private static ByteBuffer put(ByteBuffer out, String text) {
            byte[] utf8 = text.getBytes(UTF_8);
            return out.putShort((short) utf8.length).put(utf8);
        }

        private static String text(ByteBuffer in) {
            byte[] utf8 = new byte[in.getShort()];
            in.get(utf8);
            return new String(utf8, UTF_8);
        }
    }

    /** As {@link ByHand}, for the results. */
    final class ReceiptsByHand implements Codec<Object> {

        @Override
        public Bytes encode(Object result) {
            Receipt receipt = (Receipt) result;
            return Bytes.wrap(ByteBuffer.allocate(2 * Long.BYTES)
                    .putLong(receipt.number())
                    .putLong(receipt.total())
                    .array());
        }

        @Override
        public Object decode(Bytes bytes) {
            return new Receipt(bytes.getLong(0), bytes.getLong(Long.BYTES));
        }
    }
}
