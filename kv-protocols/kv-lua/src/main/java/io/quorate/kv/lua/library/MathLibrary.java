package io.quorate.kv.lua.library;

import io.quorate.kv.lua.value.LuaError;
import io.quorate.kv.lua.value.LuaTable;
import io.quorate.kv.lua.value.Values;
import io.quorate.kv.lua.vm.Builtin;
import io.quorate.kv.lua.vm.Call;
import io.quorate.kv.lua.vm.LuaFix;
import io.quorate.kv.lua.vm.Operators;
import io.quorate.kv.lua.vm.RoundedMath;
import java.util.function.DoubleBinaryOperator;
import java.util.function.DoubleUnaryOperator;

/** The table {@code math}. {@link StrictMath} gives the same bits on every machine. */
final class MathLibrary {

    private static final int FUNCTION_STEPS = 64;
    private static final double RADIANS_PER_DEGREE = Math.PI / 180;

    private MathLibrary() {}

    static LuaTable create() {
        return new Library("math")
                .value("huge", Double.POSITIVE_INFINITY)
                .value("pi", Math.PI)
                .function("abs", call -> Math.abs(call.number(1)))
                .function("ceil", call -> Math.ceil(call.number(1)))
                .function("floor", call -> Math.floor(call.number(1)))
                .function("deg", call -> call.number(1) / RADIANS_PER_DEGREE)
                .function("rad", call -> call.number(1) * RADIANS_PER_DEGREE)
                .function("acos", unary(StrictMath::acos))
                .function("asin", unary(StrictMath::asin))
                .function("atan", unary(StrictMath::atan))
                .function("cos", unary(StrictMath::cos))
                .function("cosh", unary(StrictMath::cosh))
                .function("exp", rounded(unary(RoundedMath::exp), unary(StrictMath::exp)))
                .function("log", rounded(unary(RoundedMath::log), unary(StrictMath::log)))
                .function("log10", unary(StrictMath::log10))
                .function("sin", unary(StrictMath::sin))
                .function("sinh", unary(StrictMath::sinh))
                .function("sqrt", unary(StrictMath::sqrt))
                .function("tan", unary(StrictMath::tan))
                .function("tanh", unary(StrictMath::tanh))
                .function("atan2", binary(StrictMath::atan2))
                .function("pow", rounded(binary(RoundedMath::pow), binary(Operators::power)))
                .function("fmod", MathLibrary::remainder)
                .function("mod", MathLibrary::remainder)
                .function("frexp", call -> mantissaAndExponent(call.number(1)))
                .function("ldexp", call -> Math.scalb(call.number(1), call.integer(2)))
                .function("modf", call -> wholeAndFraction(call.number(1)))
                .function("max", call -> extreme(call, 1))
                .function("min", call -> extreme(call, -1))
                .function("random", MathLibrary::random)
                .function("randomseed", MathLibrary::seed)
                .build();
    }

    private static Builtin.Body rounded(Builtin.Body withFix, Builtin.Body withoutFix) {
        return call -> (call.machine().has(LuaFix.ROUNDED_POWERS) ? withFix : withoutFix).run(call);
    }

    private static Builtin.Body unary(DoubleUnaryOperator function) {
        return call -> {
            call.budget().step(FUNCTION_STEPS);
            return function.applyAsDouble(call.number(1));
        };
    }

    private static Builtin.Body binary(DoubleBinaryOperator function) {
        return call -> {
            call.budget().step(FUNCTION_STEPS);
            return function.applyAsDouble(call.number(1), call.number(2));
        };
    }

    private static Object remainder(Call call) {
        double dividend = call.number(1);
        double divisor = call.number(2);
        // The division takes one iteration for each bit by which the exponents differ.
        call.budget().step(Math.max(0, Math.getExponent(dividend) - Math.getExponent(divisor)));
        return dividend % divisor;
    }

    private static Object mantissaAndExponent(double number) {
        if (number == 0 || !Double.isFinite(number)) {
            return Values.of(number, 0.0);
        }
        int scale = Math.abs(number) < Double.MIN_NORMAL ? 64 : 0;
        int exponent = Math.getExponent(Math.scalb(number, scale)) + 1 - scale;
        return Values.of(Math.scalb(number, -exponent), (double) exponent);
    }

    private static Object wholeAndFraction(double number) {
        double whole = number < 0 ? Math.ceil(number) : Math.floor(number);
        return Values.of(whole, Math.copySign(Double.isInfinite(number) ? 0 : number - whole, number));
    }

    private static Object extreme(Call call, int sign) {
        double best = call.number(1);
        for (int i = 2; i <= call.count(); i++) {
            double number = call.number(i);
            if (sign * number > sign * best) {
                best = number;
            }
        }
        return best;
    }

    private static Object random(Call call) {
        double fraction = RandomNumbers.of(call).next();
        if (call.count() == 0) {
            return fraction;
        } else if (call.count() > 2) {
            throw LuaError.inLibrary("wrong number of arguments");
        }
        double lowest = call.count() == 1 ? 1 : call.integer(1);
        double highest = call.integer(call.count());
        if (lowest > highest) {
            throw call.badArgument(call.count(), "interval is empty");
        }
        return Math.floor(fraction * (highest - lowest + 1)) + lowest;
    }

    private static Object seed(Call call) {
        RandomNumbers.of(call).seed(call.integer(1));
        return Values.NONE;
    }
}
