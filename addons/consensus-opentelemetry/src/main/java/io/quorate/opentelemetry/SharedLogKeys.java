package io.quorate.opentelemetry;

import io.opentelemetry.api.baggage.Baggage;
import io.opentelemetry.api.baggage.propagation.W3CBaggagePropagator;
import io.opentelemetry.context.Context;
import io.quorate.support.observe.TraceHeaders;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The entries of the MDC that cross the network, as W3C's Baggage. A logging context may hold secrets, and a client
 * must not write a replica's log. So both sides name the keys, and a value is short and has no control character.
 */
record SharedLogKeys(Set<String> keys) {

    private static final Pattern KEY = Pattern.compile("[\\w.-]{1,64}");
    private static final Pattern VALUE = Pattern.compile("[^\\p{C}\\p{Zl}\\p{Zp}]{1,128}");

    SharedLogKeys {
        keys = Collections.unmodifiableSet(new TreeSet<>(keys));
        for (String key : keys) {
            if (!KEY.matcher(key).matches()) {
                throw new IllegalArgumentException(
                        "the log key '" + key + "' must have 1 to 64 letters, digits, dots, hyphens and underscores");
            }
        }
    }

    /** The header for a logging context. It leaves out the entries that would make it too long. */
    String baggageOf(Map<String, String> log) {
        StringBuilder header = new StringBuilder();
        for (String key : keys) {
            String value = log.get(key);
            if (value == null || !VALUE.matcher(value).matches()) {
                continue;
            }
            // A form's encoding differs from that of Baggage only in the space.
            String entry = (header.isEmpty() ? "" : ",") + key + "="
                    + URLEncoder.encode(value, StandardCharsets.UTF_8).replace("+", "%20");
            if (header.length() + entry.length() <= TraceHeaders.LENGTH_MAX) {
                header.append(entry);
            }
        }
        return header.toString();
    }

    /** The logging context in a header. */
    Map<String, String> logOf(String header) {
        if (keys.isEmpty() || header.isEmpty()) {
            return Map.of();
        }
        Baggage baggage = Baggage.fromContext(W3CBaggagePropagator.getInstance()
                .extract(Context.root(), Map.of("baggage", header), ContextTracer.HEADERS));
        Map<String, String> log = new HashMap<>();
        for (String key : keys) {
            String value = baggage.getEntryValue(key);
            if (value != null && VALUE.matcher(value).matches()) {
                log.put(key, value);
            }
        }
        return log;
    }
}
