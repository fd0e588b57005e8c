package io.quorate.transport.grpc;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import io.grpc.LoadBalancerProvider;
import io.grpc.LoadBalancerRegistry;
import io.grpc.StatusOr;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import io.netty.util.concurrent.FastThreadLocal;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.SettingProblem;
import io.quorate.api.Settings;
import io.quorate.support.library.Library;
import io.quorate.support.library.LibraryCheck;
import io.quorate.transport.grpc.v1.Hello;
import io.quorate.transport.net.NetSettings;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks that the application's libraries can carry this transport. */
final class GrpcLibraries {

    private static final Logger LOG = LoggerFactory.getLogger(GrpcLibraries.class);
    private static final String PART = "the transport grpc";

    private GrpcLibraries() {}

    static List<SettingProblem> problems(Settings settings) {
        boolean usesZstd = NetSettings.usesZstd(settings);
        List<SettingProblem> problems = LibraryCheck.ofShadedPart(PART, GrpcLibraries.class)
                .needs(Library.PROTOBUF, () -> Hello.getDefaultInstance())
                .needs(Library.GRPC, () -> List.of(StatusOr.class, ProtoReflectionServiceV1.class))
                .needsWhatGrpcNeedsToConnect()
                .needs(Library.ZSTD, () -> zstdProbe(usesZstd))
                .problems();
        return problems.isEmpty() && NetSettings.usesTls(settings) ? tlsProblems() : problems;
    }

    /** The codec is always registered, but only compressed batches need all of it. */
    private static Object zstdProbe(boolean isUsed) throws NoSuchMethodException {
        Class<?> reader = ZstdInputStreamNoFinalizer.class;
        return isUsed ? reader.getMethod("setLongMax", int.class) : reader;
    }

    private static List<SettingProblem> tlsProblems() {
        return LibraryCheck.ofShadedPart(PART + " with TLS", GrpcLibraries.class)
                .needs(Library.NETTY_FOR_TLS, () -> onHostThread(() -> GrpcSslContexts.forClient()))
                .problems();
    }

    /**
     * Sets up TLS on a thread of the application, and removes the thread-local variables that this leaves there, of
     * which servlet containers warn. A thread that had some uses Netty itself.
     */
    static <T> T onHostThread(Supplier<T> setup) {
        boolean usesNetty = FastThreadLocal.size() > 0;
        try {
            return setup.get();
        } finally {
            if (!usesNetty) {
                FastThreadLocal.removeAll();
            }
        }
    }

    /**
     * Registers the load balancer that every channel needs. Three jars of gRPC have a service file of the same name,
     * and a fat jar that keeps only one of them may not list it.
     */
    static void registerPickFirst() {
        LoadBalancerRegistry registry = LoadBalancerRegistry.getDefaultRegistry();
        if (registry.getProvider("pick_first") != null) {
            return;
        }
        try {
            registry.register(Class.forName("io.grpc.internal.PickFirstLoadBalancerProvider")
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
        for (Library library : List.of(Library.GRPC, Library.NETTY)) {
            if (library.isMixed(GrpcLibraries.class)) {
                LOG.warn(
                        "the jars of {} differ in their versions, and may not work together: {}; import its BOM, or depend on io.quorate:quorate-shaded",
                        library.title(),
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
                                + Library.GRPC.found(GrpcLibraries.class)
                                + " and "
                                + Library.NETTY.found(GrpcLibraries.class)
                                + " ("
                                + cause
                                + "); give all jars of gRPC one version, and all of Netty, or depend on io.quorate:quorate-shaded"),
                cause);
    }
}
