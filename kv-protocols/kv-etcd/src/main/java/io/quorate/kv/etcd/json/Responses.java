package io.quorate.kv.etcd.json;

import com.google.gson.JsonObject;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.quorate.kv.etcd.service.Page;
import io.quorate.kv.etcd.store.EtcdException;
import java.nio.charset.StandardCharsets;

/** Creates HTTP responses, and the JSON form of errors. */
final class Responses {

    private Responses() {}

    static FullHttpResponse json(HttpResponseStatus status, String json) {
        return of(status, HttpHeaderValues.APPLICATION_JSON, json);
    }

    static FullHttpResponse of(Page page) {
        return of(
                HttpResponseStatus.valueOf(page.status()),
                page.isJson() ? HttpHeaderValues.APPLICATION_JSON : HttpHeaderValues.TEXT_PLAIN,
                page.body());
    }

    private static FullHttpResponse of(HttpResponseStatus status, CharSequence type, String body) {
        FullHttpResponse response = new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, status, bytes(body));
        response.headers().set(HttpHeaderNames.CONTENT_TYPE, type);
        HttpUtil.setContentLength(response, response.content().readableBytes());
        return response;
    }

    static ByteBuf bytes(String text) {
        return Unpooled.wrappedBuffer(text.getBytes(StandardCharsets.UTF_8));
    }

    static FullHttpResponse methodNotAllowed() {
        FullHttpResponse response = error(new EtcdException(EtcdException.Code.UNIMPLEMENTED, "use POST"))
                .setStatus(HttpResponseStatus.METHOD_NOT_ALLOWED);
        response.headers().set(HttpHeaderNames.ALLOW, HttpMethod.POST);
        return response;
    }

    /** Writes the error's text twice: older clients read the field {@code error}, and newer ones {@code message}. */
    static FullHttpResponse error(EtcdException error) {
        JsonObject body = new JsonObject();
        body.addProperty("error", error.getMessage());
        body.addProperty("code", error.code().number());
        body.addProperty("message", error.getMessage());
        return json(status(error), body.toString());
    }

    /**
     * The last line of a stream that fails. It has both the error fields that older clients read and those that newer
     * ones read.
     */
    static String streamError(EtcdException error) {
        JsonObject detail = new JsonObject();
        detail.addProperty("grpc_code", error.code().number());
        detail.addProperty("http_code", status(error).code());
        detail.addProperty("code", error.code().number());
        detail.addProperty("message", error.getMessage());
        detail.addProperty("http_status", status(error).reasonPhrase());
        JsonObject line = new JsonObject();
        line.add("error", detail);
        return line + "\n";
    }

    static HttpResponseStatus status(EtcdException error) {
        return switch (error.code()) {
            case INVALID_ARGUMENT, FAILED_PRECONDITION, OUT_OF_RANGE -> HttpResponseStatus.BAD_REQUEST;
            case UNAUTHENTICATED -> HttpResponseStatus.UNAUTHORIZED;
            case PERMISSION_DENIED -> HttpResponseStatus.FORBIDDEN;
            case NOT_FOUND -> HttpResponseStatus.NOT_FOUND;
            case CANCELLED -> HttpResponseStatus.REQUEST_TIMEOUT;
            case RESOURCE_EXHAUSTED -> HttpResponseStatus.TOO_MANY_REQUESTS;
            case UNIMPLEMENTED -> HttpResponseStatus.NOT_IMPLEMENTED;
            case UNAVAILABLE -> HttpResponseStatus.SERVICE_UNAVAILABLE;
            case DEADLINE_EXCEEDED -> HttpResponseStatus.GATEWAY_TIMEOUT;
            default -> HttpResponseStatus.INTERNAL_SERVER_ERROR;
        };
    }
}
