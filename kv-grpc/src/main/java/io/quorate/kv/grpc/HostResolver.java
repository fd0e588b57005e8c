package io.quorate.kv.grpc;

import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import io.grpc.NameResolverRegistry;
import io.grpc.ProxiedSocketAddress;
import io.grpc.StatusOr;
import io.quorate.api.HostPort;
import io.quorate.kv.protocol.KvProtocol;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the host of an endpoint. Unlike gRPC's DNS resolver, it accepts every name that the
 * machine can resolve, such as {@code my_db}. For an unknown name it logs no stack trace; the
 * connection attempt simply fails.
 */
final class HostResolver extends NameResolver {

    /**
     * Work that may block, and that runs before each resolution, which follows a lost connection.
     */
    static final Args.Key<Runnable> PREPARATION = Args.Key.create("preparation");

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
     * @throws IllegalArgumentException if it is not {@code host:port}, or its host contains
     *     characters that no host name can have
     */
    static String target(String endpoint) {
        HostPort node = KvProtocol.endpoint(endpoint);
        try {
            return new URI(SCHEME, "", "/" + node, null, null).toASCIIString();
        } catch (URISyntaxException e) {
            throw new IllegalStateException("a path that is no URI: " + node, e);
        }
    }

    /**
     * The authority that TLS checks the certificate against. It omits the port if gRPC could not
     * parse the host out of {@code host:port}.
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
            threads.execute(
                    () -> {
                        Optional.ofNullable(args.getArg(PREPARATION)).ifPresent(Runnable::run);
                        List<EquivalentAddressGroup> found = addresses();
                        args.getSynchronizationContext().execute(() -> publish(found));
                    });
        }
    }

    private void publish(List<EquivalentAddressGroup> found) {
        resolving = false;
        if (listener != null) {
            listener.onResult2(
                    ResolutionResult.newBuilder()
                            .setAddressesOrError(StatusOr.fromValue(found))
                            .build());
        }
    }

    @Override
    public void shutdown() {
        listener = null;
    }

    private List<EquivalentAddressGroup> addresses() {
        InetSocketAddress unresolved = InetSocketAddress.createUnresolved(node.host(), node.port());
        List<EquivalentAddressGroup> addresses = new ArrayList<>();
        try {
            // The proxy detector logs a warning for a name that is not a valid URI host, so skip
            // the detector for such a name.
            boolean isForProxies = getServiceAuthority().equals(node.toString());
            @Nullable ProxiedSocketAddress proxied =
                    isForProxies ? args.getProxyDetector().proxyFor(unresolved) : null;
            if (proxied != null) {
                return List.of(new EquivalentAddressGroup(proxied));
            }
            for (InetAddress address : InetAddress.getAllByName(node.host())) {
                addresses.add(
                        new EquivalentAddressGroup(new InetSocketAddress(address, node.port())));
            }
            return addresses;
        } catch (IOException e) {
            return List.of(new EquivalentAddressGroup(unresolved));
        }
    }

    /** Creates the resolvers for targets with this scheme. */
    private static final class Provider extends NameResolverProvider {

        @Override
        protected boolean isAvailable() {
            return true;
        }

        /**
         * Lower than the priority of DNS, which remains the default for targets without a scheme.
         */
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
                    ? new HostResolver(KvProtocol.endpoint(target.getPath().substring(1)), args)
                    : null;
        }
    }
}
