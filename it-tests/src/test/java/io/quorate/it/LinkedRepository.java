package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testing.Checkout;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A local Maven repository for a test, which keeps Quorate's modules out of the user's own. */
final class LinkedRepository {

    private LinkedRepository() {}

    /**
     * A repository in the test's folder. It has the modules as they would be published, and links to the libraries that
     * this build has.
     */
    static Path in(Path directory) throws IOException {
        Path known = knownRepository();
        Path made = Files.createDirectories(directory.resolve("repository"));
        linkAll(known, made, "io");
        linkAll(known.resolve("io"), Files.createDirectory(made.resolve("io")), "quorate");
        for (Path module : Checkout.modules().values()) {
            if (Files.exists(module.resolve("target/.flattened-pom.xml"))) {
                publish(module, made.resolve("io/quorate"));
            }
        }
        return made;
    }

    /** The repository that this build uses. */
    static Path knownRepository() {
        try {
            Path jar = Path.of(Test.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
            // org/junit/jupiter/junit-jupiter-api/VERSION/JAR
            return jar.getParent()
                    .getParent()
                    .getParent()
                    .getParent()
                    .getParent()
                    .getParent();
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void linkAll(Path from, Path to, String except) throws IOException {
        try (Stream<Path> entries = Files.list(from)) {
            for (Path entry : entries.toList()) {
                String name = entry.getFileName().toString();
                if (!name.equals(except)) {
                    Files.createSymbolicLink(to.resolve(name), entry);
                }
            }
        }
    }

    private static void publish(Path module, Path group) throws IOException {
        String pom = Files.readString(module.resolve("target/.flattened-pom.xml"));
        Matcher name = Pattern.compile("(?s)<artifactId>([^<]+)</artifactId>\\s*<version>([^<]+)</version>")
                .matcher(pom);
        assertThat(name.find()).as(module.toString()).isTrue();
        String artifact = name.group(1);
        String version = name.group(2);
        Path folder = Files.createDirectories(group.resolve(artifact).resolve(version));
        String file = artifact + "-" + version;
        Files.writeString(folder.resolve(file + ".pom"), pom);
        for (String jar : List.of(file + ".jar", file + "-tests.jar")) {
            Path built = module.resolve("target").resolve(jar);
            if (Files.exists(built)) {
                Files.copy(built, folder.resolve(jar));
            }
        }
    }
}
