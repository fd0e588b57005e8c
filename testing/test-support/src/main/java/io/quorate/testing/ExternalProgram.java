package io.quorate.testing;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Assumptions;

/**
 * A program that some tests need, and that a machine may lack. It is on the path, or in the environment variable with
 * the name of its constant.
 */
public enum ExternalProgram {
    CHROMIUM("chromium", "chromium-browser", "google-chrome", "chrome"),
    ETCDUTL("etcdutl"),
    HELM("helm"),
    PROMTOOL("promtool"),
    SEAWEEDFS("weed");

    // List.of is immutable.
    @SuppressWarnings("ImmutableEnumChecker")
    private final List<String> names;

    ExternalProgram(String... names) {
        this.names = List.of(names);
    }

    /** Its path. Without it, the test is skipped; if the variable {@code CI} is set, it fails. */
    public String require() {
        Optional<String> path = variable(name()).or(this::onPath);
        if (path.isPresent()) {
            return path.get();
        }
        String missing = "%s is not installed; put it on the path, or name it in %s".formatted(names.get(0), name());
        return variable("CI").isPresent() ? Assertions.fail(missing) : Assumptions.abort(missing);
    }

    private Optional<String> onPath() {
        return Stream.of(variable("PATH").orElse("").split(File.pathSeparator, -1))
                .flatMap(folder -> names.stream().map(name -> Path.of(folder, name)))
                .filter(Files::isExecutable)
                .map(found -> found.toAbsolutePath().toString())
                .findFirst();
    }

    private static Optional<String> variable(String name) {
        return Optional.ofNullable(System.getenv(name)).filter(value -> !value.isEmpty());
    }
}
