package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The archive names the licence of every library that it carries. */
@Tag("slow")
class NoticesTest {

    @Test
    void everyLibraryIsInTheTable() throws IOException {
        List<String> named = new ArrayList<>();
        Path notices = Quorate.root().resolve("packaging/distribution/src/THIRD-PARTY.md");
        for (String line : Files.readAllLines(notices)) {
            if (line.startsWith("| ")) {
                named.addAll(List.of(line.split("\\|", -1)[1].strip().split(", ", -1)));
            }
        }
        try (Stream<Path> jars = Files.list(Quorate.root().resolve("cli/target/quorate/lib"))) {
            assertThat(jars.map(jar -> jar.getFileName().toString().replaceFirst("-[0-9].*", "")))
                    .filteredOn(name -> !Checkout.modules().containsKey(name))
                    .isNotEmpty()
                    .allMatch(name -> isNamed(name, named));
        }
    }

    /** A name that ends with a hyphen stands for all that begin with it. */
    private static boolean isNamed(String library, List<String> named) {
        return named.stream()
                .anyMatch(name -> name.equals(library) || (name.endsWith("-") && library.startsWith(name)));
    }
}
