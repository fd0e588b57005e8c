package io.quorate.transport.grpc;

import io.netty.util.concurrent.ScheduledFuture;
import io.quorate.api.Channel;
import io.quorate.api.HostPort;
import io.quorate.transport.net.Inbound;
import io.quorate.transport.net.Link;
import io.quorate.transport.net.Network;
import io.quorate.transport.net.Outbound;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A network of long-lived gRPC streams. */
final class GrpcNetwork implements Network {

    private final @Nullable Tls tls;
    private final int flowWindowBytes;

    /** @param tls null for no encryption */
    GrpcNetwork(@Nullable Tls tls, int flowWindowBytes) {
        this.flowWindowBytes = flowWindowBytes;
        this.tls = tls;
    }

    @Override
    public boolean carriesLargePayloads() {
        return true;
    }

    @Override
    public Running start(HostPort address, Inbound inbound) {
        GrpcLibraries.warnIfMixed();
        try {
            GrpcLibraries.registerPickFirst();
            return listen(address, inbound);
        } catch (LinkageError e) {
            throw GrpcLibraries.mismatch(e);
        }
    }

    private Running listen(HostPort address, Inbound inbound) {
        GrpcThreads threads = new GrpcThreads(inbound.local());
        GrpcContext context = new GrpcContext(inbound.local(), tls, threads);
        try {
            PeerServer server = new PeerServer(context, address, inbound, flowWindowBytes);
            return new Started(context, server, scheduleReload(context));
        } catch (RuntimeException | LinkageError e) {
            threads.close(System.nanoTime() + TimeUnit.SECONDS.toNanos(2));
            throw e;
        }
    }

    private static @Nullable ScheduledFuture<?> scheduleReload(GrpcContext context) {
        Tls tls = context.tls();
        long nanos = context.settings().tlsReloadNanos();
        return tls == null
                ? null
                : context.threads()
                        .sender(Channel.BULK)
                        .scheduleWithFixedDelay(
                                () -> tls.reloadOn(context.threads().workers()), nanos, nanos, TimeUnit.NANOSECONDS);
    }

    private record Started(
            GrpcContext context,
            PeerServer server,
            @Nullable ScheduledFuture<?> reload) implements Running {

        @Override
        public HostPort address() {
            return server.address();
        }

        @Override
        public Outbound outbound(Link link, Channel channel) {
            return new StreamOutbound(link, channel, context);
        }

        @Override
        public void stop(long deadlineNanos) {
            if (reload != null) {
                reload.cancel(false);
            }
            server.close(deadlineNanos);
        }

        @Override
        public void close(long deadlineNanos) {
            context.threads().close(deadlineNanos);
        }
    }
}
