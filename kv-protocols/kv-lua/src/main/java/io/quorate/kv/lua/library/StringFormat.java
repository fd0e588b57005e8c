package io.quorate.kv.lua.library;

import io.quorate.kv.lua.value.Buffer;
import io.quorate.kv.lua.value.LuaError;
import io.quorate.kv.lua.value.NumberFormat;
import io.quorate.kv.lua.value.NumberParser;
import io.quorate.kv.lua.value.Values;
import io.quorate.kv.lua.vm.Call;
import java.util.Locale;

/** {@code string.format}, by the rules of C's {@code printf}. */
final class StringFormat {

    private static final String FLAGS = "-+ #0";
    private static final int ABSENT = -1;
    private static final int CONVERSION_STEPS = 32;

    /** Without a precision, a string of at least this length is copied whole, including zero bytes. */
    private static final int LONG_STRING_LENGTH = 100;

    private final Call call;
    private final String format;
    private final Buffer result;
    private int at;
    private String flags = "";
    private int width;
    private int precision;

    private StringFormat(Call call) {
        this.call = call;
        this.format = call.string(1);
        this.result = new Buffer(call.budget());
    }

    static Object format(Call call) {
        return new StringFormat(call).run();
    }

    private String run() {
        int argument = 1;
        while (at < format.length()) {
            char c = format.charAt(at++);
            if (c != '%') {
                result.addByte(c);
            } else if (peek() == '%') {
                result.addByte(format.charAt(at++));
            } else if (++argument > call.count()) {
                throw call.badArgument(argument, "no value");
            } else {
                call.budget().step(CONVERSION_STEPS);
                readModifiers();
                convert(peek(), argument);
                at++;
            }
        }
        return result.build();
    }

    private void readModifiers() {
        int start = at;
        while (FLAGS.indexOf(peek()) >= 0) {
            if (++at - start > FLAGS.length()) {
                throw LuaError.inLibrary("invalid format (repeated flags)");
            }
        }
        flags = format.substring(start, at);
        width = readTwoDigits();
        precision = ABSENT;
        if (peek() == '.') {
            at++;
            precision = readTwoDigits();
        }
        if (NumberParser.digit(peek(), 10) >= 0) {
            throw LuaError.inLibrary("invalid format (width or precision too long)");
        }
    }

    private int readTwoDigits() {
        int value = 0;
        for (int i = 0; i < 2 && NumberParser.digit(peek(), 10) >= 0; i++) {
            value = value * 10 + format.charAt(at++) - '0';
        }
        return value;
    }

    private void convert(char conversion, int argument) {
        switch (conversion) {
            case 'd', 'i' -> signed(call.whole(argument));
            case 'o', 'u', 'x', 'X' -> unsigned(conversion, Values.toUnsignedLong(call.number(argument)));
            case 'e', 'E', 'f', 'g', 'G' -> floating(conversion, call.number(argument));
            case 'c' -> pad("", Values.beforeZero(String.valueOf((char) (call.integer(argument) & 0xff))), false);
            case 's' -> string(call.string(argument));
            case 'q' -> quoted(call.string(argument));
            default ->
                throw LuaError.inLibrary(
                        "invalid option '%" + Values.beforeZero(String.valueOf(conversion)) + "' to 'format'");
        }
    }

    private void signed(long value) {
        String digits = Long.toUnsignedString(value < 0 ? -value : value);
        pad(sign(value < 0), withPrecision(digits), precision == ABSENT);
    }

    private void unsigned(char conversion, long value) {
        int base = conversion == 'o' ? 8 : conversion == 'u' ? 10 : 16;
        String digits = withPrecision(Long.toUnsignedString(value, base));
        if (has('#') && base == 8 && !digits.startsWith("0")) {
            digits = "0" + digits;
        }
        String prefix = has('#') && base == 16 && value != 0 ? "0" + conversion : "";
        pad(prefix, conversion == 'X' ? digits.toUpperCase(Locale.ROOT) : digits, precision == ABSENT);
    }

    private String withPrecision(String digits) {
        if (precision == 0 && digits.equals("0")) {
            return "";
        }
        return "0".repeat(Math.max(0, precision - digits.length())) + digits;
    }

    private void floating(char conversion, double value) {
        char lower = (char) (conversion | 0x20);
        String text = NumberFormat.format(value, lower, precision == ABSENT ? 6 : precision, has('#'), call.budget());
        boolean isNegative = text.startsWith("-");
        String digits = text.substring(isNegative ? 1 : 0);
        pad(sign(isNegative), lower == conversion ? digits : digits.toUpperCase(Locale.ROOT), Double.isFinite(value));
    }

    private void string(String text) {
        if (precision == ABSENT && text.length() >= LONG_STRING_LENGTH) {
            result.add(text);
            return;
        }
        int length = precision == ABSENT ? text.length() : Math.min(precision, text.length());
        pad("", Values.beforeZero(text.substring(0, length)), false);
    }

    private void quoted(String text) {
        result.addByte('"');
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            switch (c) {
                case '"', '\\', '\n' -> result.addByte('\\').addByte(c);
                case '\r' -> result.add("\\r");
                case 0 -> result.add("\\000");
                default -> result.addByte(c);
            }
        }
        result.addByte('"');
    }

    private String sign(boolean isNegative) {
        return isNegative ? "-" : has('+') ? "+" : has(' ') ? " " : "";
    }

    private void pad(String prefix, String body, boolean allowsZeros) {
        int missing = Math.max(0, width - prefix.length() - body.length());
        if (has('-')) {
            result.add(prefix).add(body).add(" ".repeat(missing));
        } else if (has('0') && allowsZeros) {
            result.add(prefix).add("0".repeat(missing)).add(body);
        } else {
            result.add(" ".repeat(missing)).add(prefix).add(body);
        }
    }

    private boolean has(char flag) {
        return flags.indexOf(flag) >= 0;
    }

    private char peek() {
        return at < format.length() ? format.charAt(at) : 0;
    }
}
