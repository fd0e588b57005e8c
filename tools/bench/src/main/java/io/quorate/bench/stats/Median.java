package io.quorate.bench.stats;

import com.google.common.math.Quantiles;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** Computes medians. */
public final class Median {

    private Median() {}

    /** The median of one figure of the samples; NaN if it is NaN for any of them. */
    public static <S> double of(List<S> samples, ToDoubleFunction<S> figure) {
        return Quantiles.median()
                .computeInPlace(samples.stream().mapToDouble(figure).toArray());
    }
}
