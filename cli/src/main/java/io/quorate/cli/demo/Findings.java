package io.quorate.cli.demo;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The result of checking a {@link Load}.
 *
 * @param figures numbers by their camel-case names, in the order in which they are shown
 * @param violations a sentence for each violated guarantee; empty if the check has passed
 */
public record Findings(Map<String, Long> figures, List<String> violations) {

    public Findings {
        figures = Collections.unmodifiableMap(new LinkedHashMap<>(figures));
        violations = List.copyOf(violations);
    }
}
