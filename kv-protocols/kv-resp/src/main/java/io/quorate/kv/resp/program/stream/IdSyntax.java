package io.quorate.kv.resp.program.stream;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Parses the ids in requests. A malformed one throws a {@link RespError}. */
final class IdSyntax {

    private static final int LETTERS_MAX = 127;

    private IdSyntax() {}

    /** Parses {@code millis-sequence}, or {@code millis} for the sequence 0. */
    static StreamId id(Bytes argument) {
        return tryId(argument).orElseThrow(IdSyntax::invalid);
    }

    static Optional<StreamId> tryId(Bytes argument) {
        return parse(text(argument), 0);
    }

    static List<StreamId> ids(List<Bytes> arguments) {
        return arguments.stream().map(IdSyntax::id).toList();
    }

    /** Parses {@code millis-*}, and returns the milliseconds; empty for any other form. */
    static OptionalLong millisOfOpenId(Bytes argument) {
        String text = text(argument);
        return text.endsWith("-*") && text.indexOf('-') == text.length() - 2
                ? unsigned(text.substring(0, text.length() - 2))
                : OptionalLong.empty();
    }

    /** Parses an id, {@code -} for the lowest one, or {@code +} for the highest one. */
    static StreamId idOrExtreme(Bytes argument) {
        return idOrExtreme(argument, 0);
    }

    /**
     * Parses the start of a range, and returns the first id that the range includes. A leading {@code (} excludes the
     * given id.
     */
    static StreamId start(Bytes argument) {
        StreamId id = bound(argument, 0);
        if (isExclusive(argument) && id.equals(StreamId.MAX)) {
            throw new RespError("ERR invalid start ID for the interval");
        }
        return isExclusive(argument) ? id.next() : id;
    }

    /** Parses the end of a range, and returns the last id that the range includes. */
    static StreamId end(Bytes argument) {
        StreamId id = bound(argument, StreamId.MAX.sequence());
        if (isExclusive(argument) && id.equals(StreamId.MIN)) {
            throw new RespError("ERR invalid end ID for the interval");
        }
        return isExclusive(argument) ? id.previous() : id;
    }

    /** Whether an argument is a symbol such as {@code $}. */
    static boolean is(Bytes argument, char symbol) {
        return argument.size() == 1 && argument.get(0) == symbol;
    }

    private static boolean isExclusive(Bytes argument) {
        return argument.size() > 1 && argument.get(0) == '(';
    }

    private static StreamId bound(Bytes argument, long missingSequence) {
        return isExclusive(argument)
                ? parse(text(argument.slice(1, argument.size())), missingSequence)
                        .orElseThrow(IdSyntax::invalid)
                : idOrExtreme(argument, missingSequence);
    }

    private static StreamId idOrExtreme(Bytes argument, long missingSequence) {
        String text = text(argument);
        return switch (text) {
            case "-" -> StreamId.MIN;
            case "+" -> StreamId.MAX;
            default -> parse(text, missingSequence).orElseThrow(IdSyntax::invalid);
        };
    }

    /** The text up to a zero byte, where Redis ends an id; empty if the argument is too long. */
    private static String text(Bytes argument) {
        String text = argument.size() > LETTERS_MAX ? "" : Text.of(argument);
        int end = text.indexOf('\0');
        return end < 0 ? text : text.substring(0, end);
    }

    private static Optional<StreamId> parse(String text, long missingSequence) {
        int dash = text.indexOf('-');
        OptionalLong millis = unsigned(dash < 0 ? text : text.substring(0, dash));
        OptionalLong sequence = dash < 0 ? OptionalLong.of(missingSequence) : unsigned(text.substring(dash + 1));
        return millis.isPresent() && sequence.isPresent()
                ? Optional.of(new StreamId(millis.getAsLong(), sequence.getAsLong()))
                : Optional.empty();
    }

    /** Parses a number, which may begin with white space, a plus sign or zeros. */
    private static OptionalLong unsigned(String text) {
        int start = 0;
        while (start < text.length() && " \t\n\u000b\f\r".indexOf(text.charAt(start)) >= 0) {
            start++;
        }
        try {
            return OptionalLong.of(Long.parseUnsignedLong(text.substring(start)));
        } catch (NumberFormatException e) {
            return OptionalLong.empty();
        }
    }

    private static RespError invalid() {
        return new RespError("ERR Invalid stream ID specified as stream command argument");
    }
}
