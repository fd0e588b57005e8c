package io.quorate.runtime.storage;

import io.quorate.api.CheckpointFormat;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Checkpoints of text files, whose stream is all of them in the order of their names. */
public final class TextCheckpoints implements CheckpointFormat {

    /** A file with this name fails the check of its copy. */
    public static final String DAMAGED = "damaged";

    @Override
    public String name() {
        return "text";
    }

    @Override
    public String description() {
        return "text files";
    }

    @Override
    public void verify(long position, Map<String, Path> files, Set<String> copied) throws IOException {
        if (copied.contains(DAMAGED)) {
            throw new IOException("a file is damaged");
        }
    }

    @Override
    public void export(long position, Map<String, Path> files, OutputStream out) throws IOException {
        for (Path file : new TreeMap<>(files).values()) {
            Files.copy(file, out);
        }
    }
}
