package io.quorate.kv.resp.program.wire;

import io.quorate.api.Bytes;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * A command as a client sent it: its name at index 0, then its arguments. An argument that is missing or malformed
 * throws a {@link RespError}.
 */
public record Request(List<Bytes> parts) {

    private static final int QUOTED_BYTES_MAX = 128;

    public static Request of(String name, Bytes... arguments) {
        return new Request(
                Stream.concat(Stream.of(Text.bytes(name)), Stream.of(arguments)).toList());
    }

    public int size() {
        return parts.size();
    }

    public Bytes get(int index) {
        if (index >= parts.size()) {
            throw RespError.syntax();
        }
        return parts.get(index);
    }

    public List<Bytes> from(int index) {
        return parts.subList(index, parts.size());
    }

    public String text(int index) {
        return Text.of(get(index));
    }

    /** A part in lower case, for matching a command name or an option. */
    public String word(int index) {
        return Text.lowerCase(get(index));
    }

    /** The start of a part, for quoting in an error message. */
    public String excerpt(int index) {
        return Text.of(get(index).slice(0, Math.min(get(index).size(), QUOTED_BYTES_MAX)));
    }

    public long integer(int index) {
        return Text.requireInteger(get(index));
    }

    /** Parses an integer within inclusive bounds; anything else throws a {@link RespError} with the given message. */
    public long integer(int index, long min, long max, String error) {
        OptionalLong value = Text.integer(get(index));
        if (value.isEmpty() || value.getAsLong() < min || value.getAsLong() > max) {
            throw new RespError(error);
        }
        return value.getAsLong();
    }

    /** Parses an integer within inclusive bounds, and names the bounds if it is outside. */
    public long integer(int index, long min, long max) {
        long value = integer(index);
        if (value < min || value > max) {
            throw new RespError("ERR value is out of range, value must between " + min + " and " + max);
        }
        return value;
    }

    /** Parses a number of elements, which may be 0. */
    public long count(int index) {
        return integer(index, 0, Long.MAX_VALUE, "ERR value is out of range, must be positive");
    }

    /** Parses a double as {@link Doubles#parse} does. */
    public double real(int index) {
        return real(index, "ERR value is not a valid float");
    }

    public double real(int index, String error) {
        return Doubles.parse(get(index)).orElseThrow(() -> new RespError(error));
    }

    /** Parses a blocking command's timeout, which is given in seconds, and returns milliseconds; 0 means no timeout. */
    public long timeoutFromSeconds(int index) {
        double millis = Math.ceil(1000 * real(index, "ERR timeout is not a float or out of range"));
        // Redis 7.0 reports an overflow as a negative timeout.
        return requireTimeout(millis > 0x1p63 ? -1 : (long) millis);
    }

    /** Parses the timeout of a blocking command, in milliseconds; 0 means none. */
    public long timeoutFromMillis(int index) {
        return requireTimeout(
                integer(index, Long.MIN_VALUE, Long.MAX_VALUE, "ERR timeout is not an integer or out of range"));
    }

    private static long requireTimeout(long millis) {
        if (millis < 0) {
            throw new RespError("ERR timeout is negative");
        }
        return millis;
    }

    /** The encoded size of the parts, each with a four-byte length. */
    public int bytes() {
        int bytes = 0;
        for (Bytes part : parts) {
            bytes += Integer.BYTES + part.size();
        }
        return bytes;
    }

    RespError unknown() {
        StringBuilder arguments = new StringBuilder();
        for (int i = 1; i < size() && arguments.length() < QUOTED_BYTES_MAX; i++) {
            arguments.append('\'').append(excerpt(i)).append("' ");
        }
        return new RespError("ERR unknown command '" + excerpt(0) + "', with args beginning with: " + arguments);
    }
}
