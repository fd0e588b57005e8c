package io.quorate.runtime.feed;

import io.quorate.api.Bytes;
import io.quorate.fuzz.Parser;
import io.quorate.runtime.support.Checksums;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/** The blocks in a feed's files, and what replicas tell each other about those. */
public final class FeedParsers {

    private FeedParsers() {}

    /** The input is a block's body, which gets the right checksum. */
    public static Parser blocks() {
        List<Entry> entries = List.of(
                Entry.command(1, Bytes.utf8("a"), Bytes.utf8("b")),
                Entry.timer(2, Bytes.utf8("x")).asStep(1),
                Entry.timer(2, Bytes.utf8("y")));
        Bytes sample = Bytes.wrap(new Block(0, 3, 7, entries).encode().array());
        return Parser.of(() -> List.of(sample.slice(Block.FRAME_BYTES, sample.size())), body -> {
            ByteBuffer framed = ByteBuffer.allocate(Block.FRAME_BYTES + body.size());
            framed.putInt(body.size()).putInt(Checksums.of(body)).put(body.toByteArray());
            Block block = Parser.required(Parser.unrefused(() -> Optional.ofNullable(Block.decode(framed.flip()))));
            if (!block.encode().equals(framed.rewind())) {
                throw new AssertionError("a block has a second encoding");
            }
            return block;
        });
    }

    public static Parser offers() {
        return Parser.ofCodec(
                FeedMessages.Offer::decode,
                FeedMessages.Offer::encode,
                List.of(
                        new FeedMessages.Offer(Optional.empty(), 9),
                        new FeedMessages.Offer(Optional.of(new Segment(1, 2, 3, 4, 500, 6, 7)), 9)));
    }

    public static Parser gaps() {
        return Parser.of(
                () -> List.of(FeedMessages.encodeGaps(List.of(new Gap(7, 9), new Gap(0, 3)))),
                FeedMessages::decodeGaps);
    }
}
