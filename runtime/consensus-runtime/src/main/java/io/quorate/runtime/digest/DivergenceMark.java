package io.quorate.runtime.digest;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.Storage;
import io.quorate.api.internal.DurableFiles;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Properties;

/**
 * The durable record that a replica's state has diverged and must not be served: a file in a server's folder, or a
 * metadata record in the storage of an application's group.
 */
public final class DivergenceMark {

    private static final String FILE = "diverged";

    /** The base of the metadata keys; the group number is added. */
    private static final int KEYS = (1 << 30) + (7 << 16);

    private static final String POSITION = "position";
    private static final String OWN = "own-digest";
    private static final String MAJORITY = "majority-digest";

    private interface Place {
        Optional<String> read() throws IOException;

        void write(String text) throws IOException;
    }

    private final Place place;

    private DivergenceMark(Place place) {
        this.place = place;
    }

    /** The mark of the server with this folder. */
    public DivergenceMark(Path dataDirectory) {
        this(new InFolder(dataDirectory));
    }

    /** The mark of an application's group. */
    public static DivergenceMark in(Storage storage, int group) {
        return new DivergenceMark(new InStorage(storage, KEYS + group));
    }

    /** Writes the mark durably. */
    public void set(ConsensusError.Diverged divergence) throws IOException {
        place.write("%s=%s\n%s=%s\n%s=%s\n"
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
        try {
            Optional<String> text = place.read();
            return text.isEmpty() ? Optional.empty() : Optional.of(parse(text.get()));
        } catch (IOException | IllegalArgumentException e) {
            // The mark is damaged, but its existence still proves the divergence.
            return Optional.of(new ConsensusError.Diverged(0, Bytes.EMPTY, Bytes.EMPTY));
        }
    }

    private static ConsensusError.Diverged parse(String text) throws IOException {
        Properties fields = new Properties();
        fields.load(new StringReader(text));
        return new ConsensusError.Diverged(
                Long.parseLong(fields.getProperty(POSITION, "0")),
                hex(fields.getProperty(OWN, "")),
                hex(fields.getProperty(MAJORITY, "")));
    }

    private static Bytes hex(String digits) {
        return Bytes.wrap(HexFormat.of().parseHex(digits));
    }

    /** Deletes the mark of a server, once its diverged state is set aside. */
    public static void clear(Path dataDirectory) throws IOException {
        DurableFiles.delete(dataDirectory.resolve(FILE));
    }

    private record InFolder(Path directory) implements Place {
        @Override
        public Optional<String> read() throws IOException {
            Path file = directory.resolve(FILE);
            return Files.exists(file) ? Optional.of(Files.readString(file)) : Optional.empty();
        }

        @Override
        public void write(String text) throws IOException {
            DurableFiles.createDirectories(directory);
            DurableFiles.write(directory.resolve(FILE), text);
        }
    }

    private record InStorage(Storage storage, int key) implements Place {
        @Override
        public Optional<String> read() {
            return storage.note(key).map(Bytes::toUtf8);
        }

        @Override
        public void write(String text) {
            storage.putNote(key, Bytes.utf8(text));
        }
    }
}
