package io.quorate.server.digest;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.support.DurableFiles;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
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
    public void set(ConsensusError.Diverged why) throws IOException {
        DurableFiles.createDirectories(directory);
        DurableFiles.write(
                file,
                "%s=%s\n%s=%s\n%s=%s\n"
                        .formatted(
                                POSITION,
                                why.position(),
                                OWN,
                                why.own().toHex(),
                                MAJORITY,
                                why.majority().toHex()));
    }

    /**
     * Why the state must not be served; empty if it may be.
     *
     * @throws UncheckedIOException if the file cannot be read
     */
    public Optional<ConsensusError.Diverged> read() {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            Properties said = new Properties();
            said.load(new StringReader(Files.readString(file)));
            return Optional.of(
                    new ConsensusError.Diverged(
                            Long.parseLong(said.getProperty(POSITION, "0")),
                            hex(said.getProperty(OWN, "")),
                            hex(said.getProperty(MAJORITY, ""))));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        } catch (IllegalArgumentException e) {
            // A crash cut the file short, but the state has diverged all the same.
            return Optional.of(new ConsensusError.Diverged(0, Bytes.EMPTY, Bytes.EMPTY));
        }
    }

    private static Bytes hex(String digits) {
        return Bytes.wrap(HexFormat.of().parseHex(digits));
    }

    /** Deletes the file, because the state was replaced. */
    void clear() throws IOException {
        DurableFiles.delete(file);
    }
}
