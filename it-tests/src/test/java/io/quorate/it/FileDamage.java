package io.quorate.it;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Damages the files of a node that is stopped. */
final class FileDamage {
    private FileDamage() {}

    /** Changes the text wherever it is stored, and returns the number of changed files. */
    static int overwrite(Path directory, String text) throws IOException {
        int changed = 0;
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String contents = Files.readString(file, StandardCharsets.ISO_8859_1);
                if (contents.contains(text)) {
                    Files.writeString(
                            file, contents.replace(text, "?".repeat(text.length())), StandardCharsets.ISO_8859_1);
                    changed++;
                }
            }
        }
        return changed;
    }
}
