package io.quorate.fuzz;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * The kept inputs of a target.
 *
 * @param findings a folder with a file for each input that once broke the rule
 * @param covering a gzip file with the inputs that cover the code that searches have reached: their number, then each
 *     with its length
 */
record Corpus(Path findings, Path covering) {

    private static final Path ROOT = Path.of("src/test/corpus");

    static Corpus of(Class<? extends FuzzTarget> target) {
        String name = target.getSimpleName().replace("FuzzTest", "");
        return new Corpus(ROOT.resolve(name), ROOT.resolve(name + ".gz"));
    }

    List<byte[]> inputs() throws IOException {
        List<byte[]> inputs = filesIn(findings);
        if (Files.exists(covering)) {
            try (DataInputStream in =
                    new DataInputStream(new BufferedInputStream(new GZIPInputStream(Files.newInputStream(covering))))) {
                for (int left = in.readInt(); left > 0; left--) {
                    inputs.add(in.readNBytes(in.readInt()));
                }
            }
        }
        return inputs;
    }

    /** Replaces the covering inputs by the files in a folder. */
    void keep(Path folder) throws IOException {
        List<byte[]> inputs = filesIn(folder);
        // Similar neighbours compress better.
        inputs.sort(Arrays::compare);
        Files.createDirectories(ROOT);
        try (DataOutputStream out = new DataOutputStream(new GZIPOutputStream(Files.newOutputStream(covering)))) {
            out.writeInt(inputs.size());
            for (byte[] input : inputs) {
                out.writeInt(input.length);
                out.write(input);
            }
        }
    }

    private static List<byte[]> filesIn(Path folder) throws IOException {
        List<byte[]> contents = new ArrayList<>();
        if (Files.isDirectory(folder)) {
            try (Stream<Path> files = Files.list(folder)) {
                for (Path file : files.sorted().toList()) {
                    contents.add(Files.readAllBytes(file));
                }
            }
        }
        return contents;
    }
}
