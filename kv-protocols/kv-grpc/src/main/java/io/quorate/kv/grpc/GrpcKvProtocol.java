package io.quorate.kv.grpc;

import io.grpc.NameResolver;
import io.grpc.netty.GrpcSslContexts;
import io.quorate.kv.protocol.FrontEndContext;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvFrontEnd;
import io.quorate.kv.protocol.KvProtocol;
import io.quorate.kv.protocol.KvSecurity;
import io.quorate.kv.v1.StatusRequest;
import io.quorate.support.library.Library;
import io.quorate.support.library.LibraryCheck;
import io.quorate.support.net.HostLookups;
import java.util.Optional;

/**
 * The client protocol {@code grpc}: the gRPC services {@code quorate.kv.v1.KvService}, {@code KvCalls} and
 * {@code AdminService}.
 */
public final class GrpcKvProtocol implements KvProtocol {

    private final HostLookups lookups;

    public GrpcKvProtocol() {
        this(HostLookups.ofClients());
    }

    /**
     * With other lookups than those that all clients share. Internal.
     *
     * @hidden
     */
    public GrpcKvProtocol(HostLookups lookups) {
        this.lookups = lookups;
    }

    @Override
    public String name() {
        return "grpc";
    }

    @Override
    public String title() {
        return "gRPC";
    }

    @Override
    public String description() {
        return "gRPC";
    }

    @Override
    public int defaultPort() {
        return 50_051;
    }

    @Override
    public KvConnection connect(String endpoint, KvSecurity security) {
        checkLibraries(security);
        return new GrpcConnection(endpoint, security, lookups);
    }

    private static void checkLibraries(KvSecurity security) {
        String part = "the client protocol grpc";
        LibraryCheck.of(part, GrpcKvProtocol.class)
                .needs(Library.PROTOBUF, () -> StatusRequest.getDefaultInstance())
                .needs(Library.GRPC_FOR_CLIENTS, () -> NameResolver.Args.Key.class)
                .needsWhatGrpcNeedsToConnect()
                .enforce();
        if (security.tls().isPresent()) {
            LibraryCheck.of(part + " with TLS", GrpcKvProtocol.class)
                    .needs(Library.NETTY_FOR_TLS, () -> GrpcSslContexts.forClient())
                    .enforce();
        }
    }

    /**
     * Internal.
     *
     * @hidden
     */
    @Override
    public Optional<HostLookups> lookups() {
        return Optional.of(lookups);
    }

    @Override
    public KvFrontEnd serve(FrontEndContext context) {
        return new GrpcFrontEnd(context, context.budget());
    }
}
