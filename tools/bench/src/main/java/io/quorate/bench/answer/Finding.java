package io.quorate.bench.answer;

import com.google.common.math.Quantiles;
import io.quorate.bench.stats.Ratio;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How two candidates compare in one aspect, under one load or failure.
 *
 * @param title the aspect in words
 * @param condition the load or the failure
 * @param unit that of the two medians
 * @param leftMedian infinite if most fail-overs had no end
 * @param ratio left to right; null if a figure is infinite
 * @param better the name of the better one; null if no difference was seen
 * @param difference by how much, as in {@code 12 % lower}; or without a ratio, how often a fail-over had no end; else
 *     empty
 */
public record Finding(
        Aspect aspect,
        String title,
        String condition,
        String left,
        String right,
        String unit,
        double leftMedian,
        double rightMedian,
        @Nullable Ratio ratio,
        @Nullable String better,
        String difference) {

    /** A candidate's figures, one from each start of its cluster. */
    public record Series(String name, List<Double> figures) {
        long endless() {
            return figures.stream().filter(figure -> figure.isInfinite()).count();
        }
    }

    /**
     * Compares two series whose n-th figures were taken together. Empty if a figure is missing, as the bytes between
     * the nodes of a single one are.
     */
    public static Optional<Finding> of(Aspect aspect, String condition, Series left, Series right, double confidence) {
        boolean isComplete = !left.figures().isEmpty()
                && left.figures().size() == right.figures().size()
                && Stream.of(left, right)
                        .flatMap(series -> series.figures().stream())
                        .allMatch(figure -> figure > 0);
        return isComplete ? Optional.of(compare(aspect, condition, left, right, confidence)) : Optional.empty();
    }

    private static Finding compare(Aspect aspect, String condition, Series left, Series right, double confidence) {
        Ratio ratio = null;
        Series better = null;
        String difference = "";
        if (left.endless() + right.endless() == 0) {
            ratio = Ratio.of(left.figures(), right.figures(), Double::doubleValue, confidence);
            if (ratio.isDifferent()) {
                better = (ratio.estimate() > 1) == (aspect == Aspect.CAPACITY) ? left : right;
                difference = difference(aspect, Math.max(ratio.estimate(), 1 / ratio.estimate()));
            }
        } else if (Math.abs(left.endless() - right.endless()) == left.figures().size()) {
            better = left.endless() == 0 ? left : right;
            difference = "only it writes again";
        } else {
            difference = "%s did not write again in %d of %d runs, and %s in %d"
                    .formatted(left.name(), left.endless(), left.figures().size(), right.name(), right.endless());
        }
        return new Finding(
                aspect,
                aspect.noun,
                condition,
                left.name(),
                right.name(),
                aspect.unit,
                Quantiles.median().compute(left.figures()),
                Quantiles.median().compute(right.figures()),
                ratio,
                better == null ? null : better.name(),
                difference);
    }

    private static String difference(Aspect aspect, double factor) {
        double share = aspect == Aspect.CAPACITY ? factor - 1 : Math.min(0.99, 1 - 1 / factor);
        return String.format(Locale.ROOT, "%.0f %% %s", 100 * share, aspect.comparative);
    }

    /** 1 if the candidate is the better one here, -1 if it is the worse one, and otherwise 0. */
    int scoreOf(String candidate) {
        if (better == null || !(left.equals(candidate) || right.equals(candidate))) {
            return 0;
        }
        return better.equals(candidate) ? 1 : -1;
    }

    /** How large the difference is, for ranking findings. */
    double size() {
        return ratio == null ? Double.POSITIVE_INFINITY : Math.abs(Math.log(ratio.estimate()));
    }
}
