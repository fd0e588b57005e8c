package io.quorate.kv.etcd.json;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.grpc.ServedConnection;
import io.quorate.kv.protocol.BufferLimit;
import io.quorate.kv.protocol.ClientBudget;
import io.quorate.kv.protocol.FrontEndLimits;
import io.quorate.kv.protocol.KvCaller;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the HTTP requests of one connection, and handles one at a time. It applies the node's limits of connections,
 * memory and time. Event loop only, except for {@link #drain} and {@link #close}.
 */
final class JsonConnection extends ChannelInboundHandlerAdapter {

    private static final Logger LOG = LoggerFactory.getLogger(JsonConnection.class);

    private final Channel channel;
    private final ServedConnection served;
    private final Function<KvCaller, ClientBudget> budgets;
    private final FrontEndLimits limits;
    private final int bodyBytesMax;
    private final BiConsumer<Exchange, String> handler;

    /** The parts of pipelined requests that arrived while an earlier request is being handled. */
    private final Queue<HttpObject> waiting = new ArrayDeque<>();

    private @Nullable Arrival arrival;
    private @Nullable Exchange exchange;
    private @Nullable Future<?> timeout;
    private boolean isDraining;

    JsonConnection(
            Channel channel,
            ServedConnection served,
            Function<KvCaller, ClientBudget> budgets,
            FrontEndLimits limits,
            int bodyBytesMax,
            BiConsumer<Exchange, String> handler) {
        this.channel = channel;
        this.served = served;
        this.budgets = budgets;
        this.limits = limits;
        this.bodyBytesMax = bodyBytesMax;
        this.handler = handler;
    }

    /** A request that is arriving or being handled, and its memory. */
    private final class Arrival {
        private final HttpRequest request;
        private final ClientBudget budget;
        private final BufferLimit.Share memory;
        private ByteArrayOutputStream body = new ByteArrayOutputStream();
        private @Nullable EtcdException refusal;
        private volatile boolean isComplete;

        Arrival(HttpRequest request) {
            this.request = request;
            this.budget = budgets.apply(Exchange.callerOf(served, request));
            this.memory = served.openShare(budget.buffers(), () -> !isComplete);
            if (!served.admit(false) || !memory.tryAdd(BufferLimit.CALL_BYTES)) {
                refuse(EtcdException.tooManyRequests());
            }
        }

        /**
         * Buffers a part of the body. The body of a refused request is still read, and dropped, so that the client
         * receives the error.
         */
        void add(ByteBuf part) {
            if (refusal != null) {
                return;
            }
            if (body.size() + part.readableBytes() > bodyBytesMax) {
                LOG.warn("refuses a body of over {} bytes: see etcd.request_bytes_max", bodyBytesMax);
                refuse(EtcdException.requestTooLarge());
            } else if (memory.tryAdd(part.readableBytes())) {
                body.writeBytes(ByteBufUtil.getBytes(part));
            } else {
                refuse(EtcdException.tooManyRequests());
            }
        }

        void refuse(EtcdException error) {
            refusal = error;
            memory.close();
            takeBody();
        }

        String takeBody() {
            String text = body.toString(StandardCharsets.UTF_8);
            body = new ByteArrayOutputStream();
            return text;
        }
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        closeAfter(limits.requestTimeout());
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        waiting.add((HttpObject) message);
        readWaiting();
    }

    /**
     * Processes the queued input unless a call is running. During a call, reading from the socket pauses only once some
     * input is queued, so that a disconnect is noticed until then.
     */
    private void readWaiting() {
        while (exchange == null && !waiting.isEmpty()) {
            HttpObject next = waiting.remove();
            try {
                read(next);
            } finally {
                ReferenceCountUtil.release(next);
            }
        }
        channel.config().setAutoRead(waiting.isEmpty());
    }

    private void read(HttpObject part) {
        if (part instanceof HttpRequest request) {
            arrival = new Arrival(request);
            closeAfter(limits.requestTimeout());
        }
        Arrival current = arrival;
        if (current == null) {
            return;
        }
        if (part.decoderResult().isFailure()) {
            current.refuse(
                    new EtcdException(EtcdException.Code.INVALID_ARGUMENT, "the request is neither HTTP/1.1 nor gRPC"));
            handle(current);
        } else if (part instanceof HttpContent content) {
            current.add(content.content());
            if (part instanceof LastHttpContent) {
                handle(current);
            }
        }
    }

    private void handle(Arrival complete) {
        complete.isComplete = true;
        cancelTimeout();
        Exchange started = new Exchange(channel, served, complete.request, complete.budget, this::onFinished);
        exchange = started;
        if (complete.refusal == null) {
            handler.accept(started, complete.takeBody());
        } else {
            started.closeAfterResponse();
            started.respond(Responses.error(complete.refusal));
        }
    }

    private void onFinished(boolean keepAlive) {
        if (!keepAlive || isDraining) {
            close();
            return;
        }
        releaseRequest();
        exchange = null;
        closeAfter(limits.idleTimeout());
        // Reads in a new task, since with a direct call each pipelined request would deepen the
        // stack.
        channel.eventLoop().execute(this::readWaiting);
    }

    private void releaseRequest() {
        if (arrival != null) {
            arrival.memory.close();
            arrival = null;
        }
    }

    private void closeAfter(Duration time) {
        cancelTimeout();
        timeout = channel.eventLoop().schedule(this::close, time.toNanos(), TimeUnit.NANOSECONDS);
    }

    private void cancelTimeout() {
        if (timeout != null) {
            timeout.cancel(false);
        }
    }

    /** Closes the connection once no request is being handled. The future completes when it is closed. */
    ChannelFuture drain() {
        channel.eventLoop().execute(() -> {
            isDraining = true;
            if (exchange == null) {
                close();
            }
        });
        return channel.closeFuture();
    }

    void close() {
        channel.close();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        cancelTimeout();
        releaseRequest();
        waiting.forEach(ReferenceCountUtil::release);
        waiting.clear();
        if (exchange != null) {
            exchange.end();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (!(cause instanceof IOException || cause.getCause() instanceof IOException)) {
            LOG.warn("closes the connection of {}", channel.remoteAddress(), cause);
        }
        close();
    }
}
