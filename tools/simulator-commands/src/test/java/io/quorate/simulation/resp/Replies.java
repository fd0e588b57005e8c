package io.quorate.simulation.resp;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.wire.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/** Replies as Java values: a string, a long, null, a list, or a {@link Failure}. */
final class Replies {

    /** An error reply, of which only the code counts. */
    record Failure(String code) {}

    /** An expected array whose groups of so many elements may come in any order. */
    record AnyOrder(List<String> elements, int groupSize) {}

    /** Ends a command of the model with an error reply. */
    static final class Refused extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Refused(String code) {
            super(code, null, false, false);
        }
    }

    private final String text;
    private int at;

    private Replies(String text) {
        this.text = text;
    }

    /** Parses a reply in RESP2, or a nil, push or map of RESP3. */
    static Object parse(Bytes reply) {
        return new Replies(Text.of(reply)).next();
    }

    static List<Object> parseAll(Bytes replies) {
        Replies reader = new Replies(Text.of(replies));
        List<Object> all = new ArrayList<>();
        while (reader.at < reader.text.length()) {
            all.add(reader.next());
        }
        return all;
    }

    private Object next() {
        char type = text.charAt(at);
        int end = text.indexOf("\r\n", at);
        String line = text.substring(at + 1, end);
        at = end + 2;
        return switch (type) {
            case '+' -> line;
            case '-' -> new Failure(line.split(" ", 2)[0]);
            case ':' -> Long.valueOf(line);
            case '$' -> line.equals("-1") ? null : string(Integer.parseInt(line));
            case '*' -> line.equals("-1") ? null : array(Integer.parseInt(line));
            case '_' -> null;
            case '>' -> array(Integer.parseInt(line));
            case '%' -> array(2 * Integer.parseInt(line));
            default -> throw new IllegalArgumentException("no reply begins with " + type);
        };
    }

    private String string(int length) {
        at += length + 2;
        return text.substring(at - length - 2, at - 2);
    }

    private List<Object> array(int length) {
        List<Object> elements = new ArrayList<>();
        while (elements.size() < length) {
            elements.add(next());
        }
        return elements;
    }

    /** Compares replies. The model may give an integer as an int or a boolean. */
    static boolean match(Object expected, Object actual) {
        if (expected instanceof Boolean flag) {
            return match(flag ? 1 : 0, actual);
        }
        if (expected instanceof Integer number) {
            return actual instanceof Long found && found.longValue() == number;
        }
        if (expected instanceof AnyOrder any && actual instanceof List<?> found) {
            return groups(any.elements(), any.groupSize()).equals(groups(found, any.groupSize()));
        }
        if (expected instanceof List<?> list && actual instanceof List<?> found) {
            return list.size() == found.size()
                    && IntStream.range(0, list.size()).allMatch(i -> match(list.get(i), found.get(i)));
        }
        return Objects.equals(expected, actual);
    }

    private static List<String> groups(List<?> elements, int size) {
        return IntStream.iterate(0, i -> i < elements.size(), i -> i + size)
                .mapToObj(i ->
                        elements.subList(i, Math.min(elements.size(), i + size)).toString())
                .sorted()
                .toList();
    }
}
