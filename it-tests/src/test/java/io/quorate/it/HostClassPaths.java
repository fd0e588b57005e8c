package io.quorate.it;

import io.quorate.server.config.Version;
import io.quorate.testing.Checkout;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lets Maven resolve the library modules for applications that choose versions of libraries. */
final class HostClassPaths {

    private static final List<String> MODULES = List.of(
            "consensus-raft",
            "consensus-paxos",
            "transport-grpc",
            "transport-thrift",
            "transport-inmemory",
            "consensus-admin",
            "consensus-micrometer",
            "backup-s3",
            "kv-grpc",
            "kv-thrift",
            "store-sqlite",
            "process");

    /** For each library, the artifacts whose version an application sets. */
    private static final Map<String, String> ARTIFACTS = Map.ofEntries(
            Map.entry("Protobuf", "com.google.protobuf:protobuf-bom:%s"),
            Map.entry("gRPC", "io.grpc:grpc-bom:%s"),
            Map.entry("Netty", "io.netty:netty-bom:%s.Final"),
            Map.entry("Guava", "com.google.guava:guava:%s"),
            Map.entry("Gson", "com.google.code.gson:gson:%s"),
            Map.entry("Thrift", "org.apache.thrift:libthrift:%s"),
            Map.entry("zstd-jni", "com.github.luben:zstd-jni:%s"),
            Map.entry("SLF4J", "org.slf4j:slf4j-api:%1$s org.slf4j:slf4j-simple:%1$s"),
            Map.entry("Micrometer", "io.micrometer:micrometer-core:%s"),
            Map.entry("AWS SDK", "software.amazon.awssdk:bom:%s"),
            Map.entry("sqlite-jdbc", "org.xerial:sqlite-jdbc:%s"),
            Map.entry("Jagged", "com.exceptionfactory.jagged:jagged-bom:%s"));

    private HostClassPaths() {}

    /**
     * @param applications by the name of each, its versions by library. Other libraries have the versions that the
     *     modules ask for
     * @return the jars of each application
     */
    static Map<String, List<Path>> resolve(Path directory, Map<String, Map<String, String>> applications)
            throws IOException, InterruptedException {
        for (Map.Entry<String, Map<String, String>> each : applications.entrySet()) {
            Path project = Files.createDirectory(directory.resolve(each.getKey()));
            Files.writeString(project.resolve("pom.xml"), pom(each.getKey(), each.getValue()));
        }
        OutsideProjects.aggregate(directory, List.copyOf(applications.keySet()));
        List<String> maven = OutsideProjects.maven(directory);
        maven.addAll(List.of(plugin() + ":build-classpath", "-Dmdep.outputFile=jars.txt"));
        OutsideProjects.run(directory, "", maven);

        Map<String, List<Path>> jars = new HashMap<>();
        for (String name : applications.keySet()) {
            String path = Files.readString(directory.resolve(name).resolve("jars.txt"));
            jars.put(
                    name,
                    Stream.of(path.split(File.pathSeparator, -1)).map(Path::of).toList());
        }
        return jars;
    }

    private static String plugin() throws IOException {
        return "org.apache.maven.plugins:maven-dependency-plugin:"
                + Pattern.compile("maven-dependency-plugin</artifactId>\\s*<version>([^<]+)")
                        .matcher(Files.readString(Checkout.root().resolve("pom.xml")))
                        .results()
                        .findFirst()
                        .orElseThrow()
                        .group(1);
    }

    private static String pom(String name, Map<String, String> versions) {
        List<String> chosen = versions.entrySet().stream()
                .map(each -> ARTIFACTS.get(each.getKey()).formatted(each.getValue()))
                .flatMap(artifacts -> Stream.of(artifacts.split(" ", -1)))
                .toList();
        Stream<String> modules = MODULES.stream().map(id -> "io.quorate:" + id + ":" + Version.TEXT);
        return """
        <project>
          <modelVersion>4.0.0</modelVersion>
          <groupId>com.example</groupId><artifactId>%s</artifactId><version>1</version>
          <dependencyManagement><dependencies>%s</dependencies></dependencyManagement>
          <dependencies>%s</dependencies>
        </project>
        """.formatted(
                name,
                dependencies(chosen.stream().filter(HostClassPaths::isBom), "<type>pom</type><scope>import</scope>"),
                dependencies(Stream.concat(modules, chosen.stream().filter(id -> !isBom(id))), ""));
    }

    private static boolean isBom(String artifact) {
        return artifact.contains("bom:");
    }

    private static String dependencies(Stream<String> artifacts, String more) {
        String element = "<dependency><groupId>$1</groupId><artifactId>$2</artifactId><version>$3</version>"
                + more
                + "</dependency>";
        return artifacts
                .map(artifact -> artifact.replaceFirst("(.*):(.*):(.*)", element))
                .collect(Collectors.joining());
    }
}
