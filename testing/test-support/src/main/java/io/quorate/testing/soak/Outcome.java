package io.quorate.testing.soak;

import java.util.List;
import java.util.stream.Stream;

/**
 * What came of one world, or of one search of a fuzz target.
 *
 * @param tried the number of worlds or inputs
 * @param failure empty if all rules were kept
 * @param findings the files with inputs that broke a rule
 */
record Outcome(long tried, String failure, List<String> findings) {

    static Outcome failed(String failure) {
        return new Outcome(0, failure, List.of());
    }

    static Outcome of(List<String> fields) {
        return new Outcome(Long.parseLong(fields.get(0)), fields.get(1), fields.subList(2, fields.size()));
    }

    List<String> fields() {
        return Stream.concat(Stream.of(Long.toString(tried), failure), findings.stream())
                .toList();
    }
}
