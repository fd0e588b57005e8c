package io.quorate.bench.report;

import io.quorate.bench.stats.Ratio;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Writes a report as a self-contained HTML page with tables, plots, and all samples as JSON. */
public final class HtmlReport {

    private static final String DATA = "@DATA@";
    private static final String STYLE = "@STYLE@";
    private static final String SCRIPT = "@SCRIPT@";

    /** Each script may use the scripts before it. */
    private static final List<String> SCRIPTS = List.of(
            "parts.js",
            "plot.js",
            "glance.js",
            "answer.js",
            "engines.js",
            "failover.js",
            "groups.js",
            "switch.js",
            "transports.js",
            "report.js");

    private HtmlReport() {}

    /**
     * The data that the page's scripts read. They show two measurements as different only if the whole confidence
     * interval of their ratio is above {@code negligible}, or below its reciprocal.
     */
    private record Content(String kind, Object result, double negligible) {}

    /**
     * Writes the page, replacing the file if it exists.
     *
     * @param view {@code engines}, {@code failover}, {@code groups}, {@code switch} or {@code transport}
     * @param report a record with the components {@code machine} and {@code options}
     */
    public static void write(Path file, String view, Object report) throws IOException {
        Content content = new Content(view, report, Ratio.NEGLIGIBLE);
        StringBuilder script = new StringBuilder();
        for (String name : SCRIPTS) {
            script.append(resource(name)).append('\n');
        }
        String page = resource("report.html")
                .replace(STYLE, resource("report.css"))
                .replace(SCRIPT, script)
                .replace(DATA, embedded(JsonFile.text(content)));
        Files.writeString(file, page);
    }

    /** Escapes JSON, so that no string in it can close the surrounding script element. */
    private static String embedded(String json) {
        return json.replace("<", "\\u003c");
    }

    private static String resource(String name) throws IOException {
        try (InputStream in = HtmlReport.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException(name + " is missing from the jar");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
