package io.quorate.bench.report;

import io.quorate.bench.stats.Ratio;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Results as one page that needs no network: tables, plots, and every sample in it as JSON. */
public final class HtmlReport {

    private static final String DATA = "@DATA@";
    private static final String STYLE = "@STYLE@";
    private static final String SCRIPT = "@SCRIPT@";

    /** In this order: each may use what is before it. */
    private static final List<String> SCRIPTS =
            List.of(
                    "parts.js",
                    "plot.js",
                    "glance.js",
                    "engines.js",
                    "failover.js",
                    "switch.js",
                    "transports.js",
                    "report.js");

    private HtmlReport() {}

    /**
     * The content of a page.
     *
     * @param kind the view of the page that fits: {@code engines}, {@code failover}, {@code switch}
     *     or {@code transport}
     * @param result a record with a {@link Machine} {@code machine} and its {@code options}
     * @param negligible the ratio up to which there is no difference worth a word
     */
    public record Content(String kind, Object result, double negligible) {

        /** With the bound that all conclusions have. */
        public Content(String kind, Object result) {
            this(kind, result, Ratio.NEGLIGIBLE);
        }
    }

    /** Writes a page; replaces the file if there is one. */
    public static void write(Path file, Content content) throws IOException {
        StringBuilder script = new StringBuilder();
        for (String name : SCRIPTS) {
            script.append(resource(name)).append('\n');
        }
        String page =
                resource("report.html")
                        .replace(STYLE, resource("report.css"))
                        .replace(SCRIPT, script)
                        .replace(DATA, embedded(JsonFile.text(content)));
        Files.writeString(file, page);
    }

    /** JSON in which no name or value can end the HTML element around it. */
    private static String embedded(String json) {
        return json.replace("<", "\\u003c");
    }

    private static String resource(String name) throws IOException {
        try (InputStream in = HtmlReport.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException(name + " is missing in the jar");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
