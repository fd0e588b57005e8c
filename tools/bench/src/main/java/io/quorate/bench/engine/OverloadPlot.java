package io.quorate.bench.engine;

import io.quorate.bench.engine.OverloadReport.Step;
import java.util.List;
import java.util.stream.Collectors;

/** Draws successful against offered calls as an SVG image, with both axes scaled to the capacity. */
record OverloadPlot(double capacity, List<Step> steps) {

    private static final List<String> COLORS =
            List.of("#0072b2", "#d55e00", "#009e73", "#cc79a7", "#e69f00", "#56b4e9");

    private static final int LEGEND_TOP = 380;
    private static final int LEGEND_LINE = 20;

    String svg() {
        List<String> curves = steps.stream().map(Step::curve).distinct().toList();
        StringBuilder drawn = new StringBuilder(axes());
        for (int i = 0; i < curves.size(); i++) {
            drawn.append(curve(curves.get(i), i));
        }
        return """
        <svg xmlns="http://www.w3.org/2000/svg" width="700" height="%1$s" viewBox="0 0 700 %1$s" font-family="sans-serif" font-size="13">
        <title>Successful calls a second, by offered calls a second</title>
        <rect width="700" height="%1$s" fill="#fff"/>
        <text x="80" y="28" font-size="15">Successful calls a second, at a capacity of %2$s</text>
        <text x="370" y="355" text-anchor="middle">offered calls a second</text>
        %3$s</svg>
        """.formatted(LEGEND_TOP + LEGEND_LINE * curves.size(), Math.round(capacity), drawn);
    }

    private String axes() {
        StringBuilder axes = new StringBuilder();
        for (int fifths = 0; fifths <= 6; fifths++) {
            double rate = capacity * fifths / 5;
            axes.append("""
                    <path d="M80 %1$sH660" stroke="#ddd"/><text x="72" y="%1$s" dy="4" text-anchor="end">%2$s</text>
                    """.formatted(y(rate), Math.round(rate)));
        }
        for (int multiple = 0; multiple <= 10; multiple++) {
            double rate = capacity * multiple;
            axes.append("""
                    <text x="%s" y="330" text-anchor="middle">%s</text>
                    """.formatted(x(rate), Math.round(rate)));
        }
        return axes.toString();
    }

    /** Every second curve is dashed, since curves that stay at the capacity cover each other. */
    private String curve(String name, int index) {
        String points = steps.stream()
                .filter(step -> step.curve().equals(name))
                .map(step -> x(step.offered()) + "," + y(step.succeeded()))
                .collect(Collectors.joining(" "));
        return """
        <g fill="none" stroke="%1$s" stroke-width="2" stroke-dasharray="%2$s"><polyline points="%3$s"/><path d="M80 %4$sh30"/></g>
        <text x="118" y="%4$s" dy="4">%5$s</text>
        """.formatted(
                        COLORS.get(index % COLORS.size()),
                        index % 2 == 0 ? "none" : "6",
                        points,
                        LEGEND_TOP + LEGEND_LINE * index,
                        name);
    }

    private long x(double rate) {
        return Math.round(80 + 58 * rate / capacity);
    }

    private long y(double rate) {
        return Math.round(310 - 220 * rate / capacity);
    }
}
