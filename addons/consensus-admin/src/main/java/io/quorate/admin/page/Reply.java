package io.quorate.admin.page;

import io.quorate.admin.json.Json;
import io.quorate.admin.wire.CallFailure;
import io.quorate.admin.wire.ErrorCode;
import io.quorate.api.Bytes;
import java.util.Map;

/**
 * The reply to an HTTP request.
 *
 * @param headers headers in addition to those of every reply
 */
public record Reply(int status, String contentType, Bytes body, Map<String, String> headers) {

    public Reply(int status, String contentType, Bytes body) {
        this(status, contentType, body, Map.of());
    }

    public Reply with(String header, String value) {
        return new Reply(status, contentType, body, Map.of(header, value));
    }

    public static Reply text(int status, String text) {
        return new Reply(status, "text/plain; charset=utf-8", Bytes.utf8(text + "\n"));
    }

    public static Reply json(Json json) {
        return new Reply(200, "application/json; charset=utf-8", Bytes.utf8(json + "\n"));
    }

    /** Metrics in the text format of Prometheus. */
    public static Reply metrics(String text) {
        return new Reply(200, "text/plain; version=0.0.4; charset=utf-8", Bytes.utf8(text));
    }

    /** The reply to a caller who is unknown, or lacks a role. */
    static Reply refusal(CallFailure problem) {
        String text = String.valueOf(problem.getMessage());
        return problem.is(ErrorCode.UNAUTHENTICATED)
                ? text(401, text).with("WWW-Authenticate", "Basic realm=\"quorate\"")
                : text(403, text);
    }
}
