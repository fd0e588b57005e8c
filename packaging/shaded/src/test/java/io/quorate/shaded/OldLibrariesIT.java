package io.quorate.shaded;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The plain modules name a library that is too old before they open anything. */
@Tag("slow")
class OldLibrariesIT {

    @TempDir
    Path folder;

    @Test
    void protobuf3IsRefusedUnlessNoMessageIsEverSent() throws Exception {
        String said = run(
                List.of("protobuf-java-3.25.5"),
                "raft-thrift-3",
                "paxos-thrift-3",
                "raft-grpc-1",
                "raft-thrift-1",
                "raft-thrift-1-admin",
                "paxos-thrift-1");

        assertRefused(said, "raft-thrift-3", "Protobuf 4.34.0", "protobuf-java-3.25.5");
        assertRefused(said, "paxos-thrift-3", "Protobuf 4.34.0", "protobuf-java-3.25.5");
        assertRefused(said, "raft-grpc-1", "Protobuf 4.34.0", "protobuf-java-3.25.5");
        assertRefused(said, "raft-thrift-1-admin", "Protobuf 4.34.0", "protobuf-java-3.25.5");
        assertThat(said).contains("raft-thrift-1: the sum is 42", "paxos-thrift-1: the sum is 42");
    }

    @Test
    void eachTransportNamesAllOfItsOwnOldLibraries() throws Exception {
        String said = run(
                List.of("grpc-api-1.60.0", "netty-buffer-4.1.51.Final", "libthrift-0.13.0"),
                "raft-grpc-3",
                "raft-thrift-3");

        assertRefused(said, "raft-grpc-3", "gRPC 1.68.1", "grpc-api-1.60.0");
        assertRefused(said, "raft-grpc-3", "Netty 4.1.72", "netty-buffer-4.1.51.Final");
        assertRefused(said, "raft-thrift-3", "Thrift 0.14.0", "libthrift-0.13.0");
    }

    @Test
    void aNettyThatLacksOnlyWhatTlsNeedsRunsWithoutTls() throws Exception {
        String said = run(List.of("netty-handler-4.1.111.Final"), "raft-grpc-3-tls", "raft-grpc-1");

        assertRefused(said, "raft-grpc-3-tls", "Netty 4.1.112", "netty-handler-4.1.111.Final");
        assertThat(said).contains("raft-grpc-1: the sum is 42", "the jars of Netty differ");
    }

    /** Runs the application with these jars, and SLF4J 1.7, in place of those of the build. */
    private String run(List<String> jars, String... groups) throws IOException, InterruptedException {
        List<String> old = Stream.concat(jars.stream(), Stream.of("slf4j-api-1.7.36", "slf4j-simple-1.7.36"))
                .toList();
        Stream<String> others = Launch.plain().filter(path -> old.stream().noneMatch(jar -> replaces(jar, path)));
        return Launch.run(folder, Stream.concat(old.stream().map(Launch::old), others), (admin, page) -> {}, groups);
    }

    private static boolean replaces(String jar, String path) {
        return artifact(jar).equals(artifact(Path.of(path).getFileName().toString()));
    }

    private static String artifact(String file) {
        return file.replaceFirst("-\\d.*", "");
    }

    private static void assertRefused(String said, String group, String needed, String found) {
        assertThat(said.lines().filter(line -> line.startsWith(group + ": refused: ")))
                .as(said)
                .singleElement()
                .asString()
                .contains(needed + " or later", found + ".jar", "quorate-shaded");
    }
}
