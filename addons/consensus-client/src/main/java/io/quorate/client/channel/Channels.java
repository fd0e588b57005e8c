package io.quorate.client.channel;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ChannelCredentials;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.ChannelOption;
import io.quorate.support.net.HostLookups;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Sets up and handles the gRPC channel from a client to one node. */
public final class Channels {

    private Channels() {}

    /**
     * Begins a channel. The caller adds its event loop and its limits.
     *
     * @param preparation work that may block, and that runs before the channel connects again
     * @throws IllegalArgumentException if the endpoint is invalid
     */
    public static NettyChannelBuilder builder(
            String endpoint, ChannelCredentials credentials, HostLookups lookups, Runnable preparation) {
        return NettyChannelBuilder.forTarget(HostResolver.target(endpoint), credentials)
                .setNameResolverArg(HostResolver.PREPARATION, preparation)
                .setNameResolverArg(HostResolver.LOOKUPS, lookups)
                .defaultLoadBalancingPolicy(RacingBalancer.policy())
                // A node that starts on this machine may need the connection's local port.
                .withOption(ChannelOption.SO_REUSEADDR, true)
                .keepAliveTime(30, TimeUnit.SECONDS);
    }

    /**
     * Creates a call in the root context. If the application is itself a gRPC server, the caller's context is cancelled
     * when its own call ends, which must not cancel a stream that other callers share.
     */
    public static <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        Context callers = Context.ROOT.attach();
        try {
            return next.newCall(method, options);
        } finally {
            Context.ROOT.detach(callers);
        }
    }

    /**
     * Skips the channel's own reconnect backoff. A channel without a connection also resolves again, and so runs its
     * preparation, before it connects.
     */
    public static void reconnect(ManagedChannel channel) {
        ConnectivityState state = channel.getState(false);
        if (state == ConnectivityState.TRANSIENT_FAILURE || state == ConnectivityState.IDLE) {
            channel.enterIdle();
        }
    }

    /**
     * The reason for a failure. If the connection failed, gRPC's description omits the reason, so it is taken from the
     * cause.
     */
    public static String reason(Status status) {
        @Nullable Throwable cause = status.getCause();
        // Netty wraps the failure of a TLS handshake.
        if (cause != null && cause.getCause() instanceof SSLException tls) {
            return "TLS: " + tls.getMessage();
        }
        @Nullable String causeMessage = cause instanceof IOException ? cause.getMessage() : null;
        @Nullable String reason = causeMessage == null ? status.getDescription() : causeMessage;
        return reason == null ? "" : reason;
    }
}
