package io.quorate.kv.etcd.json;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.quorate.kv.etcd.service.Call;
import io.quorate.kv.grpc.ServedConnection;
import io.quorate.kv.protocol.ClientBudget;
import io.quorate.kv.protocol.KvCaller;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** One HTTP request and its response. Event loop only. */
final class Exchange {

    private final Channel channel;
    private final ServedConnection connection;
    private final HttpRequest request;
    private final ClientBudget budget;
    private final Consumer<Boolean> onFinished;
    private boolean keepAlive;
    private Runnable onEnd = () -> {};

    /** @param onFinished called once the response is written, with true if the connection stays open */
    Exchange(
            Channel channel,
            ServedConnection connection,
            HttpRequest request,
            ClientBudget budget,
            Consumer<Boolean> onFinished) {
        this.channel = channel;
        this.connection = connection;
        this.request = request;
        this.budget = budget;
        this.onFinished = onFinished;
        this.keepAlive = HttpUtil.isKeepAlive(request);
    }

    HttpRequest request() {
        return request;
    }

    /** The budget of the caller's namespace. */
    ClientBudget budget() {
        return budget;
    }

    KvCaller caller() {
        return callerOf(connection, request);
    }

    static KvCaller callerOf(ServedConnection connection, HttpRequest request) {
        return Call.withToken(
                connection.peer(),
                request.headers().get("grpc-metadata-token"),
                request.headers().get(HttpHeaderNames.AUTHORIZATION));
    }

    ServedConnection connection() {
        return connection;
    }

    Executor eventLoop() {
        return channel.eventLoop();
    }

    /** Sets the action to run when the response has been written, or the client has disconnected. */
    void whenEnded(Runnable action) {
        onEnd = action;
    }

    void end() {
        Runnable action = onEnd;
        onEnd = () -> {};
        action.run();
    }

    void closeAfterResponse() {
        keepAlive = false;
    }

    void respond(FullHttpResponse response) {
        HttpUtil.setKeepAlive(response.headers(), request.protocolVersion(), keepAlive);
        finishWith(response);
    }

    void startStream() {
        HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
        head.headers().set(HttpHeaderNames.CONTENT_TYPE, HttpHeaderValues.APPLICATION_JSON);
        // HTTP/1.0 has no chunked encoding, so closing the connection marks the end of the stream.
        boolean hasChunks = !request.protocolVersion().equals(HttpVersion.HTTP_1_0);
        keepAlive &= hasChunks;
        HttpUtil.setTransferEncodingChunked(head, hasChunks);
        HttpUtil.setKeepAlive(head, keepAlive);
        channel.write(head);
    }

    /** Writes one line of a stream as one HTTP chunk, since some clients parse each chunk as one message. */
    ChannelFuture stream(String line) {
        return channel.writeAndFlush(new DefaultHttpContent(Responses.bytes(line)));
    }

    /** Closes the connection in the middle of a response, so that the client sees it as broken. */
    void abort() {
        channel.close();
        end();
    }

    void endStream() {
        finishWith(LastHttpContent.EMPTY_LAST_CONTENT);
    }

    private void finishWith(HttpObject last) {
        channel.writeAndFlush(last).addListener(written -> {
            end();
            onFinished.accept(keepAlive && written.isSuccess());
        });
    }
}
