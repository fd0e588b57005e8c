package io.quorate.cli.command;

import io.quorate.api.HostPort;
import io.quorate.api.internal.TypedText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Parses a list of endpoints, separated by commas, semicolons or white space. */
final class EndpointList {

    private static final Pattern SEPARATOR = Pattern.compile("[,;\\s]+");
    private static final String HTTP = "http://";

    private EndpointList() {}

    /**
     * The endpoints, as {@code host:port}.
     *
     * @param source the option or variable that names them
     * @throws UsageException if there is none, or the text is invalid
     */
    static List<String> of(String source, String typed) {
        List<String> endpoints = new ArrayList<>();
        for (String each : SEPARATOR.split(TypedText.plain(typed), -1)) {
            if (!each.isEmpty()) {
                endpoints.add(endpoint(each));
            }
        }
        if (endpoints.isEmpty()) {
            throw new UsageException(source + " names no node; is a variable empty?");
        }
        return List.copyOf(endpoints);
    }

    /** Parses one endpoint. Accepts {@code http://host:port/}, as copied from a browser. */
    private static String endpoint(String typed) {
        boolean isHttp = typed.toLowerCase(Locale.ROOT).startsWith(HTTP);
        String bare = isHttp ? typed.substring(HTTP.length()) : typed;
        String endpoint = bare.endsWith("/") ? bare.substring(0, bare.length() - 1) : bare;
        if (HostPort.findLenient(endpoint).filter(address -> address.port() > 0).isEmpty()) {
            throw new UsageException("endpoint '" + typed + "' is not host:port, such as localhost:50051");
        }
        return endpoint;
    }
}
