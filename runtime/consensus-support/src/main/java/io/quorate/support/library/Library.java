package io.quorate.support.library;

import io.quorate.api.Membership;
import io.quorate.api.SettingProblem;
import java.net.URL;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A third-party library whose version the application chooses, with the oldest version that suffices. A library that
 * parts need in different versions has a constant for each. Internal.
 */
public enum Library {
    /** Generated code refuses a Protobuf that is older than the compiler that the build uses. */
    PROTOBUF("Protobuf", "4.34.0", true, "com.google.protobuf.MessageLite"),

    GRPC(
            "gRPC",
            "1.68.1",
            true,
            "io.grpc.Status",
            "io.grpc.internal.GrpcUtil",
            "io.grpc.netty.NettyServerBuilder",
            "io.grpc.protobuf.services.HealthStatusManager"),

    GRPC_FOR_CLIENTS(GRPC, "1.70.0"),

    NETTY(
            "Netty",
            "4.1.72",
            true,
            "io.netty.util.Version",
            "io.netty.buffer.PooledByteBufAllocator",
            "io.netty.channel.Channel",
            "io.netty.channel.epoll.Epoll",
            "io.netty.handler.ssl.SslContext",
            "io.netty.handler.codec.http2.Http2Connection"),

    /** What recent versions of gRPC need for TLS. */
    NETTY_FOR_TLS(NETTY, "4.1.112"),

    GUAVA("Guava", "20.0", true, "com.google.common.base.Preconditions"),
    THRIFT("Thrift", "0.14.0", true, "org.apache.thrift.TException"),
    ZSTD("zstd-jni", "1.5.2-5", false, "com.github.luben.zstd.Zstd"),
    MICROMETER("Micrometer", "1.1.0", false, "io.micrometer.core.instrument.MeterRegistry"),
    SQLITE("sqlite-jdbc", "3.45.3.0", false, "org.sqlite.JDBC"),
    AWS_SDK("AWS SDK", "2.31.32", false, "software.amazon.awssdk.services.s3.S3Client");

    /** The last jar in the URL of a class: one that is nested in another, if there is one. */
    private static final Pattern JAR = Pattern.compile(".*/([^/!]+\\.jar)!/.*");

    private static final Pattern VERSION = Pattern.compile("-(\\d+\\.\\d+\\.\\d+)");

    private final String title;
    private final String oldest;
    private final boolean isRelocated;

    // A list from List.of is immutable.
    @SuppressWarnings("ImmutableEnumChecker")
    private final List<String> classes;

    /**
     * @param isRelocated whether {@code quorate-shaded} has its own copy
     * @param classes the name of one class in each of its jars
     */
    Library(String title, String oldest, boolean isRelocated, String... classes) {
        this.title = title;
        this.oldest = oldest;
        this.isRelocated = isRelocated;
        this.classes = List.of(classes);
    }

    Library(Library same, String oldest) {
        this(same.title, oldest, same.isRelocated, same.classes.toArray(String[]::new));
    }

    /**
     * Whether Protobuf is too old for an engine's messages, whatever carries them. A group of one member sends none.
     *
     * @param probe as for {@link LibraryCheck#needs}
     */
    public static Optional<SettingProblem> protobufProblem(String engine, Membership members, Callable<?> probe) {
        return members.members().size() == 1
                ? Optional.empty()
                : LibraryCheck.ofShadedPart("the messages of the engine " + engine, probe.getClass())
                        .needs(PROTOBUF, probe)
                        .problems()
                        .stream()
                        .findFirst();
    }

    /** Its name, for people. */
    public String title() {
        return title;
    }

    String oldest() {
        return oldest;
    }

    boolean isRelocated() {
        return isRelocated;
    }

    /** Names the jars in which {@code user} finds the library. */
    public String found(Class<?> user) {
        List<String> jars = jars(user);
        return jars.isEmpty() ? "none" : String.join(", ", jars);
    }

    /** Whether the jars that {@code user} finds have different versions, by their names. */
    public boolean isMixed(Class<?> user) {
        return jars(user).stream()
                        .map(VERSION::matcher)
                        .filter(Matcher::find)
                        .map(version -> version.group(1))
                        .collect(Collectors.toSet())
                        .size()
                > 1;
    }

    private List<String> jars(Class<?> user) {
        return classes.stream()
                .flatMap(each -> jarOf(each, user).stream())
                .distinct()
                .toList();
    }

    private static Optional<String> jarOf(String className, Class<?> user) {
        URL url = user.getClassLoader().getResource(className.replace('.', '/') + ".class");
        if (url == null) {
            return Optional.empty();
        }
        Matcher jar = JAR.matcher(url.toString());
        if (jar.matches() && VERSION.matcher(jar.group(1)).find()) {
            return Optional.of(jar.group(1));
        }
        return Optional.of("an unknown version in " + (jar.matches() ? jar.group(1) : url));
    }
}
