package io.quorate.kv.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.wire.Text;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Runs commands in the program of a node of its own, and decodes the replies: an integer to a long, a bulk string to a
 * string, nil to {@link #NIL}, and an array to a list. A status or an error keeps its first character.
 */
public final class DecodingClient {
    public static final String NIL = "(nil)";

    public final FakeNode node = new FakeNode();
    private final ProgramClient program = new ProgramClient(node);

    /** The reply to a command. Texts are split at spaces, and collections stand for their elements. */
    public Object ask(Object... parts) {
        return decode(program.call(words(parts)).asByteBuffer());
    }

    public long number(Object... parts) {
        Object reply = ask(parts);
        assertThat(reply).as("%s", Arrays.asList(parts)).isInstanceOf(Long.class);
        return (Long) reply;
    }

    public List<Object> list(Object... parts) {
        return elements(ask(parts));
    }

    /** The strings and numbers of a reply, however deeply they are nested. */
    public List<String> flat(Object... parts) {
        return leaves(ask(parts)).toList();
    }

    /** Checks a reply, and names the command if it differs. */
    public void expect(Object expected, Object... parts) {
        assertThat(ask(parts))
                .as("%s", Arrays.asList(parts))
                .isEqualTo(expected instanceof Integer number ? (Object) number.longValue() : expected);
    }

    public static List<Object> elements(Object array) {
        assertThat(array).isInstanceOf(List.class);
        return new ArrayList<>((List<?>) array);
    }

    /** The fields of a map, which RESP2 sends as a flat array. */
    public static Map<Object, Object> fields(Object map) {
        List<Object> flat = elements(map);
        Map<Object, Object> fields = new LinkedHashMap<>();
        for (int i = 0; i < flat.size(); i += 2) {
            fields.put(flat.get(i), flat.get(i + 1));
        }
        return fields;
    }

    private static Stream<Object> words(Object... parts) {
        List<Object> words = new ArrayList<>();
        for (Object part : parts) {
            if (part instanceof Collection<?> many) {
                words.addAll(many);
            } else if (part instanceof String text) {
                Stream.of(text.split(" ", -1)).filter(word -> !word.isEmpty()).forEach(words::add);
            } else {
                words.add(part);
            }
        }
        return words.stream();
    }

    private static Stream<String> leaves(Object reply) {
        return reply instanceof List<?> list
                ? list.stream().flatMap(DecodingClient::leaves)
                : Stream.of(reply.toString());
    }

    private static Object decode(ByteBuffer in) {
        char type = (char) in.get();
        StringBuilder line = new StringBuilder();
        for (byte next = in.get(); next != '\r'; next = in.get()) {
            line.append((char) next);
        }
        in.get();
        if (type == '+' || type == '-') {
            return type + line.toString();
        }
        long number = Long.parseLong(line.toString());
        if (type == ':') {
            return number;
        }
        if (number < 0) {
            return NIL;
        }
        if (type == '*') {
            return LongStream.range(0, number).mapToObj(i -> decode(in)).toList();
        }
        byte[] bulk = new byte[(int) number];
        in.get(bulk).getShort();
        return Text.of(Bytes.wrap(bulk));
    }
}
