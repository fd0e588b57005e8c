package io.quorate.kv.grpc;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.ServerCredentials;
import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.InternalNettyServerCredentials;
import io.grpc.netty.InternalProtocolNegotiationEvent;
import io.grpc.netty.InternalProtocolNegotiator;
import io.grpc.netty.InternalProtocolNegotiators;
import io.grpc.netty.ProtocolNegotiationEvent;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AsciiString;
import io.quorate.kv.protocol.FrontEndContext;
import io.quorate.support.Burst;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Serves gRPC and HTTP/1.1 at one port. After the TLS handshake, the first bytes of a connection decide which of the
 * two protocols serves it, so clients need no ALPN.
 *
 * <p>gRPC has no public API for this. This class uses gRPC's internal API for protocol negotiators, which may change
 * with any version. Clients never load this class.
 */
final class SharedPort implements InternalProtocolNegotiator.ProtocolNegotiator {

    /** The start of HTTP/2's preface. No method of HTTP/1.1 has this name. */
    private static final byte[] HTTP2_START = "PRI ".getBytes(StandardCharsets.US_ASCII);

    private final Optional<SslContext> tls;
    private final ServedConnections connections;
    private final Http1Service http1;

    private SharedPort(Optional<SslContext> tls, ServedConnections connections, Http1Service http1) {
        this.tls = tls;
        this.connections = connections;
        this.http1 = http1;
    }

    static ServerCredentials credentials(FrontEndContext context, ServedConnections connections, Http1Service http1) {
        Optional<SslContext> tls =
                context.tls().map(files -> ReloadingSslContext.forSharedPort(files, context.certificates()));
        return InternalNettyServerCredentials.create(new SharedPort(tls, connections, http1));
    }

    @Override
    public AsciiString scheme() {
        return AsciiString.of(tls.isPresent() ? "https" : "http");
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
        return new FirstBytes(grpc);
    }

    @Override
    public void close() {}

    /** Collects the first bytes of a connection, and then hands the connection to gRPC or to the HTTP/1.1 service. */
    private final class FirstBytes extends ChannelInboundHandlerAdapter {
        private final GrpcHttp2ConnectionHandler grpc;
        private final ByteBuf first = Unpooled.buffer();

        FirstBytes(GrpcHttp2ConnectionHandler grpc) {
            this.grpc = grpc;
        }

        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            tls.ifPresent(files -> context.pipeline().addFirst(new SslHandler(files.newEngine(context.alloc()))));
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (!(event instanceof ProtocolNegotiationEvent)) {
                context.fireUserEventTriggered(event);
            }
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            ByteBuf bytes = (ByteBuf) message;
            first.writeBytes(bytes);
            bytes.release();
            if (first.readableBytes() < HTTP2_START.length) {
                return;
            }
            if (ByteBufUtil.equals(first, 0, Unpooled.wrappedBuffer(HTTP2_START), 0, HTTP2_START.length)) {
                handToGrpc(context);
            } else {
                handToHttp1(context);
            }
            context.fireChannelRead(first);
            context.pipeline().remove(this);
        }

        private void handToGrpc(ChannelHandlerContext context) {
            Channel channel = context.channel();
            LongMessages.Replacer replacer = new LongMessages.Replacer(grpc);
            Attributes.Builder attributes = Attributes.newBuilder()
                    .set(LongMessages.KEY, replacer)
                    .set(Grpc.TRANSPORT_ATTR_LOCAL_ADDR, channel.localAddress())
                    .set(Grpc.TRANSPORT_ATTR_REMOTE_ADDR, channel.remoteAddress());
            SSLSession session = session(channel);
            if (session != null) {
                attributes.set(Grpc.TRANSPORT_ATTR_SSL_SESSION, session);
            }
            context.pipeline()
                    .addAfter(context.name(), null, replacer)
                    .addAfter(context.name(), null, InternalProtocolNegotiators.grpcNegotiationHandler(grpc))
                    .addAfter(context.name(), null, new ReadsAsBursts());
            context.fireUserEventTriggered(InternalProtocolNegotiationEvent.withAttributes(
                    InternalProtocolNegotiationEvent.getDefault(), attributes.build()));
        }

        private void handToHttp1(ChannelHandlerContext context) {
            Channel channel = context.channel();
            // Remove gRPC's last handler, which would hold back writes until gRPC's negotiation is
            // complete.
            context.pipeline().removeLast();
            // Make gRPC's server forget the channel, so that its shutdown does not cut an open HTTP
            // request.
            grpc.notifyUnused();
            connections
                    .find(channel.localAddress(), channel.remoteAddress(), session(channel))
                    .ifPresentOrElse(served -> http1.serve(channel, served), channel::close);
        }
    }

    private static @Nullable SSLSession session(Channel channel) {
        SslHandler handler = channel.pipeline().get(SslHandler.class);
        return handler == null ? null : handler.engine().getSession();
    }

    /** Handles each socket read as one {@link Burst}, so that calls that arrive together are proposed together. */
    private static final class ReadsAsBursts extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            Burst.run(() -> context.fireChannelRead(message));
        }
    }
}
