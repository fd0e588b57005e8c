package io.quorate.server.digest;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.support.DurableFiles;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Properties;

/** The file in a node's folder that records that its state has diverged and must not be served. */
public final class DivergenceMark {

    private static final String NAME = "diverged";
    private static final String POSITION = "position";
    private static final String OWN = "own-digest";
    private static final String MAJORITY = "majority-digest";

    private final Path directory;
    private final Path file;

    public DivergenceMark(Path dataDirectory) {
        this.directory = dataDirectory;
        this.file = dataDirectory.resolve(NAME);
    }

    /** Writes the file durably. */
    public void set(ConsensusError.Diverged divergence) throws IOException {
        DurableFiles.createDirectories(directory);
        DurableFiles.write(
                file,
                "%s=%s\n%s=%s\n%s=%s\n"
                        .formatted(
                                POSITION,
                                divergence.position(),
                                OWN,
                                divergence.own().toHex(),
                                MAJORITY,
                                divergence.majority().toHex()));
    }

    /** The recorded divergence; empty if there is none, and the state may be served. */
    public Optional<ConsensusError.Diverged> read() {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            Properties fields = new Properties();
            fields.load(new StringReader(Files.readString(file)));
            return Optional.of(
                    new ConsensusError.Diverged(
                            Long.parseLong(fields.getProperty(POSITION, "0")),
                            hex(fields.getProperty(OWN, "")),
                            hex(fields.getProperty(MAJORITY, ""))));
        } catch (IOException | IllegalArgumentException e) {
            // The file is damaged, but its existence still proves the divergence.
            return Optional.of(new ConsensusError.Diverged(0, Bytes.EMPTY, Bytes.EMPTY));
        }
    }

    private static Bytes hex(String digits) {
        return Bytes.wrap(HexFormat.of().parseHex(digits));
    }

    /**
     * Deletes the file that records the divergence. Called once a replacement state was fetched,
     * and the diverged one was set aside.
     */
    void clear() throws IOException {
        DurableFiles.delete(file);
    }
}
