package io.quorate.client.channel;

import io.grpc.Attributes;
import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import io.grpc.NameResolverRegistry;
import io.grpc.ProxiedSocketAddress;
import io.grpc.StatusOr;
import io.quorate.api.HostPort;
import io.quorate.calls.Endpoints;
import io.quorate.support.net.HostLookups;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Hands an endpoint to the {@link RacingBalancer}, which looks up its host, or else the proxy to use for it. Unlike
 * gRPC's DNS resolver, it accepts every name, such as {@code my_db}.
 */
public final class HostResolver extends NameResolver {

    /** Work that may block, and that runs before each resolution, which follows a lost connection. */
    static final Args.Key<Runnable> PREPARATION = Args.Key.create("preparation");

    /** The lookups for the balancer. */
    static final Args.Key<HostLookups> LOOKUPS = Args.Key.create("lookups");

    private static final String SCHEME = "quorate-node";

    static {
        NameResolverRegistry.getDefaultRegistry().register(new Provider());
    }

    private final HostPort node;
    private final Args args;
    private final Executor threads;
    private @Nullable Listener2 listener;
    private boolean resolving;

    private HostResolver(HostPort node, Args args) {
        this.node = node;
        this.args = args;
        this.threads = Objects.requireNonNull(args.getOffloadExecutor());
    }

    /**
     * The gRPC target URI for an endpoint.
     *
     * @throws IllegalArgumentException if it is not {@code host:port}, or its host contains characters that no host
     *     name can have
     */
    public static String target(String endpoint) {
        HostPort node = Endpoints.parse(endpoint);
        try {
            return new URI(SCHEME, "", "/" + node, null, null).toASCIIString();
        } catch (URISyntaxException e) {
            throw new IllegalStateException("a path that is no URI: " + node, e);
        }
    }

    /**
     * The authority that TLS checks the certificate against. It omits the port if gRPC could not parse the host out of
     * {@code host:port}.
     */
    private static String authority(HostPort node) throws URISyntaxException {
        return new URI("//" + node).getHost() == null ? node.host() : node.toString();
    }

    @Override
    public String getServiceAuthority() {
        try {
            return authority(node);
        } catch (URISyntaxException e) {
            throw new IllegalStateException("a target without a host", e);
        }
    }

    // The channel calls the methods below serially.

    @Override
    public void start(Listener2 newListener) {
        listener = newListener;
        refresh();
    }

    @Override
    public void refresh() {
        if (!resolving) {
            resolving = true;
            threads.execute(() -> {
                Optional.ofNullable(args.getArg(PREPARATION)).ifPresent(Runnable::run);
                SocketAddress found = address();
                args.getSynchronizationContext().execute(() -> publish(found));
            });
        }
    }

    private void publish(SocketAddress found) {
        resolving = false;
        if (listener != null) {
            listener.onResult2(ResolutionResult.newBuilder()
                    .setAddressesOrError(StatusOr.fromValue(List.of(new EquivalentAddressGroup(found))))
                    .setAttributes(Attributes.newBuilder()
                            .set(RacingBalancer.LOOKUPS, args.getArg(LOOKUPS))
                            .build())
                    .build());
        }
    }

    @Override
    public void shutdown() {
        listener = null;
    }

    private SocketAddress address() {
        InetSocketAddress unresolved = InetSocketAddress.createUnresolved(node.host(), node.port());

        try {
            // The proxy detector logs a warning for a name that is not a valid URI host, so skip
            // the detector for such a name.
            boolean isForProxies = getServiceAuthority().equals(node.toString());
            @Nullable
            ProxiedSocketAddress proxied =
                    isForProxies ? args.getProxyDetector().proxyFor(unresolved) : null;
            return proxied == null ? unresolved : proxied;
        } catch (IOException e) {
            return unresolved;
        }
    }

    /** Creates the resolvers for targets with this scheme. */
    private static final class Provider extends NameResolverProvider {

        @Override
        protected boolean isAvailable() {
            return true;
        }

        /** Lower than the priority of DNS, which remains the default for targets without a scheme. */
        @Override
        protected int priority() {
            return 1;
        }

        @Override
        public String getDefaultScheme() {
            return SCHEME;
        }

        @Override
        public @Nullable NameResolver newNameResolver(URI target, Args args) {
            return target.getScheme().equals(SCHEME)
                    ? new HostResolver(Endpoints.parse(target.getPath().substring(1)), args)
                    : null;
        }
    }
}
