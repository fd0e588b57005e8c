package io.quorate.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The project's own files, for tests that read them from a module at any depth. */
public final class Checkout {

    private static final Pattern MODULE = Pattern.compile("<module>([^<]+)</module>");
    private static final Pattern ARTIFACT = Pattern.compile("(?m)^  <artifactId>([^<]+)</artifactId>");

    private Checkout() {}

    /** The folder with the parent of all modules. */
    public static Path root() {
        Path start = Path.of("").toAbsolutePath();
        for (Path folder = start; folder != null; folder = folder.getParent()) {
            if (Files.isDirectory(folder.resolve(".mvn"))) {
                return folder;
            }
        }
        throw new IllegalStateException(start + " is not inside a checkout");
    }

    /** The folder of each module, by the name of its artifact. */
    public static Map<String, Path> modules() {
        return modules(root());
    }

    /** As {@link #modules()}, for another checkout. */
    public static Map<String, Path> modules(Path root) {
        Map<String, Path> modules = new LinkedHashMap<>();
        Matcher module = MODULE.matcher(pomIn(root));
        while (module.find()) {
            Path folder = root.resolve(module.group(1));
            String artifact = ARTIFACT.matcher(pomIn(folder))
                    .results()
                    .findFirst()
                    .orElseThrow()
                    .group(1);
            modules.put(artifact, folder);
        }
        return modules;
    }

    /**
     * Finds a source of the product, in whichever module it lies.
     *
     * @param file its path below {@code src/main/java}
     */
    public static Path source(Path file) {
        return modules().values().stream()
                .map(module -> module.resolve("src/main/java").resolve(file))
                .filter(Files::exists)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no module has " + file));
    }

    private static String pomIn(Path folder) {
        try {
            return Files.readString(folder.resolve("pom.xml"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
