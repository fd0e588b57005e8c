package io.quorate.testing.soak;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.List;
import java.util.stream.Stream;

/** Any texts as one line. */
final class Fields {

    private Fields() {}

    static String join(List<String> fields) {
        return fields.stream().map(field -> URLEncoder.encode(field, UTF_8)).collect(joining(" "));
    }

    static List<String> split(String line) {
        return Stream.of(line.split(" ", -1))
                .map(field -> URLDecoder.decode(field, UTF_8))
                .toList();
    }
}
