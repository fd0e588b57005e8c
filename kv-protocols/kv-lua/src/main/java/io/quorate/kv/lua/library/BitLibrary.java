package io.quorate.kv.lua.library;

import io.quorate.kv.lua.value.LuaTable;
import io.quorate.kv.lua.vm.Builtin;
import io.quorate.kv.lua.vm.Call;
import java.util.HexFormat;
import java.util.function.IntBinaryOperator;

/** The table {@code bit}: operations on signed numbers of 32 bits. */
final class BitLibrary {

    /** Adding this constant rounds a double to an integer, and leaves that integer in the low bits of the mantissa. */
    private static final double ROUNDING = 0x1.8p52;

    private BitLibrary() {}

    static LuaTable create() {
        return new Library("bit")
                .function("tobit", call -> (double) bits(call, 1))
                .function("bnot", call -> (double) ~bits(call, 1))
                .function("bswap", call -> (double) Integer.reverseBytes(bits(call, 1)))
                .function("band", fold((a, b) -> a & b))
                .function("bor", fold((a, b) -> a | b))
                .function("bxor", fold((a, b) -> a ^ b))
                .function("lshift", shift((a, b) -> a << b))
                .function("rshift", shift((a, b) -> a >>> b))
                .function("arshift", shift((a, b) -> a >> b))
                .function("rol", shift(Integer::rotateLeft))
                .function("ror", shift(Integer::rotateRight))
                .function("tohex", BitLibrary::toHex)
                .build();
    }

    private static int bits(Call call, int argument) {
        return (int) Double.doubleToLongBits(call.number(argument) + ROUNDING);
    }

    private static Builtin.Body fold(IntBinaryOperator operator) {
        return call -> {
            int result = bits(call, 1);
            for (int i = 2; i <= call.count(); i++) {
                result = operator.applyAsInt(result, bits(call, i));
            }
            return (double) result;
        };
    }

    private static Builtin.Body shift(IntBinaryOperator operator) {
        return call -> (double) operator.applyAsInt(bits(call, 1), bits(call, 2));
    }

    private static Object toHex(Call call) {
        int value = bits(call, 1);
        long digits = call.count() < 2 ? 8 : bits(call, 2);
        HexFormat format = digits < 0 ? HexFormat.of().withUpperCase() : HexFormat.of();
        return call.budget().paid(format.toHexDigits(value, (int) Math.min(8, Math.abs(digits))));
    }
}
