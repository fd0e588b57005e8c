package io.quorate.shaded;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.quorate.kv.v1.StatusReply;
import io.quorate.kv.v1.StatusRequest;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The jar with relocated libraries, as an application gets it. */
class ShadedJarIT {

    private static final String JAR = System.getProperty("quorate.shaded");

    @TempDir
    Path folder;

    @Test
    void anApplicationWithProtobuf3AndSlf4j17RunsOnIt() throws Exception {
        Stream<String> own = Stream.of("protobuf-java-3.25.5", "slf4j-api-1.7.36", "slf4j-simple-1.7.36")
                .map(Launch::old);
        Stream<String> others =
                Launch.plain().filter(path -> path.matches(".*(zstd-jni|test-classes|process.target).*"));

        String said = Launch.run(
                folder,
                Stream.of(own, Stream.of(JAR), others).flatMap(part -> part),
                ShadedJarIT::askForStatus,
                "raft-grpc-3-tls-admin",
                "paxos-thrift-3");

        assertThat(said)
                .contains("raft-grpc-3-tls-admin: the sum is 42", "paxos-thrift-3: the sum is 42")
                .contains("has no connection to node")
                .doesNotContain("NoSuchMethodError", "NoClassDefFoundError", "differ in their");
        if (System.getProperty("os.name").equals("Linux")
                && System.getProperty("os.arch").equals("amd64")) {
            assertThat(said)
                    .containsPattern("Successfully loaded .*shaded_netty_transport_native_epoll")
                    .containsPattern("Successfully loaded .*shaded_netty_tcnative");
        }
    }

    /** Asks as the command does, with the plain gRPC, and then as a browser does. */
    private static void askForStatus(int adminPort, int pagePort) throws IOException {
        MethodDescriptor<StatusRequest, StatusReply> status = MethodDescriptor.newBuilder(
                        ProtoUtils.marshaller(StatusRequest.getDefaultInstance()),
                        ProtoUtils.marshaller(StatusReply.getDefaultInstance()))
                .setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName("quorate.kv.v1.KvService/Status")
                .build();
        ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", adminPort)
                .usePlaintext()
                .build();
        try {
            CallOptions patient = CallOptions.DEFAULT.withDeadlineAfter(2, TimeUnit.MINUTES);
            StatusReply reply =
                    ClientCalls.blockingUnaryCall(channel, status, patient, StatusRequest.getDefaultInstance());
            assertThat(reply.getNode()).isEqualTo(3);
        } finally {
            channel.shutdownNow();
        }
        assertThat(page(pagePort, "/")).contains("<html");
        assertThat(page(pagePort, "/status")).contains("raft");
    }

    private static String page(int port, String path) throws IOException {
        URL url = URI.create("http://127.0.0.1:" + port + path).toURL();
        try (InputStream in = url.openConnection(Proxy.NO_PROXY).getInputStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void nothingInItCanClashWithAnotherLibrary() throws IOException {
        assertThat(files())
                .filteredOn(name -> !name.startsWith("io/quorate/"))
                .filteredOn(name -> !name.startsWith("META-INF/licenses/"))
                .filteredOn(name -> !name.startsWith("META-INF/services/io.quorate."))
                .filteredOn(name -> !name.matches("META-INF/native/(lib)?io_quorate_shaded_.*"))
                .containsExactlyInAnyOrder("META-INF/MANIFEST.MF", "META-INF/LICENSE");
    }

    @Test
    void itKeepsTheLicences() throws IOException {
        assertThat(files())
                .contains("META-INF/licenses/THIRD-PARTY.md")
                .anyMatch(name -> name.matches("META-INF/licenses/libthrift.*/NOTICE.*"))
                .anyMatch(name -> name.matches("META-INF/licenses/netty-tcnative.*boringssl.txt"));
    }

    @Test
    void itsPomBringsNothingThatItContains() throws IOException {
        List<String> brought = Pattern.compile("(?s)<dependency>.*?<artifactId>(.*?)<.*?</dependency>")
                .matcher(Files.readString(Path.of("target", ".flattened-pom.xml")))
                .results()
                .filter(found -> !found.group().matches("(?s).*(optional>true|>test<).*"))
                .map(found -> found.group(1))
                .toList();
        assertThat(brought).containsExactlyInAnyOrder("slf4j-api", "jspecify", "zstd-jni");
    }

    private static List<String> files() throws IOException {
        try (JarFile jar = new JarFile(JAR)) {
            return jar.stream()
                    .filter(each -> !each.isDirectory())
                    .map(JarEntry::getName)
                    .toList();
        }
    }
}
