package io.quorate.api;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fuzz.Parser;
import io.quorate.fuzz.Parts;
import io.quorate.fuzz.Samples;
import io.quorate.fuzz.Scratch;
import io.quorate.runtime.support.Fields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Unpacks the stream of a {@link FileSnapshot}, which must write only into its own directory. */
public final class ArchiveParser {

    private ArchiveParser() {}

    public static Parser archives() {
        return Parser.of(() -> List.of(archiveOf("a")), ArchiveParser::unpack)
                .refusingWith(IOException.class)
                .withExtremes(archiveOf("../a"), archiveOf(".."), archiveOf(""));
    }

    private static Bytes archiveOf(String name) {
        return Fields.write(out ->
                new FileArchive().export(1, Map.of(name, Scratch.file("original", Samples.VALUE)), out));
    }

    private static Path unpack(Bytes input) throws IOException {
        Path outer = Scratch.folder("unpacked");
        Path directory = Scratch.folder("unpacked/state");
        try {
            FileArchive.read(Parts.stream(confined(input)), directory);
            return directory;
        } finally {
            deleteFilesIn(directory);
            assertThat(deleteFilesIn(outer)).as("files beside the directory").isEmpty();
        }
    }

    /**
     * Leaves at most one slash, after two dots, so that even a faulty parser stays in the scratch folder. In Java's
     * modified UTF-8, a slash may also end with the byte AF.
     */
    private static Bytes confined(Bytes input) {
        String text = new String(input.toByteArray(), ISO_8859_1).replace((char) 0xAF, '_');
        char[] letters = text.replace('/', '_').toCharArray();
        int up = text.indexOf("../");
        if (up >= 0) {
            letters[up + 2] = '/';
        }
        return Bytes.wrap(new String(letters).getBytes(ISO_8859_1));
    }

    private static List<Path> deleteFilesIn(Path folder) throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            List<Path> files = entries.filter(Files::isRegularFile).toList();
            for (Path file : files) {
                Files.delete(file);
            }
            return files;
        }
    }
}
