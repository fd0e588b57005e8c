package io.quorate.kv.resp.program.data;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.wire.Doubles;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The arithmetic of counters in strings and in hashes. Fractions are decimal, so the results are the same on every
 * machine.
 */
public final class Counters {

    public static final String NOT_A_FLOAT = "ERR value is not a valid float";

    private static final Pattern DECIMAL = Pattern.compile("[+-]?(\\d++\\.?\\d*+|\\.\\d++)([eE][+-]?\\d{1,4})?");
    private static final Pattern HEXADECIMAL_START = Pattern.compile("[+-]?0[xX]");
    private static final Pattern INFINITY = Pattern.compile("(?i)[+-]?inf(inity)?");
    private static final int DECIMAL_LETTERS_MAX = 5 << 10;
    private static final int FRACTION_DIGITS = 17;

    /** The largest exponent of C's long double, whose range clients expect. */
    private static final int EXPONENT_MAX = 4_932;

    private static final int DIGIT_STEPS = 256;

    private Counters() {}

    public static long add(long value, long amount) {
        try {
            return Math.addExact(value, amount);
        } catch (ArithmeticException e) {
            throw new RespError("ERR increment or decrement would overflow");
        }
    }

    /** Adds two results of {@link #decimal}, and formats the sum without an exponent. */
    public static Bytes add(@Nullable BigDecimal value, @Nullable BigDecimal amount) {
        if (value == null || amount == null || exponent(value.add(amount)) > EXPONENT_MAX) {
            throw new RespError("ERR increment would produce NaN or Infinity");
        }
        String digits = value.add(amount)
                .setScale(FRACTION_DIGITS, RoundingMode.HALF_EVEN)
                .toPlainString();
        int end = digits.length();
        while (digits.charAt(end - 1) == '0') {
            end--;
        }
        return Text.bytes(digits.substring(0, digits.charAt(end - 1) == '.' ? end - 1 : end));
    }

    /** Parses a number, and returns null if it is infinite. Throws the given error if the text is not a number. */
    public static @Nullable BigDecimal decimal(Database db, Bytes bytes, String error) {
        String text = bytes.size() > DECIMAL_LETTERS_MAX ? "" : Text.of(bytes);
        if (INFINITY.matcher(text).matches()) {
            return null;
        }
        BigDecimal number;
        if (DECIMAL.matcher(text).matches()) {
            number = new BigDecimal(text);
        } else if (db.all().isTyped() && HEXADECIMAL_START.matcher(text).lookingAt()) {
            number = new BigDecimal(Doubles.parse(bytes).orElseThrow(() -> new RespError(error)));
        } else {
            throw new RespError(error);
        }
        long magnitude = Math.abs(exponent(number));
        db.budget().spend(DIGIT_STEPS * (text.length() + magnitude));
        if (magnitude > EXPONENT_MAX) {
            throw new RespError(error);
        }
        return number;
    }

    private static int exponent(BigDecimal number) {
        return number.precision() - number.scale() - 1;
    }
}
