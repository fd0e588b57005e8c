package io.quorate.transport.grpc;

import io.grpc.LoadBalancerProvider;
import io.grpc.LoadBalancerRegistry;
import io.grpc.StatusOr;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import io.netty.handler.ssl.SslContextBuilder;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.SettingProblem;
import io.quorate.api.library.Library;
import io.quorate.transport.grpc.v1.Hello;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks that the application's Protobuf, gRPC and Netty can carry this transport. */
final class GrpcLibraries {

    private static final Logger LOG = LoggerFactory.getLogger(GrpcLibraries.class);
    private static final String PART = "the transport grpc";
    private static final String ALLOCATOR = "io.netty.buffer.PooledByteBufAllocator";

    private static final Library GRPC =
            new Library(
                    "gRPC",
                    "1.68.1",
                    List.of(
                            "io.grpc.Status",
                            "io.grpc.internal.GrpcUtil",
                            "io.grpc.netty.NettyServerBuilder",
                            "io.grpc.protobuf.services.HealthStatusManager"));

    private static final Library NETTY =
            new Library(
                    "Netty",
                    "4.1.52",
                    List.of(
                            "io.netty.util.Version",
                            ALLOCATOR,
                            "io.netty.channel.Channel",
                            "io.netty.channel.epoll.Epoll",
                            "io.netty.handler.ssl.SslContext",
                            "io.netty.handler.codec.http2.Http2Connection"));

    /** What recent versions of gRPC need for TLS. */
    private static final Library NETTY_FOR_TLS = new Library("Netty", "4.1.112", NETTY.classes());

    private GrpcLibraries() {}

    static List<SettingProblem> problems(boolean hasTls) {
        List<SettingProblem> problems = new ArrayList<>();
        Library.PROTOBUF.problem(PART, () -> Hello.getDefaultInstance()).ifPresent(problems::add);
        GRPC.problem(PART, () -> List.of(StatusOr.class, ProtoReflectionServiceV1.class))
                .ifPresent(problems::add);
        NETTY.problem(PART, () -> allocatorOfGrpc())
                .or(() -> hasTls && problems.isEmpty() ? tlsProblem() : Optional.empty())
                .ifPresent(problems::add);
        return problems;
    }

    /** Looks up the constructor with which gRPC creates its buffer pool. */
    private static Object allocatorOfGrpc() throws ReflectiveOperationException {
        Class<?> number = int.class;
        return Class.forName(ALLOCATOR, false, GrpcLibraries.class.getClassLoader())
                .getConstructor(
                        boolean.class,
                        number,
                        number,
                        number,
                        number,
                        number,
                        number,
                        boolean.class);
    }

    private static Optional<SettingProblem> tlsProblem() {
        return NETTY_FOR_TLS.problem(
                PART + " with TLS", () -> GrpcSslContexts.configure(SslContextBuilder.forClient()));
    }

    /**
     * Registers the load balancer that every channel needs. Three jars of gRPC have a service file
     * of the same name, and a fat jar that keeps only one of them may not list it.
     */
    static void registerPickFirst() {
        LoadBalancerRegistry registry = LoadBalancerRegistry.getDefaultRegistry();
        if (registry.getProvider("pick_first") != null) {
            return;
        }
        try {
            registry.register(
                    Class.forName("io.grpc.internal.PickFirstLoadBalancerProvider")
                            .asSubclass(LoadBalancerProvider.class)
                            .getConstructor()
                            .newInstance());
        } catch (ReflectiveOperationException e) {
            throw new ConsensusException(
                    new ConsensusError.Invalid(
                            PART
                                    + " lacks gRPC's load balancer pick_first; keep all classes of grpc-core in a fat jar, and merge the files in META-INF/services"),
                    e);
        }
    }

    /** Only warns, since many mixtures work. */
    static void warnIfMixed() {
        for (Library library : List.of(GRPC, NETTY)) {
            if (library.isMixed(GrpcLibraries.class)) {
                LOG.warn(
                        "the jars of {} differ in their versions, and may not work together: {}; import its BOM, or depend on io.quorate:quorate-shaded",
                        library.name(),
                        library.found(GrpcLibraries.class));
            }
        }
    }

    /** Explains a failure to link, which jars of different versions cause. */
    static ConsensusException mismatch(LinkageError cause) {
        return new ConsensusException(
                new ConsensusError.Invalid(
                        PART
                                + " cannot run on "
                                + GRPC.found(GrpcLibraries.class)
                                + " and "
                                + NETTY.found(GrpcLibraries.class)
                                + " ("
                                + cause
                                + "); give all jars of gRPC one version, and all of Netty, or depend on io.quorate:quorate-shaded"),
                cause);
    }
}
