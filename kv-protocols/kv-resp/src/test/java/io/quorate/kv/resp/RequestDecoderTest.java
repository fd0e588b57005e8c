package io.quorate.kv.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.LargeUnit;
import io.quorate.kv.resp.program.wire.ProtocolException;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RequestDecoderTest {

    private static List<String> decode(String input, int chunkBytes) {
        RequestDecoder decoder = new RequestDecoder(40 + 2 * LargeUnit.PART_BYTES);
        ByteBuf in = Unpooled.buffer();
        List<String> requests = new ArrayList<>();
        for (int at = 0; at < input.length(); at += chunkBytes) {
            in.writeCharSequence(input.substring(at, Math.min(input.length(), at + chunkBytes)), ISO_8859_1);
            Stream.generate(() -> next(decoder, in)).takeWhile(Objects::nonNull).forEach(requests::add);
        }
        return requests;
    }

    private static String next(RequestDecoder decoder, ByteBuf in) {
        try {
            Request request = decoder.next(in, true);
            return request == null
                    ? null
                    : request.parts().stream().map(Text::of).collect(Collectors.joining("|"));
        } catch (RespError e) {
            return "refused";
        }
    }

    @Test
    void readsTheSameRequestsFromAnyChunks() {
        String input = "*2\r\n$3\r\na\r\n\r\n$0\r\n\r\n*0\r\n*-1\r\n\r\n"
                + "*2\r\n$42\r\n"
                + "ping\r\n".repeat(7)
                + "\r\n$1\r\nx\r\n"
                + " set \"a b\\x41\\n\"  'c\\d'\n";
        for (int size = 1; size <= input.length(); size++) {
            assertThat(decode(input, size)).containsExactly("a\r\n|", "refused", "set|a bA\n|c\\d");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "*;, invalid multibulk length",
        "*18446744073709551617;, invalid multibulk length",
        "*1;$-1;, invalid bulk length",
        "*1;$536870913;, invalid bulk length",
        "*1;;, expected",
        "*1;$1;abc;, invalid CRLF",
        "get \"a;, unbalanced quotes",
        "get \"a\"b;, unbalanced quotes"
    })
    void namesWhatIsMalformed(String input, String problem) {
        assertThatThrownBy(() -> decode(input.replace(";", "\r\n"), 1))
                .isInstanceOf(ProtocolException.class)
                .hasMessageStartingWith(problem);
    }

    @ParameterizedTest
    @ValueSource(ints = {1_000, 65_535, 65_536, 300_001, 3_000_000})
    void readsALongStringAsItArrives(int chunkBytes) {
        byte[] value = new byte[1_200_007];
        new Random(1).nextBytes(value);
        Bytes input =
                new Reply(false).array(2).bulk(Bytes.wrap(value)).bulk("end").bytes();
        RequestDecoder decoder = new RequestDecoder(2 << 20);
        ByteBuf in = Unpooled.buffer();
        Request request = null;
        for (int at = 0; request == null; at += chunkBytes) {
            in.writeBytes(
                    input.slice(at, Math.min(input.size(), at + chunkBytes)).asByteBuffer());
            request = decoder.next(in, true);
            assertThat(in.readableBytes()).isLessThan(16);
        }
        assertThat(request.parts()).containsExactly(Bytes.wrap(value), Text.bytes("end"));
    }

    @Test
    void refusesALineWithoutEnd() {
        assertThatThrownBy(() -> decode("x".repeat(70_000), 10_000)).hasMessage("too big inline request");
    }

    @Test
    void anErrorCannotSmuggleASecondReply() {
        assertThat(Text.of(Reply.of(new RespError("ERR a\r\n+OK")))).isEqualTo("-ERR a  +OK\r\n");
    }
}
