package io.quorate.kv.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.LargeUnit;
import io.quorate.kv.resp.program.wire.InlineRequest;
import io.quorate.kv.resp.program.wire.ProtocolException;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.PropertyDefaults;
import net.jqwik.api.constraints.Chars;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.constraints.StringLength;

/** Properties of the encoding of requests and replies. */
@PropertyDefaults(tries = 200)
class RespCodecTest {

    private static final int REQUEST_BYTES_MAX = 1 << 20;

    private static Request request(List<byte[]> parts) {
        return new Request(parts.stream().map(Bytes::wrap).toList());
    }

    /** The decoded requests, and the message of each error in its place. */
    private static List<Object> decode(byte[] input, int chunkBytes, int requestBytesMax) {
        RequestDecoder decoder = new RequestDecoder(requestBytesMax);
        ByteBuf in = Unpooled.buffer();
        List<Object> decoded = new ArrayList<>();
        try {
            for (int at = 0; at < input.length; at += chunkBytes) {
                in.writeBytes(input, at, Math.min(chunkBytes, input.length - at));
                for (Object next = next(decoder, in); next != null; next = next(decoder, in)) {
                    decoded.add(next);
                }
            }
        } catch (ProtocolException e) {
            decoded.add(e.getMessage());
        }
        return decoded;
    }

    private static Object next(RequestDecoder decoder, ByteBuf in) {
        try {
            return decoder.next(in, true);
        } catch (RespError e) {
            return "too large";
        }
    }

    @Property(seed = "1")
    void decodesEachRequestThatFitsAndSkipsTheOthers(
            @ForAll @Size(max = 5) List<@Size(min = 1, max = 4) List<byte[]>> requests,
            @ForAll @IntRange(min = 1, max = 300) int chunkBytes,
            @ForAll @IntRange(max = 400) int requestBytesMax) {
        StringBuilder input = new StringBuilder();
        List<Object> expected = new ArrayList<>();
        for (List<byte[]> parts : requests) {
            input.append("*" + parts.size() + "\r\n");
            parts.forEach(part -> input.append("$" + part.length + "\r\n" + new String(part, ISO_8859_1) + "\r\n"));
            expected.add(
                    request(parts).bytes() + LargeUnit.PART_BYTES * parts.size() <= requestBytesMax
                            ? request(parts)
                            : "too large");
        }
        assertThat(decode(input.toString().getBytes(ISO_8859_1), chunkBytes, requestBytesMax))
                .isEqualTo(expected);
    }

    @Property(seed = "1", tries = 2_000)
    void anyInputDecodesTheSameHoweverItIsSplit(
            @ForAll @StringLength(max = 40) @Chars({'*', '$', '-', '0', '1', '2', ';', '\n', ' ', '"', '\\'})
                    String text,
            @ForAll @IntRange(min = 1, max = 5) int chunkBytes) {
        byte[] input = text.replace(";", "\r\n").getBytes(ISO_8859_1);
        assertThat(decode(input, chunkBytes, REQUEST_BYTES_MAX)).isEqualTo(decode(input, 1_000, REQUEST_BYTES_MAX));
    }

    @Property(seed = "1")
    void inlineRequestCarriesAnyBytesInQuotes(@ForAll @Size(max = 4) List<byte[]> parts) {
        StringBuilder line = new StringBuilder();
        parts.forEach(part -> line.append('"' + HexFormat.of().withPrefix("\\x").formatHex(part) + "\" "));
        assertThat(InlineRequest.parse(line.toString())).isEqualTo(request(parts));
    }

    @Property(seed = "1")
    void replyHasTheBytesOfTheSpecification(
            @ForAll boolean resp3, @ForAll @Size(max = 6) List<byte[]> values, @ForAll long number) {
        Reply reply = new Reply(resp3).map(values.size());
        StringBuilder expected =
                new StringBuilder(resp3 ? "%" + values.size() : "*" + 2 * values.size()).append("\r\n");
        for (byte[] value : values) {
            reply.bulk(Bytes.wrap(value));
            expected.append("$" + value.length + "\r\n" + new String(value, ISO_8859_1) + "\r\n");
            if (value.length % 2 == 0) {
                reply.integer(number);
                expected.append(":" + number + "\r\n");
            } else {
                reply.nil();
                expected.append(resp3 ? "_\r\n" : "$-1\r\n");
            }
        }
        assertThat(Text.of(reply.bytes())).isEqualTo(expected.toString());
    }

    @Property(seed = "1")
    void errorIsAlwaysOneLine(@ForAll @Chars({'a', '+', '\r', '\n'}) String message) {
        assertThat(Text.of(Reply.of(new RespError(message)))).matches("-[a+ ]*\r\n");
    }

    @Property(seed = "1")
    void integerIsAcceptedOnlyInItsCanonicalForm(@ForAll long number) {
        assertThat(Text.integer(Text.bytes("" + number))).hasValue(number);
        for (String prefix : List.of("+", "0", " ")) {
            assertThat(Text.integer(Text.bytes(prefix + number))).isEmpty();
        }
    }
}
