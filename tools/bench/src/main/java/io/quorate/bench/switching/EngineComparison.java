package io.quorate.bench.switching;

import com.google.common.math.Quantiles;
import io.quorate.bench.stats.Ratio;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * Compares one metric, such as throughput, of the same cluster under two engines.
 *
 * <p>A cluster's speed drifts, because the JIT compiles its code and its store grows. So each ratio compares a stretch
 * (a period under one engine, see {@link StretchSample}) with the geometric mean of the stretches before and after it,
 * which cancels a steady drift. No stretch is used twice, since the confidence interval needs independent ratios.
 *
 * @param figure what is compared, with its unit
 * @param first its median under the first engine
 * @param second its median under the second engine
 * @param ratio the second engine's figure divided by the first's; null if there was only one change
 */
record EngineComparison(
        String figure,
        double first,
        double second,
        @Nullable Ratio ratio) {

    /** The confidence level of the intervals. */
    static final double CONFIDENCE = 0.99;

    /**
     * Compares throughput and latency over two or more periods ({@link StretchSample}s), in which the engines take
     * turns.
     */
    static List<EngineComparison> of(List<StretchSample> stretches) {
        return List.of(
                of("writes/s", stretches, StretchSample::rate),
                of("latency p50, ms", stretches, StretchSample::p50Millis),
                of("latency p99, ms", stretches, StretchSample::p99Millis));
    }

    private static EngineComparison of(
            String name, List<StretchSample> stretches, ToDoubleFunction<StretchSample> figure) {
        double[] values = stretches.stream().mapToDouble(figure).toArray();
        return new EngineComparison(name, median(values, 0), median(values, 1), ratio(values));
    }

    private static double median(double[] values, int engine) {
        List<Double> own = new ArrayList<>();
        for (int i = engine; i < values.length; i += 2) {
            own.add(values[i]);
        }
        return Quantiles.median().compute(own);
    }

    private static @Nullable Ratio ratio(double[] values) {
        int triples = values.length / 3;
        double[] first = new double[triples];
        double[] second = new double[triples];
        for (int i = 0; i < triples; i++) {
            double outer = Math.sqrt(values[3 * i] * values[3 * i + 2]);
            double inner = values[3 * i + 1];
            first[i] = i % 2 == 0 ? outer : inner;
            second[i] = i % 2 == 0 ? inner : outer;
        }
        return triples == 0 ? null : Ratio.of(second, first, CONFIDENCE);
    }
}
